package envtest

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

func TestYieldedReplicasDoNotPostponeThePruning(t *testing.T) {
	f, o, workload := newFamily(t), pruneConfigMaps(), workloadWith("web:1")
	o.OnConflict = ssa.Yield
	workload.Spec.WithReplicas(2)
	live := f.mustApplySet(setOf(workload, settings("b", "1")), o, "a=Created b=Created", "apply a", "apply b").Children[0].Object.(*appsv1.StatefulSet)
	f.edit(rival, live, func() { live.Spec.Replicas = new(int32(5)) })
	result := f.mustApplySet(setOf(workload), o, "a=Unchanged b=Deleted", "delete b")
	f.wantCondition(result, metav1.ConditionTrue, "FieldsYielded", ".spec.replicas")

	f.edit(rival, live, func() { live.Spec.Template.Spec.Containers[0].Image = "web:2" })
	if message := *f.mustApplySet(setOf(workload), o, "a=Unchanged").Condition("Synced", nil).Message; strings.Contains(message, "pruning") {
		t.Errorf("got the message %q, although there is nothing to prune", message)
	}
}

func TestSparedObjectIsNotPruned(t *testing.T) {
	f, o := newFamily(t), pruneConfigMaps()
	f.mustApplySet(setOf(settings("b", "1"), settings("c", "1")), o, "b=Created c=Created", "apply b", "apply c")
	var asked []string
	o.Spare = func(object client.Object, applied ssa.SetResult) bool {
		if len(applied.Children) != 1 || applied.Children[0].Action != ssa.Created {
			t.Errorf("got the results %+v, want only that of the new child", applied.Children)
		}
		asked = append(asked, object.(*corev1.ConfigMap).Name)
		return object.GetName() == "c"
	}
	f.wantCondition(f.mustApplySet(setOf(settings("a", "1")), o, "a=Created b=Deleted", "apply a", "delete b"), metav1.ConditionTrue, "Applied")
	if got := strings.Join(asked, " "); got != "b c" {
		t.Errorf("Spare was asked for %q, want b and c", got)
	}
	f.mustApplySet(setOf(settings("a", "1")), pruneConfigMaps(), "a=Unchanged c=Deleted", "delete c")
}

func TestPruningLeavesTheObjectsOfOtherManagers(t *testing.T) {
	f, o := newFamily(t), pruneConfigMaps()
	other := &ssa.Applier{Client: admin, FieldManager: rival}
	_, err := other.ApplySet(t.Context(), f.owner, setOf(settings("applied", "1")), o)
	f.must(err)
	f.create(rival, &corev1.ConfigMap{ObjectMeta: f.meta("created", f.owner)})
	f.create("old", &corev1.ConfigMap{ObjectMeta: f.meta("former", f.owner)})
	adopted, cleared := &corev1.ConfigMap{ObjectMeta: f.meta("adopted", nil), Data: map[string]string{"key": "1"}}, &corev1.ConfigMap{ObjectMeta: f.meta("cleared", f.owner)}
	f.create("old", adopted)
	f.edit(rival, adopted, func() { adopted.OwnerReferences = cleared.OwnerReferences })
	f.create(rival, cleared)
	f.edit(rival, cleared, func() { cleared.ManagedFields = []metav1.ManagedFieldsEntry{{}} })

	f.mustApplySet(nil, o, "cleared=Deleted", "delete cleared")
	o.FormerManagers = []string{"old"}
	f.mustApplySet(nil, o, "former=Deleted", "delete former")
}
