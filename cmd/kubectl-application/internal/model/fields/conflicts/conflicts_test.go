package conflicts_test

import (
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts/conflictstest"
	"mycompany.io/application-operator/test/support/fieldserver"
)

func TestEachConflictListsItsPossibleResolutions(t *testing.T) {
	for name, want := range map[string][]string{
		"scaled":           {"keep", "keep --unset", "take"},
		"autoscaled":       {"keep", "keep --unset", "take", ""},
		"image":            {"keep", "take"},
		"env":              {"keep", "keep --unset", "take"},
		"empty-value":      {"keep", "keep --unset", "take"},
		"identity":         {"take", "yield", ""},
		"service-type":     {"keep", "take"},
		"service-external": {"take"},
		"source-for-value": {"keep", "keep --unset", "take"},
		"handler":          {"keep", "take"},
		"container-port":   {"keep", "take"},
		"service-port":     {"keep", "take"},
		"variable-twice":   {"keep --unset", "take"},
		"wiped":            {"keep", "take"},
	} {
		t.Run(name, func(t *testing.T) {
			found := conflictstest.Find(t, name, conflictstest.Scenarios[name]).Conflicts
			if len(found) != 1 {
				t.Fatalf("found %d conflicts", len(found))
			}
			var ways []string
			for _, r := range found[0].Resolutions {
				way := ""
				for _, command := range r.Commands {
					way = strings.Fields(command)[2]
					if strings.Contains(command, "Yield") {
						way = "yield"
					}
					if strings.Contains(command, " --unset ") {
						way += " --unset"
					}
				}
				ways = append(ways, way)
			}
			if diff := cmp.Diff(want, ways); diff != "" {
				t.Errorf("resolutions differ (-want +got):\n%s", diff)
			}
		})
	}
}

// A write through the scale subresource has no timestamp in managedFields, so the time comes from the operator's
// report.
func TestConflictStartTimeFallsBackToSyncedCondition(t *testing.T) {
	reported := v1alpha1.FieldConflict{
		Kind: "Deployment", Name: "web", Field: ".spec.replicas", Manager: "kubectl", Operation: metav1.ManagedFieldsOperationUpdate,
		Subresource: "scale", APIVersion: "apps/v1",
	}
	condition := metav1.Condition{
		Type: v1alpha1.ConditionSynced, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonFieldConflict,
		LastTransitionTime: metav1.Time{Time: fieldserver.Timestamp},
	}
	for name, tc := range map[string]struct {
		change func(*v1alpha1.FieldConflict, *metav1.Condition)
		want   bool
	}{
		"reported":          {change: func(*v1alpha1.FieldConflict, *metav1.Condition) {}, want: true},
		"another owner":     {change: func(c *v1alpha1.FieldConflict, _ *metav1.Condition) { c.Manager = "other" }},
		"a stale condition": {change: func(_ *v1alpha1.FieldConflict, c *metav1.Condition) { c.Reason = v1alpha1.ReasonSynced }},
		"a yielded field":   {change: func(_ *v1alpha1.FieldConflict, c *metav1.Condition) { c.Status = metav1.ConditionTrue }},
	} {
		child := conflictstest.Child(t, "scaled", conflictstest.Scenarios["scaled"])
		conflict, synced := reported, condition
		tc.change(&conflict, &synced)
		child.App.Status = v1alpha1.ApplicationStatus{Conflicts: []v1alpha1.FieldConflict{conflict}, Conditions: []metav1.Condition{synced}}
		found, err := conflicts.Of(&snapshot.State{
			App: child.App, Application: conflictstest.Application(t, conflictstest.Spec), Children: []*children.Child{child},
		})
		if err != nil {
			t.Fatal(err)
		}
		since := found[0].Owners[0].Since
		if got := since != nil; got != tc.want {
			t.Errorf("%s: Since is %v, want it to be set: %t", name, since, tc.want)
		}
		if since != nil && !since.Time.Equal(fieldserver.Timestamp) {
			t.Errorf("%s: Since is %v, want %v", name, since, fieldserver.Timestamp)
		}
	}
}

func TestAScaleDoesNotGetTheTimeOfAProblemThatHasEnded(t *testing.T) {
	transition := fieldserver.Timestamp.Add(time.Hour)
	const later = 18 * time.Minute
	for name, tc := range map[string]struct {
		count int64
		// These are the times since the transition: of the Deployment's last status, the operator's last apply, and the last rollout.
		status, apply, rollout time.Duration
		wantsItsTime           bool
	}{
		"a stop whose pods have ended soon": {status: 30 * time.Second, wantsItsTime: true},
		"a stop, and a release":             {status: later, apply: later, wantsItsTime: true},
		"a scale, and a pod that restarts":  {count: 1, status: later, wantsItsTime: true},
		"a stop after a scale":              {status: later},
		"a scale after a kept hotfix":       {count: 1, status: later, rollout: 20 * time.Second},
	} {
		at := func(after time.Duration) *metav1.Time { return &metav1.Time{Time: transition.Add(after)} }
		scale := func(deployment map[string]any) {
			_ = unstructured.SetNestedField(deployment, tc.count, "spec", "replicas")
		}
		child := childtest.New(t).Update("kubectl", scale).Child(childtest.Spec)
		entries := child.Live.GetManagedFields()
		for i := range entries {
			if entries[i].Manager == "kubectl" {
				entries[i].Subresource, entries[i].Time = "scale", nil
			} else {
				entries[i].Time = at(tc.apply)
			}
		}
		child = child.WithManagedFields(append(entries, metav1.ManagedFieldsEntry{
			Manager: "kube-controller-manager", Operation: metav1.ManagedFieldsOperationUpdate, Subresource: "status", APIVersion: "apps/v1",
			Time: at(tc.status), FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:status":{"f:observedGeneration":{}}}`),
		}))
		child.App.Status.History = []v1alpha1.Revision{{Number: 1, Time: *at(tc.rollout)}}
		child.App.Status.Conditions = []metav1.Condition{{
			Type: v1alpha1.ConditionSynced, Status: metav1.ConditionFalse, Reason: v1alpha1.ReasonFieldConflict, LastTransitionTime: *at(0),
		}}
		child.App.Status.Conflicts = []v1alpha1.FieldConflict{{
			Kind: "Deployment", Name: "web", Field: childtest.Replicas,
			Manager: "kubectl", Operation: metav1.ManagedFieldsOperationUpdate, Subresource: "scale", APIVersion: "apps/v1",
		}}
		found, err := conflicts.Of(childtest.StateOf(t, child))
		if err != nil {
			t.Fatal(err)
		}
		if since := found[0].Owners[0].Since; (since != nil) != tc.wantsItsTime {
			t.Errorf("%s: Since is %v, want it to be set: %t", name, since, tc.wantsItsTime)
		}
	}
}

func TestUnmanagedChildHasNoConflicts(t *testing.T) {
	for name, change := range map[string]func(*children.Child){
		"not controlled by the Application": func(c *children.Child) { c.Live.SetOwnerReferences(nil) },
		"not desired":                       func(c *children.Child) { c.Intent = nil },
		"missing":                           func(c *children.Child) { c.Live = nil },
	} {
		child := conflictstest.Child(t, "image", conflictstest.Scenarios["image"])
		change(child)
		if found := conflictstest.ConflictsOf(t, conflictstest.Application(t, conflictstest.Spec), child); len(found.Conflicts) > 0 {
			t.Errorf("a child that is %s has conflicts: %v", name, found)
		}
	}
}
