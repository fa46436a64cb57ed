package wait

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

// PodFailure is one reason why pods do not run.
type PodFailure struct {
	// Key is the same for all pods of a ReplicaSet that fail for this reason.
	Key string
	// Message is the failure as one line. Heading and Details are the same facts for a terminal.
	Message, Heading string
	Details          []string
}

// FailuresBeside returns the failures of the pods that a rollback to a ReplicaSet removes.
func FailuresBeside(s *snapshot.State, restored *appsv1.ReplicaSet) []PodFailure {
	var pods []*corev1.Pod
	for i := range s.Pods {
		if !metav1.IsControlledBy(&s.Pods[i], restored) {
			pods = append(pods, &s.Pods[i])
		}
	}
	return podFailures(s.PodCauses(pods, s.PodsReadAt))
}

// podFailures returns the failures of pods, with the first pod for each cause.
func podFailures(causes []health.PodCause) (failures []PodFailure) {
	for _, c := range causes {
		reason, detail := failureOf(c.Pod)
		key := c.Pod.GenerateName + cmp.Or(c.Summary, reason)
		if reason+c.Summary == "" || slices.ContainsFunc(failures, func(f PodFailure) bool { return f.Key == key }) {
			continue
		}
		message := c.Summary
		if reason != "" {
			message = strings.TrimRight(reason+": "+detail, ":. ")
			if c.Summary != "" {
				message += ". Cause: " + c.Summary
			}
		}
		failures = append(failures, PodFailure{
			Key:     key,
			Message: fmt.Sprintf("pod %s: %s", c.Pod.Name, message),
			Heading: fmt.Sprintf("Pod %s: %s", c.Pod.Name, cmp.Or(reason, c.Summary)),
			Details: detailsOf(c, reason, detail),
		})
	}
	return failures
}

// detailsOf returns the lines that follow the reason of a pod's failure: the words of Kubernetes, and those of the operator.
func detailsOf(c health.PodCause, reason, detail string) (details []string) {
	if reason == "" {
		return nil // the heading has the summary
	}
	explanation := c.Summary
	if detail != "" {
		details = append(details, detail)
		if c.RestatesReason() {
			explanation = c.Advice()
		}
	}
	if explanation != "" {
		details = append(details, explanation+".")
	}
	return details
}

// hasFailed reports whether a pod is in a state that is no part of a normal start.
func hasFailed(pod *corev1.Pod) bool { return health.OfPod(pod).Failing }

// failureOf returns the reason and the detail of a pod's failure. Both are empty if the pod is not failing.
func failureOf(pod *corev1.Pod) (reason, detail string) {
	f := health.OfPod(pod)
	switch {
	case !f.Failing:
		return "", ""
	case f.Container == nil:
		return f.Reason, f.Message
	case f.Container.State.Terminated != nil && f.Message == "":
		f.Message = fmt.Sprintf("exit code %d", f.Container.State.Terminated.ExitCode)
	}
	return f.Reason + " in container " + f.Container.Name, f.Message
}
