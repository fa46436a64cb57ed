package revision

import (
	"slices"
	"strconv"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/podhealth"
)

// Number returns the revision of a ReplicaSet, or 0 if it has none.
func Number(replicaSet *appsv1.ReplicaSet) int64 { return desired.RevisionOf(replicaSet) }

// FirstNumber returns the earliest revision that a ReplicaSet is known to have had.
func FirstNumber(replicaSet *appsv1.ReplicaSet) int64 {
	first, _, _ := strings.Cut(replicaSet.Annotations[desired.RevisionHistoryAnnotation], ",")
	if number, err := strconv.ParseInt(first, 10, 64); err == nil {
		return number
	}
	return Number(replicaSet)
}

// Has reports whether a ReplicaSet has, or has had, a revision number.
func Has(replicaSet *appsv1.ReplicaSet, number int64) bool {
	return Number(replicaSet) == number || slices.Contains(strings.Split(replicaSet.Annotations[desired.RevisionHistoryAnnotation], ","), strconv.FormatInt(number, 10))
}

// Find returns the ReplicaSet that has, or has had, a revision number. It returns nil if there is none.
func Find(replicaSets []appsv1.ReplicaSet, number int64) *appsv1.ReplicaSet {
	for i := range replicaSets {
		if Has(&replicaSets[i], number) {
			return &replicaSets[i]
		}
	}
	return nil
}

// Recorded returns the newest entry of status.history for a ReplicaSet, or false if it is not known to have rolled out.
func Recorded(app *v1alpha1.Application, replicaSet *appsv1.ReplicaSet) (v1alpha1.Revision, bool) {
	for _, entry := range slices.Backward(app.Status.History) {
		if Has(replicaSet, entry.Number) {
			return entry, true
		}
	}
	return v1alpha1.Revision{}, false
}

// Image returns the image of a ReplicaSet's main container, or of its first one if the main container had another name.
func Image(app *v1alpha1.Application, replicaSet *appsv1.ReplicaSet) string {
	return desired.ImageOf(app, &replicaSet.Spec.Template)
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

// HasOutdatedCompletion reports whether the Deployment's condition Progressing still records the rollout of another
// ReplicaSet. That happens if a rollout returns to an earlier template without surge pods, as under the strategy
// Recreate. The Deployment controller then keeps no progress deadline. Only the message names the ReplicaSet.
func HasOutdatedCompletion(d *appsv1.Deployment, current *appsv1.ReplicaSet) bool {
	return !podhealth.RolloutOf(d).CompletedAt.IsZero() && slices.ContainsFunc(d.Status.Conditions, func(c appsv1.DeploymentCondition) bool {
		return c.Type == appsv1.DeploymentProgressing && strings.HasPrefix(c.Message, "ReplicaSet ") && !strings.Contains(c.Message, strconv.Quote(current.Name))
	})
}
