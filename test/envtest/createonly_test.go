package envtest

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/rand"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// generated returns the Secret "a" with a new random value for each key, in data or in stringData.
func generated(field string, keys ...string) *corev1ac.SecretApplyConfiguration {
	secret := corev1ac.Secret("a", "")
	for _, key := range keys {
		if field == "data" {
			secret.WithData(map[string][]byte{key: []byte(rand.String(16))})
		} else {
			secret.WithStringData(map[string]string{key: rand.String(16)})
		}
	}
	return secret
}

func passwordOnce() []runtime.ApplyConfiguration {
	return setOf(ssa.CreateOnly(generated("stringData", "password"), fieldpath.MakePathOrDie("data", "password")))
}

// secretData returns the stored values of the Secret "a".
func (f *family) secretData() map[string]string {
	f.t.Helper()
	secret, data := &corev1.Secret{ObjectMeta: f.meta("a", nil)}, map[string]string{}
	f.read(secret)
	for key, value := range secret.Data {
		data[key] = string(value)
	}
	return data
}

func (f *family) wantSecretData(want map[string]string) {
	f.t.Helper()
	if diff := cmp.Diff(want, f.secretData()); diff != "" {
		f.t.Errorf("the data differ (-want +got):\n%s", diff)
	}
}

func TestCreateOnlyValueIsGeneratedOnce(t *testing.T) {
	for _, c := range []struct{ built, marked string }{{"data", "data"}, {"data", "stringData"}, {"stringData", "data"}, {"stringData", "stringData"}} {
		for form, isMap := range map[string]bool{"keys": false, "map": true} {
			t.Run(c.built+" marked by the "+form+" of "+c.marked, func(t *testing.T) {
				f, o := newFamily(t), ssa.Options{}
				release := func(label string, keys ...string) []runtime.ApplyConfiguration {
					var child runtime.ApplyConfiguration = generated(c.built, keys...).WithLabels(map[string]string{"release": label})
					if isMap {
						return setOf(ssa.CreateOnly(child, fieldpath.MakePathOrDie(c.marked)))
					}
					for _, key := range keys {
						child = ssa.CreateOnly(child, fieldpath.MakePathOrDie(c.marked, key))
					}
					return setOf(child)
				}
				f.mustApplySet(release("1", "password"), o, "a=Created", "apply a")
				want := f.secretData()
				f.mustApplySet(release("1", "password"), o, "a=Unchanged")
				f.mustApplySet(release("2", "password"), o, "a=Configured", "apply a")
				f.wantSecretData(want)

				f.mustApplySet(release("2", "password", "token"), o, "a=Configured", "apply a")
				if want["token"] = f.secretData()["token"]; want["token"] == "" {
					t.Error("the new key has no value")
				}
				f.mustApplySet(release("2", "password", "token"), o, "a=Unchanged")
				f.wantSecretData(want)
			})
		}
	}
}

func TestCreateOnlyValueSurvivesAMigrationAndRotations(t *testing.T) {
	f, o := newFamily(t), ssa.Options{FormerManagers: []string{"old"}}
	live := &corev1.Secret{ObjectMeta: f.meta("a", f.owner), StringData: map[string]string{"password": "first", "dropped": "0"}}
	f.create("old", live)
	dry := o
	dry.DryRun = true
	if got := f.mustApplySet(passwordOnce(), dry, "a=Configured", "patch a").Children[0].Object.(*corev1.Secret).Data["password"]; string(got) != "first" {
		t.Errorf("the dry run has the password %q, want the live one", got)
	}
	f.mustApplySet(passwordOnce(), o, "a=Configured", "patch a", "apply a")
	f.mustApplySet(passwordOnce(), o, "a=Unchanged")
	f.wantSecretData(map[string]string{"password": "first"})

	for _, rotated := range []string{"second", ""} {
		t.Logf("rotating the password to %q", rotated)
		f.edit(rival, live, func() { live.Data["password"] = []byte(rotated) })
		f.wantCondition(f.mustApplySet(passwordOnce(), o, "a=Configured", "apply a"), metav1.ConditionTrue, "Applied")
		f.mustApplySet(passwordOnce(), o, "a=Unchanged")
		f.wantSecretData(map[string]string{"password": rotated})
	}
}

