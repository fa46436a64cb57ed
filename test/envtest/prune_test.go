package envtest

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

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

func TestPruningSkipsAKindWhoseDefinitionWasDeleted(t *testing.T) {
	f := newFamily(t)
	group := f.owner.GetNamespace() + ".example.com"
	crd := &unstructured.Unstructured{}
	f.must(yaml.Unmarshal(fmt.Appendf(nil, `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: extras.%[1]s},
		spec: {group: %[1]s, scope: Namespaced, names: {kind: Extra, plural: extras},
		versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]}}`, group), crd))
	extras := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": group + "/v1", "kind": "ExtraList"}}
	waitForList := func(isExpected func(error) bool) {
		f.must(wait.PollUntilContextTimeout(t.Context(), 100*time.Millisecond, timeout, true, func(ctx context.Context) (bool, error) {
			return isExpected(admin.List(ctx, extras.DeepCopy())), nil
		}))
	}

	// The client's RESTMapper keeps a kind that it has seen once.
	f.create(rival, crd)
	waitForList(func(err error) bool { return err == nil })
	f.must(admin.Delete(t.Context(), crd))
	waitForList(apierrors.IsNotFound)

	result := f.mustApplySet(setOf(settings("a", "1")), ssa.Options{Prune: []client.ObjectList{extras}}, "a=Created", "apply a")
	f.wantCondition(result, metav1.ConditionTrue, "Applied")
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
