package application

import (
	"testing"
	"time"

	apimeta "k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// restoredAlone returns a user whose Application Velero has restored without children, the given time ago.
func restoredAlone(t *testing.T, age time.Duration) testUser {
	t.Helper()
	r, s, _ := newReconciler(t)
	app := fixture.App()
	app.Labels = map[string]string{"velero.io/restore-name": "nightly-1"}
	app.CreationTimestamp = metav1.NewTime(fixture.Start.Add(-age))
	s.store(app)
	return testUser{t, r, s}
}

func TestRestoredApplicationWaitsForItsChildrenWithoutRequests(t *testing.T) {
	for name, endWait := range map[string]func(*server){
		"until the deadline":         func(s *server) { s.clock.SetTime(fixture.Start.Add(4 * time.Minute)) },
		"until the label is removed": func(s *server) { s.cached["Application"].SetLabels(nil) },
	} {
		t.Run(name, func(t *testing.T) {
			user := restoredAlone(t, time.Minute)
			r, s := user.r, user.s
			user.reconcile()
			user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonProgressing)
			if stalled := apimeta.FindStatusCondition(s.status.Conditions, v1alpha1.ConditionStalled); stalled != nil {
				t.Errorf("the Application is stalled: %s", stalled.Message)
			}

			// A restart does not move the deadline.
			r.memories.forget(fixture.WebKey)
			s.requests = nil
			for _, kind := range []string{"Application", "Deployment", "Service"} {
				s.fails["stored "+kind] = fixture.DeniedByRBAC()
			}
			s.clock.SetTime(fixture.Start.Add(3 * time.Minute))
			if next, err := reconcileOnce(t, r); err != nil || next != time.Minute {
				t.Errorf("next reconcile in %s, want one minute; %v", next, err)
			}
			expectRequests(t, s)

			clear(s.fails)
			endWait(s)
			user.reconcile()
			user.expectSynced(metav1.ConditionTrue, v1alpha1.ReasonSynced, "apply Deployment", "apply Service")
		})
	}
}

func TestApplicationThatWasRestoredLongAgoGetsMissingChildrenAtOnce(t *testing.T) {
	user := restoredAlone(t, time.Hour)
	user.reconcile()
	user.expectSynced(metav1.ConditionTrue, v1alpha1.ReasonSynced, "apply Deployment", "apply Service")
}

func TestMissingDeploymentWaitsForTheAdoptionOfARestoredService(t *testing.T) {
	restored := userAtRest(t).s.cached["Service"]
	restored.SetOwnerReferences(nil)
	user := restoredAlone(t, time.Hour)
	user.s.store(restored)
	user.reconcile()
	user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonResourceExists)
}
