package status

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

// The values of Report.Cause that are not the reason of a condition, a pod or a warning.
const (
	causeAwaitingOperator = "AwaitingOperator"
	causeUnreadable       = "Unreadable"
	causeNoEndpoints      = "NoEndpoints"
	causeRolloutPaused    = "RolloutPaused"
	causeRollingOut       = "RollingOut"
	causePodsUnavailable  = "PodsUnavailable"
	causeProbeFailing     = "ProbeFailing"
	causeNodeNotReady     = "NodeNotReady"
	causeWarning          = "Warning"
)

// problem is one reason why an Application is not simply healthy. The zero value means none.
type problem struct {
	cause    string
	severity health.Severity
	message  string
}

// problemIn returns the problem that a condition reports. The condition may be nil.
func problemIn(c *metav1.Condition) problem {
	if c == nil || c.Status == metav1.ConditionTrue {
		return problem{}
	}
	return problem{c.Reason, health.SeverityOf(c.Reason), c.Message}
}

// hasNoEndpoints reports whether pods are ready, but the Service has no ready endpoint although its type has some.
func hasNoEndpoints(s *snapshot.State) bool {
	if s.Service != nil && s.Service.Spec.Type == corev1.ServiceTypeExternalName {
		return false
	}
	return s.Endpoints != nil && s.Endpoints.Ready == 0 && s.Deployment != nil && s.Deployment.Status.ReadyReplicas > 0
}

func firstWarning(warnings []Warning) problem {
	if len(warnings) == 0 {
		return problem{}
	}
	return problem{cmp.Or(warnings[0].Reason, causeWarning), health.Notice, warnings[0].Message}
}
