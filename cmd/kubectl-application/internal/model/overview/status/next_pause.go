package status

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
)

var pausedPath = fieldpath.MakePathOrDie("spec", "paused")

func nextForPause(s *snapshot.State, do func(why string, args ...string) *Next) *Next {
	image := printable.Text(desired.ImageOf(s.App, &s.Deployment.Spec.Template))
	if isPausedBySpec(s) {
		return do("remove the pause from spec.deployment, and from its file, to resume the rollout of image "+image, "edit", spec.Reference(s.App.Name))
	}
	return do("resume the paused rollout of image "+image, "rollout", "resume", "deployment/"+s.App.Name)
}

// isPausedBySpec reports whether the Application's spec pauses the Deployment, in which case the operator would undo a
// resume.
func isPausedBySpec(s *snapshot.State) bool {
	return slices.ContainsFunc(s.Children, func(child *children.Child) bool {
		return child.Object == appobject.Deployment && child.Intent != nil && child.DesiredAt(pausedPath) == true
	})
}

// isPausedByHand reports whether a person has paused the Deployment, so that no tool will resume it.
func isPausedByHand(s *snapshot.State) bool {
	if s.Deployment == nil || !s.Deployment.Spec.Paused || isPausedBySpec(s) {
		return false
	}
	return slices.ContainsFunc(managedfields.Recorded(s.Deployment).Owners(pausedPath), managedfields.Entry.IsOneTime)
}

// onlyOldPodsFail reports whether no failing pod has the Deployment's template. Otherwise a pause may be holding back a bad release.
func onlyOldPodsFail(s *snapshot.State) bool {
	current := revision.Current(s.Deployment, s.ReplicaSets)
	if current != nil {
		return current.Status.AvailableReplicas == current.Status.Replicas
	}

	// A paused Deployment creates no ReplicaSet for a new template. That template is no correction if it has the failing images.
	next := imagesOf(&s.Deployment.Spec.Template.Spec)
	failsWithSameImages := func(rs appsv1.ReplicaSet) bool {
		return rs.Status.AvailableReplicas < rs.Status.Replicas && slices.Equal(imagesOf(&rs.Spec.Template.Spec), next)
	}
	return len(s.ReplicaSets) > 0 && !slices.ContainsFunc(s.ReplicaSets, failsWithSameImages)
}

func imagesOf(pod *corev1.PodSpec) (images []string) {
	for _, container := range slices.Concat(pod.InitContainers, pod.Containers) {
		images = append(images, container.Image)
	}
	return images
}
