package application

import (
	"bytes"
	"slices"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// A webhook pins an image tag to its current digest. The pods keep that image as long as the pod template in the spec
// is unchanged.
func TestPinnedImageSurvivesPauseAndConflict(t *testing.T) {
	const tag = "registry.example/web:1.4"
	r, s, _ := newReconciler(t)
	user := testUser{t, r, s}
	digest, sent := "@a", ""
	s.mutate = func(applied []byte) []byte {
		if bytes.Contains(applied, []byte(`"Deployment"`)) {
			sent = string(applied)
		}
		return bytes.ReplaceAll(applied, []byte(tag+`"`), []byte(tag+digest+`"`))
	}
	env := []v1alpha1.EnvVar{{Name: "A", Value: new("a")}}
	// show stores a Deployment in which the operator owns the given variables, and reconciles the Application.
	show := func(owned []v1alpha1.EnvVar, change func(*appsv1.Deployment)) {
		t.Helper()
		spec := &s.cached["Application"].(*v1alpha1.Application).Spec
		spec.Env = owned
		storeDeployment(t, s, func(d *appsv1.Deployment) {
			d.Spec.Template.Spec.Containers[0].Image = tag + "@a"
			change(d)
		})
		spec.Env = env
		user.reconcile()
	}
	user.edit(func(spec *v1alpha1.ApplicationSpec) { spec.Expose, spec.Env = "", env })
	show(env, func(*appsv1.Deployment) {})
	digest = "@b"

	// During a pause, other clients scale and label the Deployment, and the operator restarts.
	user.setPaused(true)
	show(env, func(d *appsv1.Deployment) { d.Spec.Replicas, d.Labels["note"] = new(int32(7)), "mine" })
	user.expectSynced(metav1.ConditionTrue, v1alpha1.ReasonFieldsMutated)
	r.memories.of = nil
	user.reconcile()
	user.expectSynced(metav1.ConditionTrue, v1alpha1.ReasonFieldsMutated)
	user.setPaused(false)
	user.expectSynced(metav1.ConditionTrue, v1alpha1.ReasonFieldsMutated, "try Deployment")

	// Another manager causes a conflict on a variable, and then removes the variable.
	show(nil, func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers[0].Env = []corev1.EnvVar{{Name: "A", Value: "x"}}
		d.ManagedFields = append(d.ManagedFields, fixture.OwnedFields("kubectl", byUpdate,
			`{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:env":{"k:{\"name\":\"A\"}":{"f:value":{}}}}}}}}}`))
		d.ManagedFields[len(d.ManagedFields)-1].APIVersion = "apps/v1"
	})
	user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonFieldConflict)
	show(nil, func(*appsv1.Deployment) {})
	user.expectSynced(metav1.ConditionTrue, v1alpha1.ReasonFieldsMutated, "apply Deployment")
	if !strings.Contains(sent, tag+"@a") {
		t.Errorf("the pods get another image: %s", sent)
	}
}

// Some conflicts are known only from the API server's rejection. They are still reported during a pause, as long as the
// spec and the child are unchanged.
func TestConflictFromRejectionIsKeptDuringPause(t *testing.T) {
	for policy, want := range map[v1alpha1.ConflictPolicy]struct {
		status         metav1.ConditionStatus
		reason, paused string
	}{
		v1alpha1.ConflictAbort: {metav1.ConditionFalse, v1alpha1.ReasonFieldConflict, v1alpha1.ReasonPaused},
		v1alpha1.ConflictYield: {metav1.ConditionTrue, v1alpha1.ReasonFieldsYielded, v1alpha1.ReasonFieldsYielded},
	} {
		t.Run(string(policy), func(t *testing.T) {
			r, s, _ := newReconciler(t)
			user := testUser{t, r, s}
			app := s.cached["Application"].(*v1alpha1.Application)
			app.Spec.Expose, app.Spec.ConflictPolicy = "", policy
			storeDeployment(t, s, func(d *appsv1.Deployment) {
				d.Spec.Template.Spec.Containers[0].Resources.Limits = corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("64Mi")}
				d.ManagedFields = append(d.ManagedFields, fixture.OwnedFields("other", byApply,
					`{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{".":{},"f:name":{},"f:resources":{"f:limits":{"f:memory":{}}}}}}}}}`))
			})
			s.fails["apply Deployment"] = apierrors.NewInvalid(schema.GroupKind{Group: "apps", Kind: "Deployment"}, "web", field.ErrorList{
				field.Invalid(field.NewPath("spec", "template", "spec", "containers").Index(0).Child("resources", "requests"),
					"128Mi", "must be less than or equal to memory limit of 64Mi")})
			user.edit(func(spec *v1alpha1.ApplicationSpec) {
				spec.Resources = &corev1.ResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceMemory: resource.MustParse("128Mi")}}
			})
			user.expectSynced(want.status, want.reason, "apply Deployment")
			conflicts := s.status.Conflicts
			if len(conflicts) != 1 {
				t.Fatalf("conflicts %v", conflicts)
			}

			user.setPaused(true)
			user.expectSynced(want.status, want.paused)
			if !slices.Equal(s.status.Conflicts, conflicts) {
				t.Errorf("conflicts %v, want %v", s.status.Conflicts, conflicts)
			}
			user.edit(func(spec *v1alpha1.ApplicationSpec) { spec.Resources = nil; spec.Image = "registry.example/web:1.5" })
			user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonPaused)
			if len(s.status.Conflicts) > 0 {
				t.Errorf("conflicts of another spec: %v", s.status.Conflicts)
			}
		})
	}
}

// The cause of a failure may have been fixed during a pause, so the apply is retried as soon as the pause ends.
func TestApplyIsRetriedAfterPause(t *testing.T) {
	r, s, _ := newReconciler(t)
	user := testUser{t, r, s}
	s.cached["Application"].(*v1alpha1.Application).Spec.Expose = ""
	s.fails["apply Deployment"] = fixture.OverQuota()
	for range 10 {
		user.reconcile()
		s.clock.SetTime(s.clock.Now().Add(time.Minute))
	}
	user.reconcile()
	user.reconcile()
	user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonForbidden)
	user.setPaused(true)
	user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonPaused)
	delete(s.fails, "apply Deployment")
	user.setPaused(false)
	user.expectSynced(metav1.ConditionTrue, v1alpha1.ReasonSynced, "apply Deployment")
}
