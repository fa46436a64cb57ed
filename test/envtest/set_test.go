package envtest

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	rbacv1ac "k8s.io/client-go/applyconfigurations/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa"
)

func TestApplySetCreatesUpdatesAndPrunes(t *testing.T) {
	f, o := newFamily(t), pruneConfigMaps()
	earlier := f.owner.DeepCopyObject().(client.Object)
	earlier.SetUID("earlier")
	shared := &corev1.ConfigMap{ObjectMeta: f.meta("shared", f.owner)}
	shared.OwnerReferences[0].Controller = nil
	f.create(rival, shared)
	f.create(rival, &corev1.ConfigMap{ObjectMeta: f.meta("unrelated", nil)})
	f.create(rival, &corev1.ConfigMap{ObjectMeta: f.meta("of-earlier-owner", earlier)})

	a, owner := settings("a", "1"), f.owner.DeepCopyObject()
	children := setOf(a, nil, (*corev1ac.SecretApplyConfiguration)(nil), client.ApplyConfigurationFromUnstructured(nil), settings("b", "1"))
	result := f.mustApplySet(children, o, "a=Created b=Created", "apply a", "apply b")
	if created := result.Children[0].Object.(*corev1.ConfigMap); !metav1.IsControlledBy(created, f.owner) || created.Namespace != f.owner.GetNamespace() {
		t.Errorf("got %+v, want a child in the owner's namespace", created.ObjectMeta)
	}
	if diff := cmp.Diff(settings("a", "1"), a) + cmp.Diff(owner, runtime.Object(f.owner)) + cmp.Diff(pruneConfigMaps().Prune, o.Prune); diff != "" {
		t.Errorf("an argument changed (-before +after):\n%s", diff)
	}
	f.wantCondition(f.mustApplySet(children, o, "a=Unchanged b=Unchanged"), metav1.ConditionTrue, "Applied")

	dry := o
	dry.DryRun = true
	for _, o := range []ssa.Options{dry, o} {
		f.mustApplySet(setOf(settings("a", "2")), o, "a=Configured b=Deleted", "apply a", "delete b")
	}
	f.mustApplySet(nil, o, "a=Deleted", "delete a")
	f.wantCondition(f.mustApplySet(nil, o, ""), metav1.ConditionTrue, "Applied")
}

func TestOwnerRefusesObjectsThatItDoesNotControl(t *testing.T) {
	other := &corev1.ServiceAccount{Name: "other", UID: "other"}
	earlier := &corev1.ServiceAccount{Name: "owner", UID: "earlier"}
	for name, c := range map[string]struct {
		controller                  client.Object
		terminating, adopt, adopted bool
	}{
		"no controller":                {},
		"no controller, with Adopt":    {adopt: true, adopted: true},
		"another controller":           {controller: other, adopt: true},
		"an earlier owner of the name": {controller: earlier, adopt: true},
		"being deleted":                {terminating: true, adopt: true},
	} {
		for _, call := range []string{"Apply", "ApplySet"} {
			t.Run(name+"/"+call, func(t *testing.T) {
				f := newFamily(t)
				live := &corev1.Secret{ObjectMeta: f.meta("a", c.controller)}
				live.Finalizers = []string{"example.com/hold"}
				if f.create(rival, live); c.terminating {
					f.must(admin.Delete(t.Context(), live))
					f.read(live)
				}
				desired, o := corev1ac.Secret("a", ""), ssa.Options{Owner: f.owner, Adopt: c.adopt, FormerManagers: []string{"unused"}}
				var err error
				if call == "Apply" {
					_, err = f.applier.Apply(t.Context(), desired, live, o)
				} else {
					_, err = f.applier.ApplySet(t.Context(), f.owner, setOf(desired), o)
				}
				if f.read(live); c.adopted {
					if err != nil || !metav1.IsControlledBy(live, f.owner) {
						t.Errorf("got error %v and owners %v, want an adoption", err, live.OwnerReferences)
					}
					return
				}
				if !errors.Is(err, ssa.ErrNotControlled) || !strings.Contains(err.Error(), "Secret "+live.Namespace+"/a") {
					t.Errorf("got error %v, want ErrNotControlled with the name of the Secret", err)
				}
				if err := f.applier.Delete(t.Context(), f.owner, live); !errors.Is(err, ssa.ErrNotControlled) {
					t.Errorf("Delete returned %v, want ErrNotControlled", err)
				}
				f.wantWrites()
			})
		}
	}
}