func TestCreateOnlyMapKeepsItsOwnKeysAndClaimsNoOthers(t *testing.T) {
	f, o := newFamily(t), ssa.Options{FormerManagers: []string{"old"}}
	f.create("old", &corev1.Secret{ObjectMeta: f.meta("a", f.owner), StringData: map[string]string{"password": "first", "earlier": "kept"}})
	foreign := corev1ac.Secret("a", f.owner.GetNamespace()).WithData(map[string][]byte{"foreign": []byte("1")})
	f.must(admin.Apply(t.Context(), foreign, client.FieldOwner(rival)))
	children := setOf(ssa.CreateOnly(generated("data", "password"), fieldpath.MakePathOrDie("data")))
	f.mustApplySet(children, o, "a=Configured", "patch a", "apply a")
	f.must(admin.Apply(t.Context(), corev1ac.Secret("a", f.owner.GetNamespace()), client.FieldOwner(rival)))
	f.mustApplySet(children, o, "a=Unchanged")
	f.wantSecretData(map[string]string{"password": "first", "earlier": "kept"})
}

func TestCreateOnlyListItemKeepsItsContentAndPosition(t *testing.T) {
	f, o := newFamily(t), ssa.Options{}
	env := fieldpath.MakePathOrDie("spec", "template", "spec", "containers", fieldpath.KeyByFields("name", "app"), "env")
	build := func(image, seed string) []runtime.ApplyConfiguration {
		workload := workloadWith(image)
		workload.Spec.WithReplicas(3).Template.Spec.Containers[0].WithEnv(
			corev1ac.EnvVar().WithName("FIRST").WithValue("1"), corev1ac.EnvVar().WithName("SEED").WithValue(seed),
			corev1ac.EnvVar().WithName("EMPTY").WithValue(strings.TrimPrefix(seed, "initial")), corev1ac.EnvVar().WithName("LAST").WithValue("1"))
		item := func(name string) fieldpath.Path {
			return append(env.Copy(), fieldpath.PathElement{Key: fieldpath.KeyByFields("name", name)})
		}
		return setOf(ssa.CreateOnly(workload, item("SEED"), append(item("EMPTY"), fieldpath.FieldNameElement("value")), fieldpath.MakePathOrDie("spec", "replicas")))
	}
	live := f.mustApplySet(build("web:1", "initial"), o, "a=Created", "apply a").Children[0].Object.(*appsv1.StatefulSet)
	f.mustApplySet(build("web:1", "other"), o, "a=Unchanged")
	f.edit(rival, live, func() {
		live.Spec.Replicas = new(int32(0))
		live.Spec.Template.Spec.Containers[0].Env[1] = corev1.EnvVar{
			Name: "SEED", ValueFrom: &corev1.EnvVarSource{FieldRef: &corev1.ObjectFieldSelector{FieldPath: "metadata.uid"}},
		}
	})
	want := live.Spec.DeepCopy()
	want.Template.Spec.Containers[0].Image = "web:2"
	f.mustApplySet(build("web:2", "other"), o, "a=Configured", "apply a")
	f.mustApplySet(build("web:2", "third"), o, "a=Unchanged")
	if f.read(live); !cmp.Equal(want, &live.Spec) {
		t.Errorf("the spec differs (-want +got):\n%s", cmp.Diff(want, &live.Spec))
	}
}

