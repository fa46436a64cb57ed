package wait

import (
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

var written = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

func entry(manager, fields string, at time.Time) []metav1.ManagedFieldsEntry {
	return []metav1.ManagedFieldsEntry{{
		Manager: manager, Operation: metav1.ManagedFieldsOperationApply, APIVersion: "v1", Time: &metav1.Time{Time: at},
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fields),
	}}
}

func setCondition(o *observation, conditionType string, status metav1.ConditionStatus, reason string) {
	meta.SetStatusCondition(&o.app.Status.Conditions, metav1.Condition{
		Type: conditionType, Status: status, Reason: reason, Message: "the cause", ObservedGeneration: 2,
	})
}

func rolledOut() observation {
	o := observation{
		app: &v1alpha1.Application{
			Name: "web", UID: "1", Generation: 2, ManagedFields: entry("author", `{"f:spec":{"f:image":{}}}`, written),
			Spec: v1alpha1.ApplicationSpec{Image: "a:2"},
		},
		deployment: &appsv1.Deployment{Status: appsv1.DeploymentStatus{Replicas: 1, UpdatedReplicas: 1, AvailableReplicas: 1}},
	}
	setCondition(&o, v1alpha1.ConditionReady, metav1.ConditionTrue, v1alpha1.ReasonRolledOut)
	setCondition(&o, v1alpha1.ConditionSynced, metav1.ConditionTrue, v1alpha1.ReasonSynced)
	return o
}

type change func(*observation)

func notReady(reason string) change {
	return func(o *observation) { setCondition(o, v1alpha1.ConditionReady, metav1.ConditionFalse, reason) }
}

func stalled(reason string) change {
	return func(o *observation) {
		notReady(reason)(o)
		setCondition(o, v1alpha1.ConditionStalled, metav1.ConditionTrue, reason)
	}
}

func deadlineExpired(sinceWritten time.Duration) change {
	return func(o *observation) {
		stalled(v1alpha1.ReasonProgressDeadlineExceeded)(o)
		o.app.Status.DeploymentStatus = &appsv1.DeploymentStatus{Conditions: []appsv1.DeploymentCondition{
			{Type: appsv1.DeploymentProgressing, LastUpdateTime: metav1.NewTime(written.Add(sinceWritten))},
		}}
	}
}

