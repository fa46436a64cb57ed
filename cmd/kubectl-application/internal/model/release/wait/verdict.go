package wait

import (
	"fmt"
	"time"
)

// Outcome says whether a release is pending, has succeeded or has failed.
type Outcome int

// The outcomes of a release.
const (
	Pending Outcome = iota
	Succeeded
	Failed
)

// Verdict is the state of a release. Its Message must be escaped before it is printed.
type Verdict struct {
	Outcome Outcome
	Message string
	// Brief, if set, replaces Message in a terminal. For a routine step of a rollout, it has only the counts of pods. For a success,
	// it lacks those, which are in Counts.
	Brief, Counts string
	// Timeout says that the wait has timed out. Message then describes its last step.
	Timeout string
	// Next holds the kubectl arguments of the command to suggest after a failure. If it is empty, the status command is
	// suggested.
	Next []string
	// Why is the purpose of Next. It is set only if the command alone does not show the whole step.
	Why string
	// AdvisesRestart is set if a restart of the Deployment ends the failure once a cause outside the spec is corrected.
	AdvisesRestart bool
	// Due, if set, is when a pending verdict changes even if the cluster does not.
	Due time.Time
	// HasNoPods is set if the release has ended at zero replicas.
	HasNoPods bool
	// Warning, if set, is printed if the wait ends with this verdict.
	Warning string

	// isPaused is set if the verdict is due to a pause of the Deployment.
	isPaused bool
	// isCausedByPods is set if the spec has reached the Deployment, and the verdict is due to its pods.
	isCausedByPods bool
	// hasStoppedServing is set if most pods have stopped serving, even if they are ready at the moment.
	hasStoppedServing bool
	// hasEvictions is set if the timeout has passed, and evictions have kept the pods from staying up.
	hasEvictions bool
}

func fail(message string, next ...string) Verdict {
	return Verdict{Outcome: Failed, Message: message, Next: next}
}

// TimedOut turns a pending verdict into a failure.
func (v Verdict) TimedOut(timeout time.Duration) Verdict {
	v.Outcome = Failed
	v.Timeout = fmt.Sprintf("timed out after %s", timeout)
	return v
}

// add appends a text to both forms of the message.
func (v *Verdict) add(text string) {
	v.Message += text
	if v.Brief != "" {
		v.Brief += text
	}
}
