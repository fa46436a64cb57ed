package status

import (
	"cmp"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/reported"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/controllers/podhealth"
)

// rolloutState describes the Deployment. Its name is that of health.OfDeployment, or empty without a Deployment.
type rolloutState struct {
	name     string
	severity health.Severity
	// isAllUp is set if the Deployment has all its pods. That overrides the condition Ready, which is stale if the operator is down.
	isAllUp bool
	// unready is the problem that Ready still reports. waiting is its message, if the Application is in sync.
	unready problem
	waiting string
}

func rolloutOf(s *snapshot.State, isInSync bool) (r rolloutState) {
	if s.Deployment != nil {
		r.name, r.severity = health.OfDeployment(s.Deployment), health.SeverityOfDeployment(s.Deployment)
		r.isAllUp = r.name == health.Available && s.Deployment.Status.UnavailableReplicas == 0
	}
	if !r.isAllUp {
		r.unready = problemIn(reported.CurrentCondition(s.App, v1alpha1.ConditionReady))
	}
	if isInSync {
		r.waiting = reported.WithLiveProgress(r.unready.message, s.Deployment)
	}
	return r
}

// rolloutProblem explains a rollout that has stopped, or else pods that are not all available without a known failure.
func rolloutProblem(s *snapshot.State, r rolloutState) (source, problem) {
	switch {
	case r.unready.cause == v1alpha1.ReasonReplicaFailure:
		return ofRollout, problem{r.unready.cause, health.Failing, r.unready.message}
	case r.name == health.Stuck:
		return ofRollout, problem{podhealth.RolloutOf(s.Deployment).Reason, health.Failing, cmp.Or(r.waiting, "The rollout has stopped making progress")}
	case r.name == health.Paused:
		return ofRollout, problem{causeRolloutPaused, health.Notice, cmp.Or(r.waiting, "The Deployment is paused")}
	case r.name == health.RollingOut:
		return ofProgress, problem{causeRollingOut, health.Notice, cmp.Or(r.waiting, "The Deployment is rolling out")}
	case r.name == health.Terminating:
		return ofProgress, problem{health.Terminating, health.Notice, "The Deployment is being deleted"}
	case r.name == health.NotAvailable, r.waiting != "":
		return ofProgress, problem{causePodsUnavailable, max(health.Notice, r.severity), cmp.Or(r.waiting, "Too few pods are available")}
	}
	return ofProgress, problem{}
}
