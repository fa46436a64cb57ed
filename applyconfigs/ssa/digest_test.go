package ssa_test

import (
	"crypto/sha256"
	"slices"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

const fieldManager = "operator"

func desiredDeployment() *appsv1ac.DeploymentApplyConfiguration {
	return appsv1ac.Deployment("web", "default").WithLabels(map[string]string{"app": "web"}).WithSpec(appsv1ac.DeploymentSpec().WithReplicas(2))
}

// liveDeployment matches desiredDeployment, and has two more managers.
func liveDeployment() *appsv1.Deployment {
	return &appsv1.Deployment{
		TypeMeta: metav1.TypeMeta{APIVersion: "apps/v1", Kind: "Deployment"},
		ObjectMeta: metav1.ObjectMeta{
			Name: "web", Namespace: "default", UID: "1", ResourceVersion: "10", Generation: 1, Labels: map[string]string{"app": "web"},
			ManagedFields: []metav1.ManagedFieldsEntry{
				entry(fieldManager, "", `{"f:metadata":{"f:labels":{"f:app":{}}},"f:spec":{"f:replicas":{}}}`),
				entry("rival", "", `{"f:spec":{"f:minReadySeconds":{}}}`),
				entry("controller", "status", `{"f:status":{"f:replicas":{}}}`),
			},
		},
		Spec:   appsv1.DeploymentSpec{Replicas: new(int32(2)), MinReadySeconds: 5},
		Status: appsv1.DeploymentStatus{Replicas: 2},
	}
}

func entry(manager, subresource, fields string) metav1.ManagedFieldsEntry {
	return metav1.ManagedFieldsEntry{
		Manager: manager, Operation: metav1.ManagedFieldsOperationApply, Subresource: subresource, APIVersion: "apps/v1",
		Time: new(metav1.Unix(1000, 0)), FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fields),
	}
}

// form converts a Deployment to one of the two representations of a live object.
type form func(*appsv1.Deployment) client.Object

func forEachForm(t *testing.T, name string, test func(t *testing.T, as form)) {
	t.Helper()
	t.Run(name+"/typed", func(t *testing.T) { test(t, func(d *appsv1.Deployment) client.Object { return d }) })
	t.Run(name+"/unstructured", func(t *testing.T) {
		test(t, func(d *appsv1.Deployment) client.Object {
			content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(d)
			must(t, err)
			return &unstructured.Unstructured{Object: content}
		})
	})
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// changes lists changes of a live object. digest is set if the change alters the digest, statusDigest if it alters the
// digest of an Applier for the status subresource, and exact if it invalidates the memo of an exact match.
var changes = []struct {
	name                        string
	change                      func(*appsv1.Deployment)
	digest, statusDigest, exact bool
}{
	{"nothing", func(*appsv1.Deployment) {}, false, false, false},
	{"resourceVersion", func(d *appsv1.Deployment) { d.ResourceVersion = "11" }, false, false, false},
	{"generation", func(d *appsv1.Deployment) { d.Generation++ }, false, false, false},
	{"type meta", func(d *appsv1.Deployment) { d.TypeMeta = metav1.TypeMeta{} }, false, false, false},
	{"entry time", func(d *appsv1.Deployment) { d.ManagedFields[0].Time.Time = time.Unix(2000, 0) }, false, false, false},
	{"entry order", func(d *appsv1.Deployment) { slices.Reverse(d.ManagedFields) }, false, false, false},
	{"status", func(d *appsv1.Deployment) { d.Status.Replicas++ }, false, true, false},
	{"status ownership", func(d *appsv1.Deployment) { d.ManagedFields = d.ManagedFields[:2] }, false, true, false},
	{"other label", func(d *appsv1.Deployment) { d.Labels["team"] = "a" }, true, true, false},
	{"other annotation", func(d *appsv1.Deployment) { d.Annotations = map[string]string{"note": "a"} }, true, true, false},
	{"other ownership", func(d *appsv1.Deployment) { d.ManagedFields[1].Manager = "successor" }, true, true, false},
	{"metadata ownership through the status", func(d *appsv1.Deployment) {
		d.ManagedFields[2] = entry("controller", "status", `{"f:metadata":{"f:labels":{"f:app":{}}},"f:status":{"f:replicas":{}}}`)
	}, true, true, false},
	{"desired label", func(d *appsv1.Deployment) { d.Labels["app"] = "shop" }, true, true, true},
	{"spec", func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(3)) }, true, true, true},
	{"own ownership", func(d *appsv1.Deployment) { d.ManagedFields = d.ManagedFields[1:] }, true, true, true},
	{"cleared managedFields", func(d *appsv1.Deployment) { d.ManagedFields = nil }, true, true, true},
	{"UID", func(d *appsv1.Deployment) { d.UID = "2" }, true, true, true},
}

func TestDigestChangesOnlyWithRelevantChangesOfTheObject(t *testing.T) {
	for _, c := range changes {
		forEachForm(t, c.name, func(t *testing.T, as form) {
			changed := liveDeployment()
			c.change(changed)
			for subresource, want := range map[string]bool{"": c.digest, "status": c.statusDigest} {
				applier := &ssa.Applier{FieldManager: fieldManager, Subresource: subresource}
				if got := applier.Digest(as(liveDeployment())) != applier.Digest(as(changed)); got != want {
					t.Errorf("subresource %q: digest changed is %t, want %t", subresource, got, want)
				}
			}
		})
	}
}

func TestDigestDoesNotModifyTheObject(t *testing.T) {
	forEachForm(t, "Deployment", func(t *testing.T, as form) {
		live := as(liveDeployment())
		(&ssa.Applier{FieldManager: fieldManager}).Digest(live)
		if diff := cmp.Diff(as(liveDeployment()), live); diff != "" {
			t.Errorf("the object changed (-before +after):\n%s", diff)
		}
	})
}

func TestDigestOfAMissingObjectIsZero(t *testing.T) {
	for _, live := range []client.Object{nil, (*appsv1.Deployment)(nil), &appsv1.Deployment{}, &unstructured.Unstructured{}} {
		if got := (&ssa.Applier{FieldManager: fieldManager}).Digest(live); got != [sha256.Size]byte{} {
			t.Errorf("%T: got digest %x, want zero", live, got)
		}
	}
}
