package wait

import (
	"errors"
	"strings"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/test/support/fixture"
)

func expectRefusal(t *testing.T, err error, want string) {
	t.Helper()
	if (err == nil) != (want == "") || err != nil && !strings.Contains(err.Error(), want) {
		t.Errorf("got the refusal %v, want %q", err, want)
	}
}

func inHistory(number, generation int64, image string, offset time.Duration) edit {
	return func(s *snapshot.State) {
		s.App.Status.History = append(s.App.Status.History,
			v1alpha1.Revision{Number: number, Generation: generation, Image: image, Time: metav1.NewTime(start.Add(offset))})
	}
}

func noHistory(s *snapshot.State) { s.App.Status.History = nil }

func TestOnlyTheFailingPodsOfThisReleaseAreRolledBack(t *testing.T) {
	const timeout = 5 * time.Minute
	crashing := recorded("crash-loop-briefly-ready", timeout)
	justRolledOut := inHistory(2, 2, "a:2", -time.Second)
	completed := func(offset time.Duration) edit {
		return func(s *snapshot.State) {
			s.Deployment.Status.Conditions = []appsv1.DeploymentCondition{
				{Type: appsv1.DeploymentProgressing, Reason: "NewReplicaSetAvailable", LastUpdateTime: metav1.NewTime(start.Add(offset))},
			}
		}
	}
	renumbered := func(number, earlier string) edit {
		return func(s *snapshot.State) {
			s.ReplicaSets[1].Annotations = map[string]string{"deployment.kubernetes.io/revision": number, "deployment.kubernetes.io/revision-history": earlier}
		}
	}
	spec := func(fields map[string]any) edit { return func(s *snapshot.State) { s.Application = withSpec(fields) } }
	tooMany := func(s *snapshot.State) { s.Deployment.Spec.Replicas = new(int32(50)) }
	oldPods := func(s *snapshot.State) { s.ReplicaSets[0].Status.Replicas = 1 }
	oldReplicaSet := func(s *snapshot.State) { s.ReplicaSets[1].CreationTimestamp.Time = written.Add(-time.Minute) }
	noNewReplicaSet := func(s *snapshot.State) { s.ReplicaSets = s.ReplicaSets[:1] }
	recreate := func(s *snapshot.State) { s.Deployment.Spec.Strategy.Type = appsv1.RecreateDeploymentStrategyType }
	noPods := func(s *snapshot.State) { s.Pods = nil }
	rejectedReplicaSet := func(s *snapshot.State) {
		fixture.WithCondition(appsv1.DeploymentProgressing, corev1.ConditionFalse, "ReplicaSetCreateError")(s.Deployment)
	}
	rejectedPods := func(s *snapshot.State) {
		fixture.WithCondition(appsv1.DeploymentReplicaFailure, corev1.ConditionTrue, "FailedCreate")(s.Deployment)
	}
	yielded := func(s *snapshot.State) {
		s.App.Spec.ConflictPolicy = v1alpha1.ConflictYield
		s.App.Status.Conflicts = []v1alpha1.FieldConflict{{Kind: "Deployment", Field: `.spec.template.spec.containers[name="app"].image`, Manager: "other"}}
	}
	env := func(names ...string) (list []any) {
		for _, name := range names {
			list = append(list, map[string]any{"name": name})
		}
		return list
	}

	for name, c := range map[string]struct {
		// edits apply to both reads, and later only to the one at the timeout.
		edits, later []edit
		manifest     map[string]any
		checksOnce   bool
		refusal      string
	}{
		"an image that cannot be pulled":     {edits: []edit{unavailable}},
		"the progress deadline":              {edits: []edit{unavailable, inStatus(deadlineExpired(time.Second))}},
		"rejected pods":                      {edits: []edit{unavailable, inStatus(notReady(v1alpha1.ReasonReplicaFailure))}},
		"failing pods and a rejected route":  {edits: []edit{unavailable, unreachable(v1alpha1.ReasonRouteRejected)}},
		"crashes after a brief rollout":      {edits: []edit{crashing, justRolledOut}},
		"a probe that fails after a rollout": {edits: []edit{tooMany, recorded("readiness", 0), justRolledOut}},
		"a second attempt after a rollback":  {edits: []edit{crashing, renumbered("4", "2"), inHistory(2, 1, "a:2", -time.Hour), inHistory(3, 1, "a:1", -time.Hour)}},
		"a broken image scaled up from zero": {edits: []edit{unavailable, completed(-time.Hour)}},
		"an autoscaler during the wait":      {edits: []edit{unavailable}, later: []edit{spec(map[string]any{"image": "a:2", "replicas": 3})}},
		"a spec with more than the file": {
			edits:    []edit{unavailable, spec(map[string]any{"image": "a:2", "port": int64(80), "paused": false, "env": env("B", "A")})},
			manifest: map[string]any{"image": "a:2", "port": 80.0, "replicas": 2, "args": nil, "env": env("A")},
		},
		"failing pods, checked once": {edits: []edit{unavailable}, checksOnce: true},

		"a conflict": {edits: []edit{unavailable, inStatus(stalled(v1alpha1.ReasonFieldConflict))}, refusal: "not the cause"},
		"a conflict on the Deployment": {
			edits: []edit{unavailable, inStatus(stalled(v1alpha1.ReasonFieldConflict)), func(s *snapshot.State) {
				s.App.Status.Conflicts = []v1alpha1.FieldConflict{{Kind: "Deployment", Field: ".spec.replicas"}}
				meta.RemoveStatusCondition(&s.App.Status.Conditions, v1alpha1.ConditionSynced)
			}},
			refusal: "a conflict blocks its Deployment",
		},
		"an invalid spec":   {edits: []edit{unavailable, inStatus(notReady(v1alpha1.ReasonInvalid))}, refusal: "not the cause"},
		"a forbidden write": {edits: []edit{unavailable, inStatus(notReady(v1alpha1.ReasonForbidden))}, refusal: "not the cause"},
		"a missing kind":    {edits: []edit{kindMissing}, refusal: "not the cause"},
		"a rejected route":  {edits: []edit{unreachable(v1alpha1.ReasonRouteRejected)}, refusal: "not the cause"},
		"a pending route":   {edits: []edit{unreachable(v1alpha1.ReasonRoutePending)}, refusal: "not the cause"},
		"a load balancer":   {edits: []edit{unreachable(v1alpha1.ReasonLoadBalancerPending)}, refusal: "not the cause"},
		"a yielded image":   {edits: []edit{unavailable, yielded}, refusal: "not the cause"},
		"no operator":       {edits: []edit{unavailable, func(s *snapshot.State) { s.App.Generation++ }}, refusal: "not the cause"},
		"a late status":     {edits: []edit{inStatus(notReady(v1alpha1.ReasonProgressing))}, refusal: "not the cause"},
		"a paused spec":     {edits: []edit{unavailable, func(s *snapshot.State) { s.App.Spec.Paused = true }}, refusal: "paused"},
		"a deletion":        {edits: []edit{unavailable}, later: []edit{func(s *snapshot.State) { s.App.UID = "2" }}, refusal: "deleted"},
		"a newer image":     {edits: []edit{unavailable}, later: []edit{func(s *snapshot.State) { s.App.Spec.Image = "a:3" }}, refusal: "no longer that of"},
		"a newer variable": {
			edits: []edit{unavailable}, later: []edit{spec(map[string]any{"image": "a:2", "env": env("A")})}, refusal: "no longer that of",
		},
		"a newer variable before the wait": {
			edits:    []edit{unavailable, spec(map[string]any{"image": "a:2", "env": env("B")})},
			manifest: map[string]any{"image": "a:2", "env": env("A")}, refusal: "no longer that of",
		},
		"a first release":          {edits: []edit{unavailable, noHistory, func(s *snapshot.State) { s.ReplicaSets = s.ReplicaSets[1:] }}, refusal: "no earlier revision"},
		"no access to ReplicaSets": {edits: []edit{unavailable, func(s *snapshot.State) { s.ReplicaSetsErr = errors.New("forbidden") }}, refusal: "forbidden"},
		"old pods that stay":       {edits: []edit{func(s *snapshot.State) { s.Deployment.Status.Replicas = 2 }}, refusal: "are available"},
		"starting pods, checked once": {
			edits: []edit{unavailable, func(s *snapshot.State) { s.Pods[0].Status = corev1.PodStatus{} }}, checksOnce: true, refusal: "--timeout=0",
		},
		"a higher count in a new generation":    {edits: []edit{tooMany, inHistory(2, 1, "a:2", 0)}, refusal: "under generation 1"},
		"a higher count right after a rollout":  {edits: []edit{tooMany, justRolledOut}, refusal: "only additional pods"},
		"crashes long after the rollout":        {edits: []edit{crashing, inHistory(2, 2, "a:2", -timeout-time.Second)}, refusal: "already rolled out at"},
		"a return to the last working template": {edits: []edit{unavailable, renumbered("4", "2"), inHistory(2, 1, "a:2", 0)}, refusal: "under generation 1"},
		"a restart by another manager":          {edits: []edit{unavailable, renumbered("3", ""), justRolledOut}, refusal: "another manager"},

		"an image that cannot be pulled after a rollout": {edits: []edit{unavailable, justRolledOut}},
		"no access to the Deployment": {
			edits: []edit{unavailable, func(s *snapshot.State) { s.Deployment = nil }}, refusal: "cannot be read",
		},
		"no ReplicaSet for the release":   {edits: []edit{unavailable, noNewReplicaSet}, refusal: "no ReplicaSet"},
		"an old pod that blocks Recreate": {edits: []edit{unavailable, noNewReplicaSet, recreate}, refusal: "has not ended"},

		"a rejected ReplicaSet under Recreate": {edits: []edit{unavailable, noNewReplicaSet, rejectedReplicaSet, recreate, noPods}},
		"a rejected ReplicaSet beside serving pods": {
			edits: []edit{unavailable, noNewReplicaSet, rejectedReplicaSet}, refusal: "no ReplicaSet",
		},
		"a rejected ReplicaSet of a first release": {
			edits: []edit{unavailable, noNewReplicaSet, rejectedReplicaSet, recreate, noPods, noHistory}, refusal: "no ReplicaSet",
		},
		"a rejected ReplicaSet of a restart": {
			edits: []edit{unavailable, noNewReplicaSet, rejectedReplicaSet, recreate, noPods, justRolledOut}, refusal: "no ReplicaSet",
		},
		"rejected pods of the old ReplicaSet under Recreate": {
			edits: []edit{unavailable, noNewReplicaSet, rejectedPods, recreate, noPods}, refusal: "no ReplicaSet",
		},

		"no history, and old pods that still run":   {edits: []edit{noHistory, unavailable, oldPods, oldReplicaSet}},
		"no history, and a new ReplicaSet":          {edits: []edit{noHistory, unavailable}},
		"no history, and crashes after a rollout":   {edits: []edit{noHistory, crashing, completed(-time.Second)}},
		"no history, and a higher count":            {edits: []edit{noHistory, tooMany, completed(-time.Second)}, refusal: "only additional pods"},
		"no history, and a rollout before the spec": {edits: []edit{noHistory, crashing, completed(-time.Minute)}, refusal: "already rolled out at"},
		"no history, and an old ReplicaSet":         {edits: []edit{noHistory, unavailable, oldReplicaSet}, refusal: "may have rolled out"},
		"an old rollout that the history lacks":     {edits: []edit{tooMany, completed(-time.Hour)}, refusal: "already rolled out at"},
	} {
		t.Run(name, func(t *testing.T) {
			tracker := &Tracker{PodsFirst: true, AllowYielded: true, Start: start, Timeout: timeout}
			if c.checksOnce {
				tracker.Timeout = 0
			}
			if c.manifest != nil {
				tracker.Manifest = withSpec(c.manifest)
			}
			tracker.Pin(released(c.edits...))
			s := released(append(c.edits, c.later...)...)
			v, _ := tracker.Judge(s, tracker.Deadline())
			if v.Outcome == Succeeded {
				t.Fatalf("got %+v, want no success", v)
			}
			expectRefusal(t, tracker.CheckRollback(s, v.TimedOut(tracker.Timeout), tracker.Deadline()), c.refusal)
		})
	}
}

