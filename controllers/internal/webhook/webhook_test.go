package webhook

import (
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	admissionv1 "k8s.io/api/admission/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// cachedDeployment is a cache that holds at most a Deployment.
type cachedDeployment struct {
	client.Reader
	deployment *appsv1.Deployment
	err        error
}

func (c *cachedDeployment) Get(_ context.Context, key client.ObjectKey, into client.Object, _ ...client.GetOption) error {
	deployment, ok := into.(*appsv1.Deployment)
	switch {
	case c.err != nil:
		return c.err
	case !ok || c.deployment == nil:
		return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
	}
	c.deployment.DeepCopyInto(deployment)
	return nil
}

// The webhook admits every request. A problem causes at most a warning.
func TestWebhookWarnsButNeverDenies(t *testing.T) {
	foreign := fixture.Deployment(func(d *appsv1.Deployment) { d.OwnerReferences = nil })
	terminating := fixture.Deployment(func(d *appsv1.Deployment) { d.DeletionTimestamp = &metav1.Time{Time: fixture.Start} })
	large := fixture.Deployment(func(d *appsv1.Deployment) {
		d.ManagedFields = []metav1.ManagedFieldsEntry{{
			Manager: "made-up", Operation: metav1.ManagedFieldsOperationApply, APIVersion: "apps/v1",
			FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"v:[` + strings.Repeat("0,", 60_000) + `0]":{}}`),
		}}
	})
	paused := fixture.App()
	paused.Spec.Paused = true
	deleted := fixture.App()
	deleted.DeletionTimestamp = &metav1.Time{Time: fixture.Start}
	misspelt := fixture.App()
	misspelt.Spec.Deployment = &runtime.RawExtension{Raw: []byte(`{"spec": {"template": {"spec": {"contianers": []}}}}`)}
	unknownPort := fixture.App()
	unknownPort.Spec.ReadinessProbe = &corev1.Probe{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromString("http")}}
	for _, c := range []struct {
		name  string
		cache *cachedDeployment
		app   *v1alpha1.Application
		want  int
	}{
		{"no child exists", &cachedDeployment{}, fixture.App(), 0},
		{"the cache has not synced", &cachedDeployment{err: errors.New("not synced")}, fixture.App(), 0},
		{"a Deployment that the Application does not control", &cachedDeployment{deployment: foreign}, fixture.App(), 1},
		{"an uncontrolled Deployment while the Application is paused", &cachedDeployment{deployment: foreign}, paused, 0},
		{"an uncontrolled Deployment while the Application is being deleted", &cachedDeployment{deployment: foreign}, deleted, 0},
		{"a child whose managedFields are too large", &cachedDeployment{deployment: large}, fixture.App(), 1},
		{"a child that is being deleted", &cachedDeployment{deployment: terminating}, fixture.App(), 0},
		{"a partial object with a misspelled field", &cachedDeployment{}, misspelt, 1},
		{"a probe that uses an unknown port name", &cachedDeployment{}, unknownPort, 1},
	} {
		w := &warner{cache: c.cache, childTypes: applyconfigurations.NewTypeConverter(scheme.Scheme)}
		raw, err := json.Marshal(c.app)
		if err != nil {
			t.Fatal(err)
		}
		for operation, want := range map[admissionv1.Operation]int{admissionv1.Create: c.want, admissionv1.Update: c.want, admissionv1.Delete: 0} {
			request := admissionv1.AdmissionRequest{Operation: operation, Object: runtime.RawExtension{Raw: raw}}
			if got := w.Handle(t.Context(), admission.Request{AdmissionRequest: request}); len(got.Warnings) != want || !got.Allowed {
				t.Errorf("%s: %s: warnings %q, allowed: %t", c.name, operation, got.Warnings, got.Allowed)
			}
		}
	}
}
