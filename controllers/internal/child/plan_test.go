package child

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/test/fixture"
)

// TestBlockedPlan: conflicts are worked out anew as soon as they may be others.
func TestBlockedPlan(t *testing.T) {
	contested := []ownership.Conflict{{Field: ".spec.replicas", Manager: "kubectl"}}
	ofStatus := metav1.ManagedFieldsEntry{Manager: "kube-controller-manager", Subresource: "status"}
	for _, c := range []struct {
		name    string
		planned plan.Plan
		spec    Digest
		change  func(*appsv1.Deployment)
		again   bool
	}{
		{"nothing changed", plan.Plan{Blocked: true, Conflicts: contested}, Digest{1}, func(*appsv1.Deployment) {}, false},
		{"a roll-out goes on", plan.Plan{Blocked: true, Conflicts: contested}, Digest{1}, func(d *appsv1.Deployment) { d.ResourceVersion, d.Status.Replicas = "201", 7 }, false},
		{"another spec", plan.Plan{Blocked: true, Conflicts: contested}, Digest{2}, func(*appsv1.Deployment) {}, true},
		{"another value", plan.Plan{Blocked: true, Conflicts: contested}, Digest{1}, func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(9)) }, true},
		{"a field was released", plan.Plan{Blocked: true, Conflicts: contested}, Digest{1}, func(d *appsv1.Deployment) { d.ManagedFields = d.ManagedFields[:1] }, true},
		{"the owners are on record again", plan.Plan{Blocked: true, Conflicts: contested}, Digest{1}, func(d *appsv1.Deployment) { d.ManagedFields = nil }, true},
		{"nothing was blocked", plan.Plan{Conflicts: contested}, Digest{1}, func(*appsv1.Deployment) {}, true},
		{"as many as are remembered", plan.Plan{Blocked: true, Conflicts: make([]ownership.Conflict, maxBlocked)}, Digest{1}, func(*appsv1.Deployment) {}, false},
		{"more than is remembered", plan.Plan{Blocked: true, Conflicts: make([]ownership.Conflict, maxBlocked+1)}, Digest{1}, func(*appsv1.Deployment) {}, true},
	} {
		var mem blockedPlan
		asked := 0
		ask := func() (*plan.Plan, error) { asked++; return &c.planned, nil }
		live := fixture.Deployment(func(d *appsv1.Deployment) {
			d.ManagedFields = []metav1.ManagedFieldsEntry{ofStatus, {Manager: "kubectl", FieldsV1: metav1.NewFieldsV1(`{"f:spec":{"f:replicas":{}}}`)}}
		})
		if c.name == "the owners are on record again" {
			live.ManagedFields = live.ManagedFields[:1]
		}
		for range 2 {
			planned, err := mem.or(Digest{1}, live, ask)
			if err != nil || planned.Blocked != c.planned.Blocked || len(planned.Conflicts) != len(c.planned.Conflicts) {
				t.Errorf("%s: planned %+v, %v", c.name, planned, err)
			}
		}
		asked = 0
		c.change(live)
		if _, err := mem.or(c.spec, live, ask); err != nil || (asked == 1) != c.again {
			t.Errorf("%s: planned %d times, %v", c.name, asked, err)
		}
	}
}
