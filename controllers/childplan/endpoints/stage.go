package endpoints

import appsv1 "k8s.io/api/apps/v1"

// SameStage reports whether two versions of a Deployment with the same spec are at the same stage of their rollout, as far
// as a Service is concerned. If so, Serving, OldPods and Bridge return the same results for both.
func SameStage(a, b *appsv1.Deployment) bool {
	return hasNewPod(a) == hasNewPod(b) && hasOldPods(a) == hasOldPods(b)
}
