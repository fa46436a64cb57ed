package application

import (
	"bytes"
	"encoding/json"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/validation/field"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// A webhook pins an image tag to its current digest, and a policy changes a variable. The mutated values are kept until
// the spec's pod fields change.
func TestMutatedValuesAreKept(t *testing.T) {
	const tag = "registry.example/web:1.4"
	pin := func(digest string) func([]byte) []byte {
		return func(applied []byte) []byte {
			return bytes.ReplaceAll(applied, []byte(tag+`"`), []byte(tag+"@"+digest+`"`))
		}
	}
	both := func(digest string) func([]byte) []byte {
		return func(applied []byte) []byte {
			return bytes.ReplaceAll(pin(digest)(applied), []byte(`"wanted"`), []byte(`"changed"`))
		}
	}
	show := func(s *server, image string) {
		storeDeployment(t, s, func(d *appsv1.Deployment) {
			container := &d.Spec.Template.Spec.Containers[0]
			container.Image, container.Env[0].Value = image, "changed"
		})
	}
	for _, c := range []struct {
		name   string
		change func(r *Reconciler, s *server)
		want   []string
	}{
		{"another client adds a label", func(_ *Reconciler, s *server) { s.cached["Deployment"].GetLabels()["a"] = "b" }, []string{"try Deployment"}},
		{"the operator restarts", func(r *Reconciler, _ *server) { r.memories.of = nil }, []string{"try Deployment"}},
		{"the operator restarts while the webhook fails", func(r *Reconciler, s *server) {
			r.memories.of = nil
			s.fails["try Deployment"] = fixture.WebhookFailed(1)
		}, []string{"try Deployment"}},
		{"the operator restarts and a webhook does not support dry runs", func(r *Reconciler, s *server) {
			r.memories.of = nil
			s.fails["try Deployment"] = apierrors.NewBadRequest(`admission webhook "old" does not support dry run`)
		}, []string{"try Deployment"}},
		{"the hourly recheck is due", func(_ *Reconciler, s *server) { s.clock.SetTime(fixture.Start.Add(time.Hour)) }, []string{"try Deployment"}},
		{"the recheck finds the webhook and the policy removed", func(_ *Reconciler, s *server) {
			s.clock.SetTime(fixture.Start.Add(time.Hour))
			s.mutate = nil
		}, []string{"try Deployment"}},
		{"the response to the recheck has oversized managedFields", func(_ *Reconciler, s *server) {
			s.clock.SetTime(fixture.Start.Add(time.Hour))
			s.mutate = withOversizedEntry
		}, []string{"try Deployment"}},
		{"the operator restarts after the policy was removed", func(r *Reconciler, s *server) {
			r.memories.of = nil
			s.mutate = pin("a")
		}, []string{"try Deployment"}},
		{"a pod annotation changes after the policy was removed", func(_ *Reconciler, s *server) {
			s.mutate = nil
			app := s.cached["Application"].(*v1alpha1.Application)
			app.Spec.PodAnnotations = map[string]string{"policy": "retired"}
			app.Generation++
		}, []string{"apply Deployment"}},
		{"the operator restarts after the policy was removed and the tag was pushed again", func(r *Reconciler, s *server) { r.memories.of, s.mutate = nil, pin("b") }, []string{"try Deployment"}},
		{"a second operator applies under the same manager name", func(_ *Reconciler, s *server) { show(s, "registry.example/older:1") }, []string{"apply Deployment"}},
		{"the spec changes", func(_ *Reconciler, s *server) {
			app := s.cached["Application"].(*v1alpha1.Application)
			app.Spec.Image, app.Generation = "registry.example/web:1.5", app.Generation+1
		}, []string{"apply Deployment"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			spec := &s.cached["Application"].(*v1alpha1.Application).Spec
			spec.Expose, spec.Env = "", []v1alpha1.EnvVar{{Name: "A", Value: new("wanted")}}
			s.mutate = both("a")
			reconcile := func() {
				if _, err := reconcileOnce(t, r); err != nil {
					t.Fatal(err)
				}
			}
			reconcile()
			storeStatus(t, r, s)
			if got := fixture.Condition(t, s.status, "Synced").Reason; got != v1alpha1.ReasonFieldsMutated {
				t.Fatalf("Synced: %s", got)
			}
			show(s, tag+"@a")
			reconcile()
			s.requests, s.mutate = nil, both("b")
			reconcile()
			if len(s.requests) > 0 {
				t.Fatalf("at rest: %v", s.requests)
			}

			c.change(r, s)
			reconcile()
			if got := slices.DeleteFunc(s.requests, func(r string) bool { return r == "apply status" }); !slices.Equal(got, c.want) {
				t.Errorf("requests %v, want %v", got, c.want)
			}
			if got := fixture.Condition(t, s.status, "Synced").Reason; got == v1alpha1.ReasonInvalid {
				t.Errorf("Synced: %s", got)
			}
		})
	}
}

// A webhook pins image tags, and the tags have been pushed again. After a restart, status.mutationDigest identifies the
// spec that the pods run, regardless of the other problems that the status reports.
func TestImagePinnedByWebhookSurvivesOperatorRestart(t *testing.T) {
	const first, second = "registry.example/web:1", "registry.example/web:2"
	setSyncedReason := func(app *v1alpha1.Application, reason string) {
		synced := apimeta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
		synced.Status, synced.Reason, synced.ObservedGeneration = metav1.ConditionFalse, reason, app.Generation
	}
	for _, c := range []struct {
		name   string
		change func(s *server, app *v1alpha1.Application, live *appsv1.Deployment)
		want   string // the image that is applied, if any
		reason string
	}{
		{"nothing else happened", func(*server, *v1alpha1.Application, *appsv1.Deployment) {}, "", v1alpha1.ReasonFieldsMutated},
		{"the Deployment had to wait for the Service", func(_ *server, app *v1alpha1.Application, _ *appsv1.Deployment) {
			app.Spec.Image, app.Generation = second, app.Generation+1
			setSyncedReason(app, v1alpha1.ReasonFieldConflict)
		}, second, v1alpha1.ReasonFieldsMutated},
		{"the Service was rejected", func(_ *server, app *v1alpha1.Application, _ *appsv1.Deployment) {
			setSyncedReason(app, v1alpha1.ReasonForbidden)
		}, "", v1alpha1.ReasonFieldsMutated},
		{"the Application was scaled while the operator was down", func(_ *server, app *v1alpha1.Application, _ *appsv1.Deployment) {
			app.Spec.Replicas, app.Generation = new(int32(5)), app.Generation+1
		}, first + "@a", v1alpha1.ReasonFieldsMutated},
		{"a variable was removed from the pods", func(s *server, _ *v1alpha1.Application, _ *appsv1.Deployment) {
			s.cached["Application"].(*v1alpha1.Application).Spec.Env = nil
			storeDeployment(t, s, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = first + "@a" })
		}, first + "@a", v1alpha1.ReasonFieldsMutated},
		{"the spec got another variable", func(_ *server, app *v1alpha1.Application, _ *appsv1.Deployment) {
			app.Spec.Env, app.Generation = append(app.Spec.Env, v1alpha1.EnvVar{Name: "B", Value: new("b")}), app.Generation+1
		}, first, v1alpha1.ReasonFieldsMutated},
		{"another client applied an older image under the operator's name", func(_ *server, _ *v1alpha1.Application, live *appsv1.Deployment) {
			live.Spec.Template.Spec.Containers[0].Image = "registry.example/web:0@a"
		}, first, v1alpha1.ReasonFieldsMutated},
		{"the previous operator stored no digest", func(_ *server, app *v1alpha1.Application, _ *appsv1.Deployment) {
			app.Status.MutationDigest = ""
		}, "", v1alpha1.ReasonFieldsMutated},
		{"the previous operator reported no mutation", func(_ *server, app *v1alpha1.Application, _ *appsv1.Deployment) {
			app.Status.MutationDigest = ""
			apimeta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced).Reason = v1alpha1.ReasonSynced
		}, first, v1alpha1.ReasonFieldsMutated},
		{"the previous operator reported only yielded fields", func(_ *server, app *v1alpha1.Application, _ *appsv1.Deployment) {
			app.Status.MutationDigest = ""
			apimeta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced).Reason = v1alpha1.ReasonFieldsYielded
		}, first, v1alpha1.ReasonFieldsMutated},
		{"the previous operator stored no digest, and had not applied the spec", func(_ *server, app *v1alpha1.Application, _ *appsv1.Deployment) {
			app.Status.MutationDigest = ""
			setSyncedReason(app, v1alpha1.ReasonFieldConflict)
		}, first, v1alpha1.ReasonFieldsMutated},
		{"another webhook denies every change, as in a freeze", func(s *server, _ *v1alpha1.Application, _ *appsv1.Deployment) {
			s.fails["try Deployment"] = apierrors.NewForbidden(appsv1.Resource("deployments"), "web",
				errors.New(`admission webhook "freeze" denied the request: not today`))
		}, "", v1alpha1.ReasonFieldsMutated},
		{"the spec is invalid without the webhook's mutation", func(s *server, _ *v1alpha1.Application, _ *appsv1.Deployment) {
			s.fails["try Deployment"] = apierrors.NewInvalid(appsv1.SchemeGroupVersion.WithKind("Deployment").GroupKind(), "web",
				field.ErrorList{field.Invalid(field.NewPath("spec", "template", "spec", "containers").Index(0).Child("image"),
					first, "must have a digest")})
		}, "", v1alpha1.ReasonInvalid},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			user := testUser{t, r, s}
			digest, sent := "@a", ""
			s.mutate = pinned(&digest, &sent)
			user.edit(func(spec *v1alpha1.ApplicationSpec) {
				spec.Expose, spec.Image, spec.Env = "", first, []v1alpha1.EnvVar{{Name: "A", Value: new("a")}}
			})
			storeDeployment(t, s, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = first + "@a" })
			user.reconcile()

			r.memories.of, digest = nil, "@b"
			app := s.cached["Application"].(*v1alpha1.Application).DeepCopy()
			c.change(s, app, s.cached["Deployment"].(*appsv1.Deployment))
			s.store(app)
			user.reconcile()
			if !s.received("apply Deployment") {
				sent = "" // only a dry run can have sent an image
			}
			if got := fixture.Condition(t, s.status, v1alpha1.ConditionSynced).Reason; sent != c.want || got != c.reason {
				t.Errorf("applied %q, and Synced has the reason %s; want %q, %s (%v)", sent, got, c.want, c.reason, s.requests)
			}
		})
	}
}

