package application

import (
	"bytes"
	"testing"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/validation/field"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestMutatedChildIsCheckedAgainAtOnceAfterAnUpdateAndThenHourly(t *testing.T) {
	user := userAtRest(t)
	user.spec().Image = "web:2"
	user.s.mutate = func(applied []byte) []byte {
		user.wait(time.Millisecond)
		return bytes.ReplaceAll(applied, []byte(`"web:2"`), []byte(`"mirror/web:2"`))
	}
	if next := user.reconcile(); next == 0 || next > time.Second {
		t.Errorf("after the update: next check in %s", next)
	}

	storeDeployment(t, user.s, func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = "mirror/web:2" })
	hourly := user.reconcile()
	user.expectWrites("try Deployment")
	if hourly < 45*time.Minute || hourly > time.Hour {
		t.Errorf("after the first check: next check in %s", hourly)
	}

	user.wait(time.Minute)
	if next := user.reconcile(); next != hourly-time.Minute {
		t.Errorf("an event has moved the check from %s to %s", hourly-time.Minute, next)
	}
	user.expectWrites()
}

// rejectForForeignField makes a request for the Service fail because of another manager's field, which no plan can predict.
func rejectForForeignField(s *server, request string) {
	live := s.cached["Service"].(*corev1.Service)
	live.Spec.HealthCheckNodePort = 30000
	live.ManagedFields = append(live.ManagedFields, fixture.OwnedFields("other", byApply, `{"f:spec":{"f:healthCheckNodePort":{}}}`))
	s.fails[request] = apierrors.NewInvalid(schema.GroupKind{Kind: "Service"}, "web", field.ErrorList{
		field.Invalid(field.NewPath("spec", "healthCheckNodePort"), 30000, "may only be used with another type")})
}

func TestConflictFromARejectionStaysUntilTheBudgetAllowsAnotherRequest(t *testing.T) {
	user := userAtRest(t)
	user.r.WriteBudget.Burst = 1
	user.spec().Expose = v1alpha1.ExposeNodePort
	rejectForForeignField(user.s, "apply Service")
	user.reconcile()

	user.s.cached["Service"].SetAnnotations(map[string]string{"edited": "yes"})
	if next := user.reconcile(); next != fixture.WriteInterval {
		t.Errorf("next request in %s", next)
	}
	user.expectSynced(metav1.ConditionFalse, v1alpha1.ReasonFieldConflict)
}