func TestRolloutIsJudgedPendingSucceededOrFailed(t *testing.T) {
	progressing, conflict := notReady(v1alpha1.ReasonProgressing), stalled(v1alpha1.ReasonFieldConflict)
	newGeneration := func(o *observation) { o.app.Generation++ }
	hotfix := func(o *observation) { o.imageOwners = "kubectl-set" }
	yield := func(o *observation) { o.app.Spec.ConflictPolicy = v1alpha1.ConflictYield }
	paused := func(o *observation) { o.app.Spec.Paused = true }
	unsynced := func(o *observation) {
		setCondition(o, v1alpha1.ConditionSynced, metav1.ConditionFalse, v1alpha1.ReasonPaused)
	}
	pausedRollout := func(o *observation) { o.deployment.Spec.Paused = true }
	oldPods := func(o *observation) { o.deployment.Status.UpdatedReplicas = 0 }
	scaledUp := func(o *observation) { o.deployment.Spec.Replicas = new(int32(3)) }
	scaledToZero := func(o *observation) {
		o.deployment = &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Replicas: new(int32(0))}}
	}
	operatorOwns := func(field string) change {
		return func(o *observation) {
			o.deployment.ManagedFields = entry(v1alpha1.FieldManager, `{"f:spec":{"f:`+field+`":{}}}`, written.Add(time.Hour))
		}
	}
	lateStatus := func(o *observation) {
		progressing(o)
		meta.FindStatusCondition(o.app.Status.Conditions, v1alpha1.ConditionReady).Message =
			"Pods are unavailable: a probe fails. Deployment web has yet to create pods of the new template"
		o.deployment = &appsv1.Deployment{
			Name: "web", Spec: appsv1.DeploymentSpec{Replicas: new(int32(10))},
			Status: appsv1.DeploymentStatus{Replicas: 10, UpdatedReplicas: 10, AvailableReplicas: 8, UnavailableReplicas: 2},
		}
	}
	for name, c := range map[string]struct {
		changes      []change
		allowYielded bool
		want         Outcome
		// text is part of the message or of the next command.
		text string
	}{
		"rolled out":    {want: Succeeded, text: "generation 2 has rolled out with image a:2"},
		"zero replicas": {changes: []change{scaledToZero}, want: Succeeded, text: "0 of 0"},
		"status older than the counts": {changes: []change{lateStatus}, text: "Deployment web waits for its pods to become available " +
			"(10 of 10 replicas updated, 8 available). Pods are unavailable: a probe fails "},
		"old pods remain":                    {changes: []change{func(o *observation) { o.deployment.Status.Replicas = 2 }}, text: "1 available, 1 old)"},
		"scaling down":                       {changes: []change{func(o *observation) { o.deployment.Status.UpdatedReplicas = 2 }}, text: "is scaling down"},
		"unreadable Deployment":              {changes: []change{func(o *observation) { o.deployment = nil }}, want: Succeeded, text: "rolled out"},
		"no status yet":                      {changes: []change{func(o *observation) { o.app.Status.Conditions = nil }}, text: "observe generation 2"},
		"Ready for an earlier generation":    {changes: []change{newGeneration}, text: "observe generation 3"},
		"Stalled for an earlier generation":  {changes: []change{conflict, newGeneration}, text: "observe generation 3"},
		"Ready lags behind the Deployment":   {changes: []change{scaledUp}, text: "1 of 3"},
		"in progress":                        {changes: []change{progressing}, text: "the cause"},
		"forbidden write, which is retried":  {changes: []change{notReady(v1alpha1.ReasonForbidden)}, text: "the cause"},
		"invalid":                            {changes: []change{notReady(v1alpha1.ReasonInvalid)}, want: Failed, text: "Invalid: the cause"},
		"conflict":                           {changes: []change{conflict}, want: Failed, text: "the cause application resolve web"},
		"conflict that was just resolved":    {changes: []change{conflict, func(o *observation) { o.statusOutdated = true }}, text: "update the status"},
		"conflict that is not reported yet":  {changes: []change{hotfix}, allowYielded: true, want: Failed, text: "owned by kubectl-set"},
		"name taken":                         {changes: []change{stalled(v1alpha1.ReasonResourceExists)}, want: Failed, text: "ResourceExists"},
		"yielded image":                      {changes: []change{hotfix, yield}, want: Failed, text: "application resolve web"},
		"yielded image, allowed":             {changes: []change{hotfix, yield}, allowYielded: true, want: Succeeded, text: "yielded to kubectl-set"},
		"superseded":                         {changes: []change{func(o *observation) { o.app.Spec.Image = "a:3" }}, want: Failed, text: "spec.image is a:3"},
		"deleted":                            {changes: []change{func(o *observation) { o.app = nil }}, want: Failed, text: "deleted"},
		"deleted and created again":          {changes: []change{func(o *observation) { o.app.UID = "2" }}, want: Failed, text: "deleted"},
		"paused before the apply":            {changes: []change{paused, unsynced, progressing}, want: Failed, text: "spec.paused"},
		"paused after the rollout":           {changes: []change{paused}, want: Succeeded, text: "rolled out"},
		"paused Deployment":                  {changes: []change{pausedRollout, oldPods, progressing}, want: Failed, text: "rollout resume"},
		"Deployment paused by the spec":      {changes: []change{pausedRollout, oldPods, operatorOwns("paused")}, want: Failed, text: "/spec/deployment/spec/paused"},
		"paused Deployment that only scales": {changes: []change{pausedRollout, scaledUp, progressing}, text: "1 of 3"},
		"deadline of this generation":        {changes: []change{deadlineExpired(time.Second)}, want: Failed, text: "ProgressDeadlineExceeded"},
		"deadline before the spec change":    {changes: []change{deadlineExpired(-time.Minute)}, text: "ignoring"},
		"deadline in the same second":        {changes: []change{deadlineExpired(0)}, text: "ignoring"},
		"deadline before a delayed apply":    {changes: []change{deadlineExpired(time.Minute), operatorOwns("replicas")}, text: "ignoring"},
	} {
		t.Run(name, func(t *testing.T) {
			o := rolledOut()
			for _, change := range c.changes {
				change(&o)
			}
			v := judge(Release{UID: "1", Image: "a:2", AllowYielded: c.allowYielded}, o)
			if v.Outcome != c.want || !strings.Contains(v.Message+" "+strings.Join(v.Next, " "), c.text) {
				t.Errorf("got %+v, want outcome %d with %q", v, c.want, c.text)
			}
		})
	}
}

func TestFailureOfDescribesWhyAPodFails(t *testing.T) {
	container := func(s corev1.ContainerState) corev1.PodStatus {
		return corev1.PodStatus{ContainerStatuses: []corev1.ContainerStatus{{Name: "app", State: s}}}
	}
	for want, status := range map[string]corev1.PodStatus{
		"|": container(corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}}),
		"OOMKilled in container app|exit code 137": container(corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{Reason: "OOMKilled", ExitCode: 137}}),
		"Evicted|low on memory":                    {Phase: corev1.PodFailed, Reason: "Evicted", Message: "low on memory"},
		"Unschedulable|no node":                    {Conditions: []corev1.PodCondition{{Type: corev1.PodScheduled, Reason: "Unschedulable", Message: "no node"}}},
	} {
		if reason, detail := failureOf(&corev1.Pod{Status: status}); reason+"|"+detail != want {
			t.Errorf("got %q and %q, want %q", reason, detail, want)
		}
	}
}

func TestProgressAgreesWithItsCounts(t *testing.T) {
	deployment := fixture.Deployment(fixture.Counts(4, 1, 4))
	deployment.Status.UnavailableReplicas = 0
	const want = "Deployment web has yet to create the remaining pods of the new template (1 of 3 replicas updated, 4 available, 3 old)"
	if got := progress(deployment).Message; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
