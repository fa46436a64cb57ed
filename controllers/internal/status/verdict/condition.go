package verdict

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// Condition is the verdict on one condition. It has no timestamps, counters or resource versions, so it changes only with its cause.
type Condition struct {
	Status metav1.ConditionStatus
	Reason string
	// NeedsAction is set in Synced if progress requires an action of a user or another manager.
	NeedsAction bool
}

// IsTrue reports whether the status is True.
func (c Condition) IsTrue() bool { return c.Status == metav1.ConditionTrue }

// HasProblem reports whether the condition is not True, or needs an action nevertheless.
func (c Condition) HasProblem() bool { return !c.IsTrue() || c.NeedsAction }

func (c Condition) needingActionIf(isNeeded bool) Condition {
	c.NeedsAction = isNeeded
	return c
}

func of(status metav1.ConditionStatus, reason string) Condition {
	return Condition{Status: status, Reason: reason}
}

func isTrue(reason string) Condition    { return of(metav1.ConditionTrue, reason) }
func isFalse(reason string) Condition   { return of(metav1.ConditionFalse, reason) }
func isUnknown(reason string) Condition { return of(metav1.ConditionUnknown, reason) }

// isStuck is False with a reason that lasts until somebody acts.
func isStuck(reason string) Condition { return isFalse(reason).needingActionIf(true) }
