package status

import (
	"cmp"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/controllers/podhealth"
)

// notReady is the reason of a problem for which Kubernetes has none, such as a failing probe.
const notReady = "NotReady"

// PodProblem is one reason why pods do not run, with the number of affected pods and the name of the first.
type PodProblem struct {
	Reason  string `json:"reason"`
	Message string `json:"message,omitempty"`
	Count   int    `json:"count"`
	Pod     string `json:"pod"`
	// Container names the container that has terminated, if any.
	Container string `json:"container,omitempty"`
	// Cause is the explanation that the operator puts into the Application's status for such pods.
	Cause string `json:"cause,omitempty"`

	// Advice is the operator's advice, if Message lacks it.
	Advice string `json:"-"`

	// logs holds the kubectl arguments that print the log with the details. It is nil if no log has them.
	logs []string
	// node is the name of the first pod's node, if any.
	node string
}

func causesOfAllPods(s *snapshot.State) []health.PodCause {
	pods := make([]*corev1.Pod, len(s.Pods))
	for i := range s.Pods {
		pods[i] = &s.Pods[i]
	}
	return s.PodCauses(pods, s.PodsReadAt)
}

// podProblems groups the pods that do not run by reason and cause, the most specific first.
func podProblems(s *snapshot.State) []PodProblem {
	var all []PodProblem
	for _, c := range causesOfAllPods(s) {
		if c.Container != nil && c.Container.Ready {
			continue // restartWarnings reports it
		}
		reason := cmp.Or(c.Reason, notReady)
		at := slices.IndexFunc(all, func(p PodProblem) bool { return p.Reason == reason && p.Cause == c.Summary })
		if at < 0 {
			at = len(all)
			all = append(all, PodProblem{
				Reason: reason, Pod: c.Pod.Name, Cause: c.Summary, logs: logsOf(c), node: c.Pod.Spec.NodeName,
			})
			all[at].Message, all[at].Advice = podMessage(c, s.PodPulls[c.Pod.Name])
			if c.Container != nil && cmp.Or(c.Container.State.Terminated, c.Container.LastTerminationState.Terminated) != nil {
				all[at].Container = c.Container.Name
			}
		}
		if event := s.PodEvents[c.Pod.Name]; event != "" {
			all[at].Message, all[at].Advice = podMessage(c, event)
		}
		all[at].Count++
	}
	return all
}

// podMessage returns the text that follows the reason of a pod. If the summary only restates the reason, and Kubernetes has the
// details, the text lacks the summary, and its advice is returned separately.
func podMessage(c health.PodCause, event string) (message, advice string) {
	detail := cmp.Or(c.Message, event)
	switch {
	case c.Exit != nil && event != "":
		return c.Summary + ". " + event, ""
	case detail == "", c.Exit != nil: // the kubelet's message is only about the back-off
		return c.Summary, ""
	case c.Message == "" && c.RestatesReason(): // the advice would be to look for this Event
		return event, ""
	case c.Summary == "", c.RestatesReason():
		return detail, c.Advice()
	default:
		return c.Summary + ". " + detail, ""
	}
}

// logsOf returns the kubectl arguments that print the log of a container that has crashed. It returns nil for one that
// was stopped, because only the pod's status and Events tell whether a probe, a hook or the memory limit did that.
func logsOf(c health.PodCause) []string {
	const killed, terminated = 128 + 9, 128 + 15
	if c.Exit == nil || c.Reason == "PostStartHookError" || slices.Contains([]int32{0, killed, terminated}, c.Exit.ExitCode) {
		return nil
	}
	return c.Run().LogArguments()
}

// unready returns the name of the first active pod that is not ready, or "". Pending pods count, because a pod that
// cannot be scheduled or lacks a volume never starts running.
func unready(pods []corev1.Pod) string {
	for i := range pods {
		isReady := health.ReadyCondition(&pods[i]).Status == corev1.ConditionTrue
		if pods[i].DeletionTimestamp == nil && !podhealth.HasEnded(&pods[i]) && !isReady {
			return pods[i].Name
		}
	}
	return ""
}

// restartWarnings returns at most one warning about containers that are ready, but have restarted recently. Between its
// exits, a crashing container without a readiness probe looks healthy in every condition.
func restartWarnings(target shell.Target, s *snapshot.State) []Warning {
	var restarted []health.PodCause
	for i := range s.Pods {
		for _, f := range podhealth.Inspect(&s.Pods[i], s.PodsReadAt) {
			if f.Exit != nil && f.Container.Ready {
				restarted = append(restarted, health.PodCause{Finding: f, Pod: &s.Pods[i]})
			}
		}
	}
	if len(restarted) == 0 {
		return nil
	}
	c := slices.MaxFunc(restarted, func(a, b health.PodCause) int {
		return cmp.Or(podhealth.Compare(a.Finding, b.Finding), cmp.Compare(b.Pod.Name, a.Pod.Name))
	})
	w := Warning{
		Reason: "RecentRestarts",
		Message: fmt.Sprintf("Container %s of pod %s is ready, but has restarted recently (restart count %d, last exit code %d)",
			c.Container.Name, c.Pod.Name, c.Container.RestartCount, c.Exit.ExitCode),
		Remedy: Next{Why: "see why the container restarted", Command: target.Kubectl("describe", "pod/"+c.Pod.Name)},
	}
	if c.Summary != "" {
		w.Message += ": " + c.Summary
	}
	hasEvent := func(other health.PodCause) bool {
		return other.Summary == c.Summary && s.PodEvents[other.Pod.Name] != ""
	}
	if n := slices.IndexFunc(restarted, hasEvent); n >= 0 {
		w.Message += ". " + s.PodEvents[restarted[n].Pod.Name]
	}
	w.Message += "."
	if len(restarted) > 1 {
		w.Message += fmt.Sprintf(" In all, %d ready containers have restarted recently.", len(restarted))
	}
	if logs := logsOf(c); logs != nil {
		w.Remedy.Command = target.Kubectl(logs...)
	}
	return []Warning{w}
}

// Describe returns a pod problem as one line of text.
func Describe(p PodProblem) string {
	return fmt.Sprintf("%s %s: %s", words.Count(p.Count, "pod"), p.Reason, p.Message)
}
