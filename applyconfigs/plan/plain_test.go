package plan_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/test/fixture"
)

// TestMostEditsArePlain: the shortcut changes no result, so no other test would notice if it were never taken.
func TestMostEditsArePlain(t *testing.T) {
	s := newServer(t)
	s.apply(v1alpha1.FieldManager, "{"+selector+"}")
	live := s.live()
	live.ManagedFields = append(live.ManagedFields, fixture.OwnedFields("kube-controller-manager", metav1.ManagedFieldsOperationUpdate, `{"f:status":{"f:replicas":{}}}`))
	if !planned(t, "{"+selector+"}", live, v1alpha1.ConflictAbort).Fits {
		t.Error("a Deployment that is as wanted does not fit")
	}
	if !plan.IsPlain(intent(t, "{"+image2+"}"), live, fieldpath.NewSet(fixture.Path(image))) {
		t.Error("a new image takes a full plan")
	}
}
