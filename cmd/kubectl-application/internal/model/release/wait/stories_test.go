package wait

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/releasestories"
)

func TestJobPassesGoodReleasesAndRollsTheOthersBack(t *testing.T) {
	releasestories.Run(t, func(t *testing.T, story *releasestories.Story) {
		t.Helper()
		tracker := &Tracker{PodsFirst: true, FailFast: true, StableFor: time.Minute, IsStableForDefault: true, Start: start, Timeout: time.Hour}
		var v Verdict
		for second, snapshot := range story.Snapshots(start, released().ReplicaSets[1].UID) {
			s := released()
			s.Pods = snapshot.Pods
			s.Deployment.Spec.Replicas = &snapshot.Status.Replicas
			s.Deployment.Status = snapshot.Status
			s.ReplicaSets[1].Status = appsv1.ReplicaSetStatus{Replicas: snapshot.Status.Replicas, AvailableReplicas: snapshot.Status.AvailableReplicas}
			if snapshot.Status.UnavailableReplicas > 0 {
				inStatus(notReady(v1alpha1.ReasonProgressing))(s)
			}

			v, _ = tracker.Judge(s, snapshot.Now)
			if v.Outcome == Pending {
				continue
			}
			if hasPassed := v.Outcome == Succeeded; hasPassed != story.Passes {
				t.Fatalf("after %d seconds, got %+v", second, v)
			}
			if v.Outcome == Failed {
				expectRefusal(t, tracker.CheckRollback(s, v, snapshot.Now), "")
			}
			return
		}
		t.Errorf("the job is still waiting: %s", v.Message)
	})
}