func TestCreateOnlyChildIsNeverChanged(t *testing.T) {
	for name, c := range map[string]struct {
		creator          string
		orphan, stripped bool
		action           string
		writes           []string
	}{
		"created":                        {action: "Unchanged"},
		"migrated":                       {creator: "old", action: "Configured", writes: []string{"patch a"}},
		"created by another manager":     {creator: rival, action: "Configured", writes: []string{"apply a"}},
		"migrated and adopted":           {creator: "old", orphan: true, action: "Configured", writes: []string{"patch a", "apply a"}},
		"orphaned and adopted again":     {orphan: true, action: "Configured", writes: []string{"apply a"}},
		"adopted, with no managedFields": {orphan: true, stripped: true, action: "Configured", writes: []string{"apply a"}},
	} {
		t.Run(name, func(t *testing.T) {
			f, o := newFamily(t), ssa.Options{Adopt: true, FormerManagers: []string{"old"}, Prune: []client.ObjectList{&corev1.SecretList{}}}
			live := &corev1.Secret{ObjectMeta: f.meta("a", f.owner), StringData: map[string]string{"password": "first", "earlier": "kept"}}
			if c.creator == "" {
				f.mustApplySet(setOf(ssa.CreateOnly(generated("data", "password", "earlier"))), o, "a=Created", "apply a")
			} else {
				f.create(c.creator, live)
			}
			if c.orphan {
				f.edit("collector", live, func() { live.OwnerReferences = nil })
			}
			if c.stripped {
				f.readThrough(func(object client.Object) error { object.SetManagedFields(nil); return nil })
			}
			want, later := f.secretData(), setOf(ssa.CreateOnly(generated("data", "password", "token")))
			f.mustApplySet(later, o, "a="+c.action, c.writes...)
			f.mustApplySet(later, o, "a=Unchanged")
			f.wantSecretData(want)
			f.mustApplySet(setOf(ssa.CreateOnly((*corev1ac.SecretApplyConfiguration)(nil))), ssa.Options{Prune: o.Prune}, "a=Deleted", "delete a")
		})
	}
}

// useBetaOwner replaces the owner with one whose kind has a later API version.
func (f *family) useBetaOwner() *unstructured.Unstructured {
	f.t.Helper()
	owner := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "example.com/v1beta1", "kind": "Widget"}}
	owner.SetNamespace(f.owner.GetNamespace())
	owner.SetName("owner")
	f.create(rival, owner)
	f.owner = owner
	return owner
}

func TestCreateOnlyChildWhoseReferenceCannotBeRenewedBlocksNothing(t *testing.T) {
	for name, prevent := range map[string]func(*family, *corev1.Secret){
		"a shared reference": func(f *family, live *corev1.Secret) {
			reference := live.OwnerReferences[0]
			shared := corev1ac.Secret(live.Name, live.Namespace).WithOwnerReferences(metav1ac.OwnerReference().
				WithAPIVersion(reference.APIVersion).WithKind(reference.Kind).WithName(reference.Name).WithUID(reference.UID).
				WithController(true).WithBlockOwnerDeletion(true))
			f.must(admin.Apply(f.t.Context(), shared, client.FieldOwner(rival)))
		},
		"stripped data": func(f *family, _ *corev1.Secret) {
			f.readThrough(func(object client.Object) error { object.(*corev1.Secret).Data = nil; return nil })
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFamily(t)
			owner := f.useBetaOwner()
			children := setOf(ssa.CreateOnly(generated("data", "password")))
			live := f.mustApplySet(children, ssa.Options{}, "a=Created", "apply a").Children[0].Object.(*corev1.Secret)
			prevent(f, live)

			owner.SetAPIVersion("example.com/v1")
			f.mustApplySet(children, ssa.Options{}, "a=Unchanged")
		})
	}
}

func TestCreateOnlyChildFollowsTheAPIVersionOfItsOwner(t *testing.T) {
	for name, view := range map[string]func(client.Object) error{
		"with managedFields":    func(client.Object) error { return nil },
		"without managedFields": func(object client.Object) error { object.SetManagedFields(nil); return nil },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFamily(t)
			other := metav1.OwnerReference{APIVersion: "v1", Kind: "ServiceAccount", Name: f.owner.GetName(), UID: f.owner.GetUID()}
			owner := f.useBetaOwner()
			f.readThrough(view)
			f.mustApplySet(setOf(ssa.CreateOnly(generated("data", "password", "earlier"))), ssa.Options{}, "a=Created", "apply a")
			live := &corev1.Secret{ObjectMeta: f.meta("a", nil)}
			f.edit(rival, live, func() { live.OwnerReferences = append(live.OwnerReferences, other) })
			data := f.secretData()

			owner.SetAPIVersion("example.com/v1")
			later := setOf(ssa.CreateOnly(generated("data", "password", "token")))
			f.mustApplySet(later, ssa.Options{}, "a=Configured", "apply a")
			f.mustApplySet(later, ssa.Options{}, "a=Unchanged")
			f.wantSecretData(data)
			f.read(live)
			want := []metav1.OwnerReference{*metav1.NewControllerRef(owner, owner.GroupVersionKind()), other}
			if diff := cmp.Diff(want, live.OwnerReferences); diff != "" {
				t.Errorf("the owner references differ (-want +got):\n%s", diff)
			}
		})
	}
}