func TestFailedChildStopsOnlyThePruning(t *testing.T) {
	for name, c := range map[string]struct {
		children         []runtime.ApplyConfiguration
		actions, mention string
		writes           []string
	}{
		"rejected":          {setOf(settings("Bad", "1")), "Bad=", "/Bad: ", []string{"apply Bad"}},
		"duplicate":         {setOf(settings("b", "1"), settings("b", "2")), "b= b=", "several apply configurations", nil},
		"another namespace": {setOf(corev1ac.ConfigMap("b", "default")), "b=", "ConfigMap default/b", nil},
		"cluster-scoped":    {setOf(rbacv1ac.ClusterRole("b")), "b=", "ClusterRole b", nil},
		"no kind or name":   {setOf(&corev1ac.ConfigMapApplyConfiguration{}), "=", "children[0]", nil},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFamily(t)
			f.create(operator, &corev1.ConfigMap{ObjectMeta: f.meta("old", f.owner)})
			result, err := f.applySet(append(c.children, settings("a", "1")), pruneConfigMaps(), c.actions+" a=Created", append(c.writes, "apply a")...)
			if err == nil || !strings.Contains(err.Error(), c.mention) {
				t.Errorf("got error %v, want one that contains %q", err, c.mention)
			}
			f.wantCondition(result, metav1.ConditionFalse, "ApplyFailed")
		})
	}
}

func TestBlockedOrYieldingChildPostponesThePruning(t *testing.T) {
	f, o := newFamily(t), pruneConfigMaps()
	a := f.mustApplySet(setOf(settings("a", "1"), settings("b", "1")), o, "a=Created b=Created", "apply a", "apply b").Children[0].Object.(*corev1.ConfigMap)
	f.edit(rival, a, func() { a.Data["key"] = "2" })
	parts := []string{"ConfigMap " + a.Namespace + "/a", ".data.key", rival}
	f.wantCondition(f.mustApplySet(setOf(settings("a", "1")), o, "a=Blocked"), metav1.ConditionFalse, "FieldConflict", parts...)
	o.OnConflict = ssa.Yield
	parts = append(parts, "pruning is postponed", "ConfigMap "+a.Namespace+"/b")
	f.wantCondition(f.mustApplySet(setOf(settings("a", "1")), o, "a=Unchanged"), metav1.ConditionTrue, "FieldsYielded", parts...)
	f.mustApplySet(setOf(settings("a", "2")), o, "a=Configured b=Deleted", "apply a", "delete b")
}

func TestApplySetLeavesTerminatingObjectsAlone(t *testing.T) {
	f, o := newFamily(t), pruneConfigMaps()
	held := setOf(settings("a", "1").WithFinalizers("example.com/hold"))
	f.mustApplySet(held, o, "a=Created", "apply a")
	f.mustApplySet(nil, o, "a=Deleted", "delete a")
	f.mustApplySet(nil, o, "")
	result, _ := f.applySet(held, o, "a=")
	f.wantCondition(result, metav1.ConditionFalse, "Terminating")

	f.mustApplySet(setOf(settings("b", "1")), o, "b=Created", "apply b")
	f.owner.SetDeletionTimestamp(new(metav1.Now()))
	for actions, children := range map[string][]runtime.ApplyConfiguration{"": nil, "b= c=": setOf(settings("b", "2"), settings("c", "1"))} {
		t.Logf("applying %d children", len(children))
		result, _ = f.applySet(children, o, actions)
		f.wantCondition(result, metav1.ConditionFalse, "Terminating", "the owner is being deleted")
	}
	if _, err := f.applier.Apply(t.Context(), settings("c", "1"), nil, ssa.Options{Owner: f.owner}); err == nil {
		t.Error("Apply created a child for an owner that is being deleted")
	}
}

