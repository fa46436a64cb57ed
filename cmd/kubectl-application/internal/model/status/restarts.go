package status

import (
	"cmp"
	"fmt"
	"slices"

	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// restartWarnings returns at most one warning about containers that are ready, but have restarted recently. Between its
// exits, a crashing container without a readiness probe looks healthy in every condition.
func restartWarnings(target shell.Target, s *state.State) []Warning {
	var restarted []state.PodCause
	for i := range s.Pods {
		for _, f := range podhealth.Inspect(&s.Pods[i], s.PodsReadAt) {
			if f.Exit != nil && f.Container.Ready {
				restarted = append(restarted, state.PodCause{Finding: f, Pod: &s.Pods[i]})
			}
		}
	}
	if len(restarted) == 0 {
		return nil
	}
	c := slices.MaxFunc(restarted, func(a, b state.PodCause) int {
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
	hasEvent := func(other state.PodCause) bool {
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
