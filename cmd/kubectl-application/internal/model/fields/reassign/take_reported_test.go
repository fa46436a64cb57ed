package reassign

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
)

// Some conflicts show only when the API server rejects an apply. The plugin takes them from the Application's status.
func TestConflictFromStatusCountsOnlyWhileStatusIsCurrent(t *testing.T) {
	const limit, requests = app + ".resources.limits.memory", "{image: ours, replicas: 3, resources: {requests: {memory: 128Mi}}}"
	for name, tc := range map[string]struct {
		change func(*children.Child)
		spec   string
		ended  bool
	}{
		"current report":                            {},
		"manager that does not own the field":       {change: func(c *children.Child) { c.App.Status.Conflicts[0].Manager = "nobody" }, ended: true},
		"report about another child":                {change: func(c *children.Child) { c.App.Status.Conflicts[0].Kind = "Service" }, ended: true},
		"report about an older generation":          {change: func(c *children.Child) { c.App.Generation++ }, ended: true},
		"invalid field path":                        {change: func(c *children.Child) { c.App.Status.Conflicts[0].Field = "nonsense" }, ended: true},
		"desired field that has the live value":     {spec: "{image: ours, replicas: 3, resources: {requests: {memory: 32Mi}, limits: {memory: 64Mi}}}", ended: true},
		"spec that is fully applied":                {spec: ourSpec, ended: true},
		"current report under conflictPolicy Yield": {change: func(c *children.Child) { c.App.Spec.ConflictPolicy = v1alpha1.ConflictYield }},
	} {
		t.Run(name, func(t *testing.T) {
			w := childtest.New(t).Overwrite("other", "spec: {template: {spec: {containers: [{name: app, resources: {limits: {memory: 64Mi}}}]}}}")
			if tc.spec == "" {
				tc.spec = requests
			}
			child := w.Child(tc.spec)
			child.App.Status = v1alpha1.ApplicationStatus{
				Conditions: []metav1.Condition{{Type: v1alpha1.ConditionSynced, Status: metav1.ConditionFalse, ObservedGeneration: child.App.Generation}},
				Conflicts:  []v1alpha1.FieldConflict{{Kind: "Deployment", Name: "web", Field: limit, Manager: "other", Operation: metav1.ManagedFieldsOperationApply}},
			}
			if tc.change != nil {
				tc.change(child)
			}
			plan, err := child.Plan()
			if err != nil || (len(plan.Conflicts) == 0) != tc.ended {
				t.Fatalf("got the conflicts %v and the error %v", plan.Conflicts, err)
			}
			if tc.ended {
				return
			}
			taken, err := Take(child, &children.Selection{})
			sendTo(t, w)(taken, err)
			expectEqual(t, "the limit", valueAndOwners(t, w, limit), `64Mi: "application-operator" (Apply)`)
			w.Reconcile(requests)
			expectEqual(t, "the limit, once applied", valueAndOwners(t, w, limit), "<nil>: nobody")
		})
	}
}