func TestClusterScopedOwnerHasChildrenAnywhere(t *testing.T) {
	f, o := newFamily(t), pruneConfigMaps()
	name := f.owner.GetNamespace()
	f.owner = &rbacv1.ClusterRole{Name: name + "-owner"}
	f.create(rival, f.owner)
	o.Prune = append(o.Prune, &rbacv1.ClusterRoleList{})
	children := setOf(corev1ac.ConfigMap("a", name), rbacv1ac.ClusterRole(name).WithNamespace("ignored"))
	f.mustApplySet(children, o, "a=Created "+name+"=Created", "apply a", "apply "+name)
	f.mustApplySet(children, o, "a=Unchanged "+name+"=Unchanged")
	if _, err := f.applySet(setOf(settings("b", "1")), o, "b="); err == nil || !strings.Contains(err.Error(), "metadata.namespace") {
		t.Errorf("got error %v, want one about the namespace", err)
	}
	f.mustApplySet(nil, o, "a=Deleted "+name+"=Deleted", "delete a", "delete "+name)
}

func TestPruningIdentifiesAnObjectAtAnyVersion(t *testing.T) {
	f := newFamily(t)
	f.applier.Types = serverTypes
	var o ssa.Options
	for _, version := range []string{"example.com/v1beta1", "example.com/v1", "uninstalled.example.com/v1"} {
		o.Prune = append(o.Prune, &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": version, "kind": "WidgetList"}})
	}
	child := widget.identity("a")
	child.SetNamespace("")
	children := setOf(client.ApplyConfigurationFromUnstructured(child))
	f.mustApplySet(children, o, "a=Created", "apply a")
	f.mustApplySet(children, o, "a=Unchanged")
	f.mustApplySet(nil, o, "a=Deleted", "delete a")
}

// The hook changes the object between the read and the write, which has the effect of a stale cache.
func TestApplySetDoesNotActOnAStaleRead(t *testing.T) {
	f, o := newFamily(t), pruneConfigMaps()
	live := &corev1.ConfigMap{ObjectMeta: f.meta("a", nil)}
	var race func()
	o.BeforeWrite = func(context.Context) error { race(); return nil }

	race = func() { f.create(rival, live) }
	if _, err := f.applySet(setOf(settings("a", "1")), o, "a=", "apply a"); !apierrors.IsConflict(err) {
		t.Errorf("got error %v for an object that was just created, want a Conflict", err)
	}

	f.edit(operator, live, func() { live.OwnerReferences = f.meta("a", f.owner).OwnerReferences })
	race = func() { f.edit(rival, live, func() { live.OwnerReferences = nil }) }
	result, err := f.applySet(nil, o, "a=", "delete a")
	if !apierrors.IsConflict(err) {
		t.Errorf("got error %v for an object that was just orphaned, want a Conflict", err)
	}
	f.wantCondition(result, metav1.ConditionUnknown, "NotApplied", "ConfigMap")

	f.edit(operator, live, func() { live.OwnerReferences = f.meta("a", f.owner).OwnerReferences })
	race = func() { f.must(admin.Delete(t.Context(), live)) }
	f.mustApplySet(nil, o, "", "delete a")
}

func TestHooksSurroundMigrationsAndDeletions(t *testing.T) {
	f, o := newFamily(t), pruneConfigMaps()
	f.create("old", &corev1.ConfigMap{ObjectMeta: f.meta("a", f.owner)})
	f.create("old", &corev1.ConfigMap{ObjectMeta: f.meta("b", f.owner)})
	denied := errors.New("denied")
	o.FormerManagers, o.BeforeWrite = []string{"old"}, func(context.Context) error { return denied }
	for actions, children := range map[string][]runtime.ApplyConfiguration{"a=": setOf(settings("a", "1")), "a= b=": nil} {
		if _, err := f.applySet(children, o, actions); !errors.Is(err, denied) {
			t.Errorf("with %d children: got error %v, want that of BeforeWrite", len(children), err)
		}
	}
	var seen []string
	o.BeforeWrite, o.AfterWrite = nil, func(step *ownership.Intent, action ssa.Action, _ error) {
		seen = append(seen, step.Kind()+" "+step.Object().GetName()+" "+string(action))
	}
	f.mustApplySet(setOf(settings("a", "1")), o, "a=Configured b=Deleted", "patch a", "apply a", "delete b")
	if diff := cmp.Diff([]string{"ConfigMap a Configured", "ConfigMap a Configured", "ConfigMap b Deleted"}, seen); diff != "" {
		t.Errorf("the calls of AfterWrite differ (-want +got):\n%s", diff)
	}
}

func TestRejectedChangesOfImmutableFieldsAreRecognized(t *testing.T) {
	for field, build := range map[string]func(n int) runtime.ApplyConfiguration{
		"data": func(n int) runtime.ApplyConfiguration {
			return settings("a", strings.Repeat("x", n)).WithImmutable(true)
		},
		"roleRef": func(n int) runtime.ApplyConfiguration {
			return rbacv1ac.RoleBinding("a", "").WithRoleRef(rbacv1ac.RoleRef().WithAPIGroup(rbacv1.GroupName).WithKind("Role").WithName(strings.Repeat("x", n)))
		},
		"spec": func(n int) runtime.ApplyConfiguration {
			return appsv1ac.StatefulSet("a", "").
				WithSpec(appsv1ac.StatefulSetSpec().WithSelector(selector()).WithTemplate(podTemplate(values{})).WithServiceName(strings.Repeat("x", n)))
		},
		"spec.clusterIPs": func(n int) runtime.ApplyConfiguration {
			spec := corev1ac.ServiceSpec().WithPorts(corev1ac.ServicePort().WithPort(80))
			if n > 1 {
				spec.WithClusterIP(corev1.ClusterIPNone)
			}
			return corev1ac.Service("a", "").WithSpec(spec)
		},
	} {
		t.Run(field, func(t *testing.T) {
			f := newFamily(t)
			f.mustApplySet(setOf(build(1)), ssa.Options{}, "a=Created", "apply a")
			result, err := f.applier.ApplySet(t.Context(), f.owner, setOf(build(2)), ssa.Options{})
			if !ssa.IsImmutable(err) {
				t.Errorf("IsImmutable(%v) is false", err)
			}
			f.wantCondition(result, metav1.ConditionFalse, "ImmutableField", field)
			if _, err = f.applier.ApplySet(t.Context(), f.owner, setOf(build(2), settings("immutable!", "1")), ssa.Options{}); ssa.IsImmutable(err) {
				t.Errorf("IsImmutable(%v) is true, although one child has another error", err)
			}
		})
	}
}

func TestPreservedValueIsAppliedOnceItIsNoLongerPreserved(t *testing.T) {
	f := newFamily(t)
	f.mustApplySet(setOf(settings("a", "1")), ssa.Options{}, "a=Created", "apply a")
	preserving := ssa.Options{Preserve: fieldpath.NewSet(fieldpath.MakePathOrDie("data", "key"))}
	f.mustApplySet(setOf(settings("a", "2")), preserving, "a=Unchanged", "apply a")
	f.mustApplySet(setOf(settings("a", "2")), preserving, "a=Unchanged")
	result := f.mustApplySet(setOf(settings("a", "2")), ssa.Options{}, "a=Configured", "apply a")
	if got := result.Children[0].Object.(*corev1.ConfigMap).Data["key"]; got != "2" {
		t.Errorf("got the value %q, want 2", got)
	}
}

func TestConditionExplainsAScaleToZero(t *testing.T) {
	for _, remedy := range []string{"scale", "remove the count"} {
		t.Run(remedy, func(t *testing.T) {
			f, o, workload := newFamily(t), ssa.Options{}, workloadWith("web:1")
			workload.Spec.WithReplicas(2)
			live := f.mustApplySet(setOf(workload), o, "a=Created", "apply a").Children[0].Object
			scale := func(replicas int32) {
				body := &autoscalingv1.Scale{ObjectMeta: f.meta("a", nil), Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
				f.must(admin.SubResource("scale").Update(t.Context(), live, client.WithSubResourceBody(body), client.FieldOwner(rival)))
			}
			scale(0)
			workload.Spec.Template.Spec.Containers[0].WithImage("web:2")
			f.wantCondition(f.mustApplySet(setOf(workload), o, "a=Blocked"), metav1.ConditionFalse, "FieldConflict", "scaled to zero", remedy)
			want := int32(0)
			if workload.Spec.Replicas = nil; remedy == "scale" {
				want = 2
				workload.Spec.WithReplicas(want)
				scale(want)
			}
			got := f.mustApplySet(setOf(workload), o, "a=Configured", "apply a").Children[0].Object.(*appsv1.StatefulSet).Spec
			if *got.Replicas != want || got.Template.Spec.Containers[0].Image != "web:2" {
				t.Errorf("got %d replicas of %s, want %d of the new image", *got.Replicas, got.Template.Spec.Containers[0].Image, want)
			}
		})
	}
}