// Only the replicas change, and the hand-over is denied. A field that a webhook mutates is not a pending change, so
// nothing else is applied.
func TestDeniedHandOverDoesNotApplyMutatedFields(t *testing.T) {
	r, s, _ := newReconciler(t)
	user := testUser{t, r, s}
	digest, sent := "@a", ""
	s.mutate = pinned(&digest, &sent)
	user.edit(func(spec *v1alpha1.ApplicationSpec) { spec.Expose, spec.Replicas = "", new(int32(3)) })
	storeDeployment(t, s, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image += "@a" })
	user.reconcile()
	for _, request := range []string{"hand over Deployment", "try Deployment", "apply Deployment"} {
		s.fails[request] = fixture.DeniedByAdmissionPolicy()
	}
	user.edit(func(spec *v1alpha1.ApplicationSpec) { spec.Replicas = nil })
	user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonForbidden, "hand over Deployment")
}

// The pinned image is kept even if the API server drops another field at each apply, as it does for a disabled feature.
func TestPinnedImageIsKeptIfAPIServerDropsAnotherField(t *testing.T) {
	const tag = "registry.example/web:1"
	r, s, _ := newReconciler(t)
	user := testUser{t, r, s}
	digest, sent := "@a", ""
	pin := pinned(&digest, &sent)
	s.mutate = func(applied []byte) []byte {
		return bytes.ReplaceAll(pin(applied), []byte(`"env":[{"name":"A","value":"a"}],`), nil)
	}
	ignored := []v1alpha1.EnvVar{{Name: "A", Value: new("a")}}
	user.edit(func(spec *v1alpha1.ApplicationSpec) { spec.Expose, spec.Image, spec.Env = "", tag, ignored })
	spec := &s.cached["Application"].(*v1alpha1.Application).Spec
	spec.Env = nil
	storeDeployment(t, s, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = tag + "@a" })
	spec.Env = ignored
	r.memories.of, digest = nil, "@b"
	user.reconcile()
	user.expectSynced(metav1.ConditionTrue, v1alpha1.ReasonFieldsMutated, "apply Deployment")
	if sent != tag+"@a" {
		t.Errorf("the pods get another image: %s", sent)
	}
}

