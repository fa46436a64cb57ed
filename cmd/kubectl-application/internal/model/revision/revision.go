// Package revision reads the rollout history of a Deployment from its ReplicaSets.
package revision

import (
	"strconv"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
)

const annotation = "deployment.kubernetes.io/revision"

// Number returns the revision of a ReplicaSet, or 0 if it has none.
func Number(replicaSet *appsv1.ReplicaSet) int64 {
	number, _ := strconv.ParseInt(replicaSet.Annotations[annotation], 10, 64)
	return number
}

// Template returns a copy of a ReplicaSet's pod template as the Deployment had it.
func Template(replicaSet *appsv1.ReplicaSet) *corev1.PodTemplateSpec {
	template := replicaSet.Spec.Template.DeepCopy()
	delete(template.Labels, appsv1.DefaultDeploymentUniqueLabelKey)
	return template
}

// Current returns the ReplicaSet with the Deployment's pod template, or nil. The revision annotations cannot identify
// it, because the Deployment controller updates them later than the template, and not at all while the Deployment is
// paused.
func Current(deployment *appsv1.Deployment, replicaSets []appsv1.ReplicaSet) *appsv1.ReplicaSet {
	template := deployment.Spec.Template.DeepCopy()
	delete(template.Labels, appsv1.DefaultDeploymentUniqueLabelKey)
	for i := range replicaSets {
		if equality.Semantic.DeepEqual(Template(&replicaSets[i]), template) {
			return &replicaSets[i]
		}
	}
	return nil
}