func TestStaleReadNeverReplacesACreateOnlyValue(t *testing.T) {
	f, o := newFamily(t), ssa.Options{}
	old := f.mustApplySet(passwordOnce(), o, "a=Created", "apply a").Children[0].Object.(*corev1.Secret)
	live := old.DeepCopy()
	labeled := generated("data", "password").WithLabels(map[string]string{"new": "label"})
	notFound := func(client.Object) error { return apierrors.NewNotFound(corev1.Resource("secrets"), "a") }
	wantRejection := func(child runtime.ApplyConfiguration, view func(client.Object) error) {
		t.Helper()
		want := f.secretData()
		f.readThrough(view)
		result, err := f.applySet(setOf(child), o, "a=", "apply a")
		if !apierrors.IsConflict(err) {
			t.Errorf("got error %v, want a Conflict", err)
		}
		f.wantCondition(result, metav1.ConditionUnknown, "NotApplied")
		f.wantSecretData(want)
	}
	wantRejection(passwordOnce()[0], notFound)
	wantRejection(ssa.CreateOnly(labeled), notFound)
	f.edit(rival, live, func() { live.Data["password"] = []byte("rotated") })
	wantRejection(passwordOnce()[0], notFound)
	wantRejection(ssa.CreateOnly(labeled, fieldpath.MakePathOrDie("data", "password")), showing(old))
}

func TestCacheThatStripsDataNeverReplacesACreateOnlyValue(t *testing.T) {
	labeled := func(key string) *corev1ac.SecretApplyConfiguration {
		return generated("data", key).WithLabels(map[string]string{"new": "label"})
	}
	data := fieldpath.MakePathOrDie("data")
	for name, c := range map[string]struct {
		next                         runtime.ApplyConfiguration
		isOrphan, lacksManagedFields bool
	}{
		"a marked key":                 {next: ssa.CreateOnly(labeled("password"), fieldpath.MakePathOrDie("data", "password"))},
		"a key that has left the data": {next: ssa.CreateOnly(labeled("token"), data)},
		"an adopted Secret":            {next: ssa.CreateOnly(labeled("password")), isOrphan: true},
		"no managedFields either":      {next: ssa.CreateOnly(labeled("password"), data), lacksManagedFields: true},
	} {
		t.Run(name, func(t *testing.T) {
			f, o := newFamily(t), ssa.Options{Adopt: true}
			live := f.mustApplySet(passwordOnce(), o, "a=Created", "apply a").Children[0].Object.(*corev1.Secret)
			if c.isOrphan {
				f.edit("collector", live, func() { live.OwnerReferences = nil })
			}
			want := f.secretData()
			f.readThrough(func(object client.Object) error {
				object.(*corev1.Secret).Data = nil
				if c.lacksManagedFields {
					object.SetManagedFields(nil)
				}
				return nil
			})
			if _, err := f.applySet(setOf(c.next), o, "a="); err == nil || !strings.Contains(err.Error(), "cache") {
				t.Errorf("got error %v, want one that names the cache", err)
			}
			f.wantSecretData(want)

			f.readThrough(func(client.Object) error { return nil })
			f.mustApplySet(setOf(c.next), o, "a=Configured", "apply a")
			if got := f.secretData()["password"]; got != want["password"] {
				t.Errorf("with a whole cache, got the password %q, want %q", got, want["password"])
			}
		})
	}
}

func TestEmptiedCreateOnlyKeyStaysAndADeletedOneReturns(t *testing.T) {
	f, o := newFamily(t), ssa.Options{}
	live := f.mustApplySet(passwordOnce(), o, "a=Created", "apply a").Children[0].Object.(*corev1.Secret)
	f.edit(rival, live, func() { live.Data = nil })
	f.mustApplySet(passwordOnce(), o, "a=Configured", "apply a")
	if f.secretData()["password"] == "" {
		t.Error("the deleted password was not generated again")
	}

	f.edit(rival, live, func() { live.Data["password"] = []byte{} })
	f.mustApplySet(passwordOnce(), o, "a=Configured", "apply a")
	f.wantSecretData(map[string]string{"password": ""})
}