func TestRollbackReturnsOnlyToTheLastWorkingRevision(t *testing.T) {
	between := func(available int32) edit {
		return func(s *snapshot.State) {
			s.ReplicaSets[1].Annotations["deployment.kubernetes.io/revision"] = "3"
			s.ReplicaSets = append(s.ReplicaSets, replicaSet(2, "a:between", written))
			s.ReplicaSets[2].Status.AvailableReplicas = available
		}
	}
	for name, c := range map[string]struct {
		edits   []edit
		refusal string
	}{
		"the previous revision":           {edits: []edit{inHistory(2, 2, "a:2", 0)}},
		"past a failed revision":          {edits: []edit{between(0)}},
		"past a revision in the history":  {edits: []edit{between(0), inHistory(2, 1, "a:2", 0)}, refusal: "skip revision 2"},
		"past a revision that still runs": {edits: []edit{between(1), noHistory}, refusal: "skip revision 2"},
		"no history":                      {edits: []edit{noHistory}},
		"no history, and failing pods":    {edits: []edit{noHistory, func(s *snapshot.State) { s.ReplicaSets[0].Status.Replicas = 1 }}, refusal: "known to have worked"},
	} {
		t.Run(name, func(t *testing.T) {
			s := released(c.edits...)
			expectRefusal(t, CheckTarget(s, &s.ReplicaSets[0]), c.refusal)
		})
	}
}
