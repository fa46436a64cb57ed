package status

import (
	"k8s.io/apimachinery/pkg/api/meta"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/applyconfigs/printable"
)

// AddPodFailure names the cause of unavailable pods in the messages of a status, unless the cause is empty. It changes no condition's status
// or reason, because pods may recover without any action.
func AddPodFailure(status *v1alpha1.ApplicationStatus, cause string) {
	ready := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionReady)
	if cause == "" || ready.Status == trueStatus {
		return
	}
	message := sentences(podhealth.PhrasePodsUnavailable+cause, ready.Message)
	if !meta.IsStatusConditionTrue(status.Conditions, v1alpha1.ConditionSynced) { // a blocked update comes first, since it may be the fix
		message = withCommandLast(sentences(ready.Message, podhealth.PhrasePodsUnavailable+cause))
	}
	message = printable.Line(message, maxMessage)
	if stalled := meta.FindStatusCondition(status.Conditions, v1alpha1.ConditionStalled); stalled != nil &&
		stalled.Reason == v1alpha1.ReasonProgressDeadlineExceeded {
		stalled.Message = message
	}
	ready.Message = message
	status.Message = asRollingOut(message)
}
