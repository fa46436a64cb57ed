package message

import (
	"fmt"

	"mycompany.io/application-operator/controllers/internal/status/verdict"
)

func availableMessage(r verdict.Rollout) string {
	if r.Deployment == nil {
		return rolloutMessage(r)
	}
	if reported := r.ReportedAvailability(); reported != nil {
		return reported.Message
	}
	return fmt.Sprintf("Deployment %s has not reported yet", r.Deployment.Name)
}