func TestApplyKeepsCreateOnlyValues(t *testing.T) {
	f := newFamily(t)
	var live client.Object
	for _, want := range []ssa.Action{ssa.Created, ssa.Unchanged} {
		child := generated("stringData", "password").WithNamespace(f.owner.GetNamespace())
		result, err := f.applier.Apply(t.Context(), ssa.CreateOnly(child, fieldpath.MakePathOrDie("stringData", "password")), live, ssa.Options{})
		if f.must(err); result.Action != want {
			t.Errorf("got %s, want %s", result.Action, want)
		}
		live = result.Object
	}
	f.wantWrites("apply a")
}

func TestCreateOnlyRejectsMarksThatWouldBeIgnored(t *testing.T) {
	f := newFamily(t)
	for mention, path := range map[string]fieldpath.Path{
		".data.pasword":     fieldpath.MakePathOrDie("data", "pasword"),
		".spec.password":    fieldpath.MakePathOrDie("spec", "password"),
		".data.password[0]": fieldpath.MakePathOrDie("data", "password", 0),
		"owner references":  fieldpath.MakePathOrDie("metadata"),
		"empty path":        nil,
	} {
		result, err := f.applySet(setOf(ssa.CreateOnly(generated("data", "password"), path)), ssa.Options{}, "a=")
		if err == nil || !strings.Contains(err.Error(), mention) || !strings.Contains(err.Error(), "Secret "+f.owner.GetNamespace()+"/a") {
			t.Errorf("got error %v, want one that names the Secret and contains %q", err, mention)
		}
		f.wantCondition(result, metav1.ConditionFalse, "ApplyFailed", "configuration is invalid")
	}
	marked := ssa.CreateOnly(generated("data", "password").WithNamespace(f.owner.GetNamespace()))
	if _, err := f.applier.Intent(marked); err == nil || !strings.Contains(err.Error(), "CreateOnly") {
		t.Errorf("Intent returned %v, want an error about CreateOnly", err)
	}
	if err := f.applier.Client.Apply(t.Context(), marked, client.FieldOwner(operator)); err == nil {
		t.Error("the client applied a marked child")
	}
	status := &ssa.Applier{Client: f.applier.Client, FieldManager: operator, Subresource: "status"}
	if _, err := status.Apply(t.Context(), marked, nil, ssa.Options{}); err == nil || !strings.Contains(err.Error(), "CreateOnly") {
		t.Errorf("the status Applier returned %v, want an error about CreateOnly", err)
	}
	f.wantWrites()
}

func TestCreateOnlyKeepsTheValuesOfEveryKind(t *testing.T) {
	for _, k := range kinds {
		for view, stripped := range map[string]bool{"with managedFields": false, "without managedFields": true} {
			t.Run(k.gvk.Kind+" "+view, func(t *testing.T) {
				f, initial := newFixture(t, k), values{"one", "two"}
				f.stripped = stripped
				apply := func(v values) ssa.Action {
					desired := f.desired(f.name, v)
					intent, err := f.applier.Intent(desired)
					f.must(err)
					var leaves []fieldpath.Path
					intent.Fields().Leaves().Iterate(func(path fieldpath.Path) { leaves = append(leaves, path.Copy()) })
					result, err := f.applier.Apply(t.Context(), ssa.CreateOnly(desired, leaves...), f.cached(f.live()), ssa.Options{})
					f.must(err)
					return result.Action
				}
				apply(initial)
				apply(initial) // without managedFields, only the API server can find the first no-op
				f.requests.Store(0)
				if action := apply(values{"three", "four"}); action != ssa.Unchanged || f.requests.Load() != 0 || f.read(f.live()) != initial {
					t.Errorf("got %s, %d requests and %+v, want Unchanged, none and %+v", action, f.requests.Load(), f.read(f.live()), initial)
				}
			})
		}
	}
}
