package desired_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// statusOf returns the apply configuration of a status as decoded JSON.
func statusOf(t *testing.T, app *v1alpha1.Application, status *v1alpha1.ApplicationStatus) map[string]any {
	t.Helper()
	config, err := desired.Status(app, status)
	if err != nil {
		t.Fatal(err)
	}
	return toJSONMap(t, config)
}

// TestStatusApplyConfigurationHasEveryStatusField fills every field of the status, at any depth, and expects each one
// in the apply configuration.
func TestStatusApplyConfigurationHasEveryStatusField(t *testing.T) {
	status := &v1alpha1.ApplicationStatus{}
	fill(reflect.ValueOf(status).Elem())
	got := descend(t, statusOf(t, application(v1alpha1.ApplicationSpec{Image: "i"}), status), "status")

	if diff := cmp.Diff(toJSONMap(t, status), got); diff != "" {
		t.Errorf("status (-want +got):\n%s", diff)
	}
	for field := range reflect.TypeFor[v1alpha1.ApplicationStatus]().Fields() {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if _, found := got[name]; !found {
			t.Errorf("the apply configuration has no %s: `make generate`, or omitempty, dropped it", name)
		}
	}
}

// TestStatusOmitsSpecAndMetadata checks that the configuration contains only the identity and the status, because the
// status manager would own any other field.
func TestStatusOmitsSpecAndMetadata(t *testing.T) {
	app := readApplication(t, "everything.input.yaml")
	before := app.DeepCopy()
	config := statusOf(t, app, &v1alpha1.ApplicationStatus{Phase: v1alpha1.PhasePending})
	want := map[string]any{
		"apiVersion": "application.mycompany.io/v1alpha1",
		"kind":       "Application",
		"metadata":   map[string]any{"name": "web", "namespace": "shop"},
		"status":     map[string]any{"phase": "Pending"},
	}
	if diff := cmp.Diff(want, config); diff != "" {
		t.Errorf("status with only a phase (-want +got):\n%s", diff)
	}
	if !reflect.DeepEqual(before, app) {
		t.Error("the Application was changed")
	}
}

// TestStatusSharesNoMemory checks that the configuration shares no memory with the status. The client overwrites the
// configuration with the response, and Events are built from the status afterwards.
func TestStatusSharesNoMemory(t *testing.T) {
	app := application(v1alpha1.ApplicationSpec{Image: "i"})
	status := &v1alpha1.ApplicationStatus{}
	fill(reflect.ValueOf(status).Elem())
	before := status.DeepCopy()
	want := statusOf(t, app, status)

	config, err := desired.Status(app, status)
	if err != nil {
		t.Fatal(err)
	}
	overwrite(reflect.ValueOf(config))
	if !reflect.DeepEqual(before, status) {
		t.Errorf("the status was changed (-before +after):\n%s", cmp.Diff(toJSONMap(t, before), toJSONMap(t, status)))
	}
	if diff := cmp.Diff(want, statusOf(t, app, status)); diff != "" {
		t.Errorf("the next status differs (-first +next):\n%s", diff)
	}
}

// TestStatusKeepsEmptyMessage checks that an empty condition message is sent, because the CRD requires the field.
func TestStatusKeepsEmptyMessage(t *testing.T) {
	at := metav1.NewTime(time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC))
	got := statusOf(t, application(v1alpha1.ApplicationSpec{Image: "i"}), &v1alpha1.ApplicationStatus{
		Conditions: []metav1.Condition{{Type: "Ready", Status: metav1.ConditionFalse, Reason: "Progressing", LastTransitionTime: at}},
	})
	want := map[string]any{"conditions": []any{map[string]any{
		"type": "Ready", "status": "False", "reason": "Progressing", "message": "", "lastTransitionTime": "2026-01-02T03:04:05Z",
	}}}
	if diff := cmp.Diff(want, descend(t, got, "status")); diff != "" {
		t.Errorf("status (-want +got):\n%s", diff)
	}
}

// fill sets every field that is reachable from v to a non-empty value.
func fill(v reflect.Value) {
	switch target := v.Addr().Interface().(type) {
	case *metav1.Time:
		*target = metav1.NewTime(time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC))
		return
	case **int32:
		*target = new(int32(3))
		return
	}
	switch v.Kind() {
	case reflect.Pointer:
		v.Set(reflect.New(v.Type().Elem()))
		fill(v.Elem())
	case reflect.Struct:
		for _, field := range v.Fields() {
			fill(field)
		}
	case reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), 2, 2))
		for i := range v.Len() {
			fill(v.Index(i))
		}
	case reflect.String:
		v.SetString("filled")
	case reflect.Int32, reflect.Int64:
		v.SetInt(5)
	case reflect.Bool:
		v.SetBool(true)
	default:
		panic("the status has a field of a kind that is not filled yet: " + v.Type().String())
	}
}

// TestStatusHasNoEmptyMaps checks that empty maps are omitted. The API server rejects an apply that empties a filled map.
func TestStatusHasNoEmptyMaps(t *testing.T) {
	address := corev1.LoadBalancerStatus{Ingress: []corev1.LoadBalancerIngress{{IP: "192.0.2.1"}}}
	for field, service := range map[string]*corev1.ServiceStatus{
		"":             {},
		"loadBalancer": {LoadBalancer: address},
		"conditions":   {Conditions: []metav1.Condition{{Type: "Ready"}}},
	} {
		status := &v1alpha1.ApplicationStatus{DeploymentStatus: &appsv1.DeploymentStatus{}, ServiceStatus: service}
		applied := descend(t, statusOf(t, everyShortField(), status), "status")
		ofService, exists := applied["serviceStatus"].(map[string]any)
		if applied["deploymentStatus"] != nil || exists != (field != "") || exists && (len(ofService) != 1 || ofService[field] == nil) {
			t.Errorf("applied %v, want only %q of the Service", applied, field)
		}
	}
}
