package rollback

import (
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/test/support/releasestories"
)

// Revision 1 was healthy, and revision 2 is that of the story. The next release has left it some of its pods.
func TestRollbackReturnsOnlyToReleasesThatPassed(t *testing.T) {
	releasestories.Run(t, func(t *testing.T, story *releasestories.Story) {
		t.Helper()
		end := story.Snapshots(time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC), "story")[story.Seconds]
		app := &v1alpha1.Application{}
		app.Status.History = []v1alpha1.Revision{{Number: 1}}
		if end.HasRolledOut {
			app.Status.History = append(app.Status.History, v1alpha1.Revision{Number: 2, Crashed: story.IsMarked})
		}

		for left := range len(end.Pods) + 1 {
			rs := revisionOf(t, 2, "image: b", "")
			rs.UID = "story"
			for _, pod := range end.Pods[:left] {
				rs.Status.Replicas++
				if pod.Status.ContainerStatuses[0].Ready {
					rs.Status.AvailableReplicas++
				}
			}
			s := &snapshot.State{
				App:         app,
				Deployment:  &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Replicas: &end.Status.Replicas}},
				ReplicaSets: []appsv1.ReplicaSet{*revisionOf(t, 1, "image: a", ""), *rs},
				Pods:        end.Pods[:left],
				PodsReadAt:  end.Now,
			}
			want := int64(1)
			if story.IsTarget(left > 0) {
				want = 2
			}
			if got := revision.Rank(s)[0].Number; got != want {
				t.Errorf("with %d pods left, the target is revision %d, want %d", left, got, want)
			}
		}
	})
}
