package status

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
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
	severity state.Severity
	message  string
}

// mainProblem returns the most severe problem. Among equally severe ones, a problem precedes those that it can cause,
// and normal progress comes last.
func (r *Report) mainProblem(s *state.State, sync problem) problem {
	if !s.App.DeletionTimestamp.IsZero() {
		return sync
	}
	main := problem{severity: state.Healthy}
	for _, p := range []problem{sync, unreadable(s), r.podProblem(s), r.stalledRollout(s), r.serviceProblem(s), r.firstWarning(), r.progress()} {
		if p.severity > main.severity {
			main = p
		}
	}
	return main
}

// syncProblem explains why an Application is paused or not in sync. Every release passes through a moment in which the
// operator has yet to act, so that alone is not a failure.
func (r *Report) syncProblem(s *state.State) problem {
	synced := state.CurrentCondition(s.App, v1alpha1.ConditionSynced)
	reportsProblem := synced != nil && synced.Status != metav1.ConditionTrue
	isOnlyPaused := synced != nil && r.InSync && synced.Reason == v1alpha1.ReasonPaused
	switch {
	case !s.App.DeletionTimestamp.IsZero():
		return problem{state.Terminating, state.Notice, cmp.Or(r.Message, "The Application is being deleted")}
	case reportsProblem || isOnlyPaused:
		return problem{synced.Reason, state.SeverityOf(synced.Reason), synced.Message}
	case r.InSync:
		return problem{}
	case s.Invalid != nil:
		return problem{v1alpha1.ReasonInvalid, state.Failing, s.Invalid.Error()}
	case len(r.Conflicts) > 0 && ConflictsBlockSync(s.App) && synced != nil && synced.Reason == v1alpha1.ReasonFieldsYielded:
		return problem{synced.Reason, state.Failing, synced.Message}
	case len(r.Conflicts) > 0 && ConflictsBlockSync(s.App):
		return problem{v1alpha1.ReasonFieldConflict, state.Failing, "Other managers own fields with values that differ from the spec"}
	case synced == nil:
		return problem{causeAwaitingOperator, state.Notice, "The operator has not reported on the current spec yet"}
	}
	for _, child := range s.Children {
		if r.isBehind(child, s.Deployment, nil) {
			return behind(child)
		}
	}
	return problem{}
}

// behind explains why a child does not match the spec, although the operator's last report says that it does.
func behind(child *children.Child) problem {
	switch {
	case child.Live == nil:
		return problem{
			strings.TrimPrefix(child.Object.GroupVersionKind().Kind, "HTTP") + "Missing", state.Failing,
			child.Reference() + " does not exist, and the operator has not created it again yet",
		}
	case child.SkipReason() != "":
		return problem{v1alpha1.ReasonResourceExists, state.Failing, child.Reference() + " " + child.SkipReason()}
	}
	return problem{causeAwaitingOperator, state.Notice, child.Reference() + " differs from the spec, and the operator has not updated it yet"}
}

func unreadable(s *state.State) problem {
	if err := s.Err(); err != nil {
		return problem{causeUnreadable, state.Notice, err.Error()}
	}
	return problem{}
}

// Describe returns a pod problem as one line of text.
func Describe(p PodProblem) string {
	return fmt.Sprintf("%s %s: %s", words.Count(p.Count, "pod"), p.Reason, p.Message)
}

// podProblem explains why pods fail. If the pods were not read, as for a list, it relies on the operator's diagnosis.
func (r *Report) podProblem(s *state.State) problem {
	if len(r.Pods) > 0 {
		first := r.Pods[0]
		cause := first.Reason
		if cause == notReady {
			cause = podCause(first.Cause)
		}
		if s.PodEvents[first.Pod] != "" {
			return problem{cause, state.Failing, Describe(first)}
		}
		return problem{cause, r.ratePodCause(cause), Describe(first)}
	}
	ready := state.CurrentCondition(s.App, v1alpha1.ConditionReady)
	if ready == nil || ready.Status == metav1.ConditionTrue || r.allUp(s) {
		return problem{}
	}
	_, summary, isDiagnosed := strings.Cut(ready.Message, podhealth.PhrasePodsUnavailable)
	if !isDiagnosed {
		return problem{}
	}
	cause := podCause(summary)
	return problem{cause, r.ratePodCause(cause), ready.Message}
}

// ratePodCause rates a cause of unavailable pods. One that a slow start also has is only as severe as the rollout's state.
func (r *Report) ratePodCause(cause string) state.Severity {
	starting := []string{
		"ContainerCreating", "PodInitializing", "ReadinessGatesNotReady", "SchedulingGated", "RecentRestarts", causeProbeFailing, causePodsUnavailable,
	}
	if slices.Contains(starting, cause) {
		return max(state.Notice, r.RolloutSeverity)
	}
	return state.Failing
}

// podCause reduces a summary of package podhealth to one word.
func podCause(summary string) string {
	switch reason, isProbe := podhealth.ParseSummary(summary); {
	case reason != "":
		return reason
	case isProbe:
		return causeProbeFailing
	}
	return causePodsUnavailable
}

func (r *Report) stalledRollout(s *state.State) problem {
	switch ready := state.CurrentCondition(s.App, v1alpha1.ConditionReady); {
	case ready != nil && ready.Reason == v1alpha1.ReasonReplicaFailure && !r.allUp(s):
		return problem{ready.Reason, state.Failing, ready.Message}
	case r.Rollout == state.Stuck:
		return problem{podhealth.RolloutOf(s.Deployment).Reason, state.Failing, cmp.Or(r.Waiting, "The rollout has stopped making progress")}
	case r.Rollout == state.Paused:
		return problem{causeRolloutPaused, state.Notice, cmp.Or(r.Waiting, "The Deployment is paused")}
	}
	return problem{}
}

func (r *Report) serviceProblem(s *state.State) problem {
	switch {
	case r.Reachable != nil && r.Reachable.Status != metav1.ConditionTrue:
		return problem{r.Reachable.Reason, state.SeverityOf(r.Reachable.Reason), r.Reachable.Message}
	case r.hasNoEndpoints(s) && r.allUp(s):
		return problem{causeNoEndpoints, state.Failing, "Pods are ready, but the Service has no ready endpoint"}
	}
	return problem{}
}

func (r *Report) firstWarning() problem {
	if len(r.Warnings) == 0 {
		return problem{}
	}
	return problem{cmp.Or(r.Warnings[0].Reason, causeWarning), state.Notice, r.Warnings[0].Message}
}

// progress describes pods that are not all available, without a known failure.
func (r *Report) progress() problem {
	switch {
	case r.Rollout == state.RollingOut:
		return problem{causeRollingOut, state.Notice, cmp.Or(r.Waiting, "The Deployment is rolling out")}
	case r.Rollout == state.Terminating:
		return problem{state.Terminating, state.Notice, "The Deployment is being deleted"}
	case r.Rollout == state.NotAvailable, r.Waiting != "":
		return problem{causePodsUnavailable, max(state.Notice, r.RolloutSeverity), cmp.Or(r.Waiting, "Too few pods are available")}
	}
	return problem{}
}
