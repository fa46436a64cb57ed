package wait

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/controllers/podhealth"
)

// startFailure is why no pod of a template ran at the last read. The cause is empty if they were ready or starting.
type startFailure struct {
	template *corev1.PodTemplateSpec
	cause    string
}

// failAtZero fails a release that was scaled to zero while its pods were failing. The pods are the active ones of the release.
func (t *Tracker) failAtZero(v Verdict, s *snapshot.State, o observation, pods []*corev1.Pod) Verdict {
	if !t.PodsFirst || !isApplied(s) {
		return v
	}
	template := &s.Deployment.Spec.Template
	if !equality.Semantic.DeepEqual(template, t.startFailure.template) {
		t.startFailure = startFailure{template: template}
	}
	if !isScaledToZero(o) {
		t.recordStartFailure(o, pods)
		return v
	}
	if v.Outcome != Succeeded || t.startFailure.cause == "" {
		return v
	}
	v = fail(fmt.Sprintf("Deployment %s is scaled to zero, and the release was last seen failing: %s", s.App.Name, t.startFailure.cause))
	v.HasNoPods = true
	return v
}

// recordStartFailure remembers why no pod runs. If all pods are gone or terminating, the previous cause stays.
func (t *Tracker) recordStartFailure(o observation, pods []*corev1.Pod) {
	hasUnreadPods := o.podsUnknown && o.deployment.Status.UpdatedReplicas > 0
	if len(pods) == 0 && !hasUnreadPods {
		if rejection := podhealth.RolloutOf(o.deployment).Rejection; rejection != nil {
			t.startFailure.cause = "its pods could not be created: " + rejection.Message
		}
		return
	}
	t.startFailure.cause = ""
	if slices.ContainsFunc(pods, func(pod *corev1.Pod) bool { return t.histories[pod.UID].isReady }) {
		return
	}
	for _, pod := range pods {
		t.startFailure.cause = cmp.Or(t.startFailure.cause, whyNotRunning(pod, o.now))
	}
}

// whyNotRunning describes a pod that cannot start or keeps exiting. It returns "" for a slow start or a single exit.
func whyNotRunning(pod *corev1.Pod, now time.Time) string {
	for _, f := range podhealth.Inspect(pod, now) {
		// A probe that has not passed has no reason, and cannot be told from a slow start.
		if f.Exit == nil && f.Failing && f.Reason != "" {
			return fmt.Sprintf("pod %s: %s", pod.Name, f.Reason)
		}
		if f.Exit == nil || f.Container == nil || f.Container.Ready {
			continue
		}
		exits := f.Container.RestartCount
		if isAboutToRestart(f.Container) {
			exits++
		}
		if exits > 1 && podhealth.IsFailing(pod, now) {
			return fmt.Sprintf("container %s of pod %s kept exiting", f.Container.Name, pod.Name)
		}
	}
	return ""
}