func TestNewSpecIsAppliedBesideAPinnedImageOnlyIfItChangesTheDeployment(t *testing.T) {
	for _, c := range []struct {
		name, edit string
		wantImage  string // empty if the Deployment is not applied
	}{
		{name: "a field that no child has", edit: `conflictPolicy: Yield`},
		{name: "the order of the variables", edit: `env: [{name: B, value: b}, {name: A, value: a}]`, wantImage: "web:1@a"},
		{name: "an empty struct", edit: `securityContext: {}`},
		{name: "an empty struct and a pod field", edit: `securityContext: {}, args: [a]`, wantImage: "web:1"},
	} {
		t.Run(c.name, func(t *testing.T) {
			r, s, _ := newReconciler(t)
			user := testUser{t, r, s}
			digest, sent := "@a", ""
			s.mutate = pinned(&digest, &sent)
			user.edit(func(spec *v1alpha1.ApplicationSpec) {
				spec.Expose = ""
				spec.Image = "web:1"
				spec.Env = []v1alpha1.EnvVar{{Name: "A", Value: new("a")}, {Name: "B", Value: new("b")}}
			})
			storeDeployment(t, s, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image += "@a" })
			user.reconcile()

			user.edit(func(spec *v1alpha1.ApplicationSpec) {
				if err := yaml.UnmarshalStrict([]byte("{"+c.edit+"}"), spec); err != nil {
					t.Fatal(err)
				}
			})
			if !s.received("apply Deployment") {
				sent = "" // only a dry run can have sent an image
			}
			if sent != c.wantImage {
				t.Errorf("applied the image %q, want %q (requests %v)", sent, c.wantImage, s.requests)
			}
		})
	}
}

// pinned returns a mutation that appends *digest to the image of a Deployment, and stores the image of the request in *sent.
func pinned(digest, sent *string) func(applied []byte) []byte {
	return func(applied []byte) []byte {
		object := appsv1.Deployment{}
		if json.Unmarshal(applied, &object) != nil || object.Kind != "Deployment" {
			return applied
		}
		*sent = object.Spec.Template.Spec.Containers[0].Image
		if strings.Contains(*sent, "@") {
			return applied
		}
		return bytes.ReplaceAll(applied, []byte(*sent+`"`), []byte(*sent+*digest+`"`))
	}
}
