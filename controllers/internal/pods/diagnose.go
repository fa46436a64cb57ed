// Package pods finds out why the pods of a Deployment are unavailable. It caches no pods, and lists them only for a Deployment that has
// stopped making progress.
package pods

import (
	"cmp"
	"time"

	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/applyconfigs/podhealth"
)

// worse returns the more specific finding. Equal ranks are ordered by summary, so that the result does not depend on the order of pods.
func worse(a, b podhealth.Finding) podhealth.Finding {
	if cmp.Or(cmp.Compare(a.Rank, b.Rank), cmp.Compare(b.Summary, a.Summary)) >= 0 {
		return a
	}
	return b
}

// diagnose returns the most specific cause among some pods, or the zero value.
func diagnose(pods []corev1.Pod, now time.Time) (found podhealth.Finding) {
	for i := range pods {
		for _, f := range podhealth.Inspect(&pods[i], now) {
			found = worse(found, f)
		}
	}
	return found
}
