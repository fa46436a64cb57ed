package rollout

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// observe compares the Application's status with the live children. For a child that cannot be read or planned, it
// trusts the status.
func observe(s *state.State) observation {
	o := observation{app: s.App, deployment: s.Deployment}
	conflicts := map[string][]ownership.Conflict{}
	isNameTaken := len(s.Unreadable) > 0
	for _, child := range s.Children {
		isNameTaken = isNameTaken || child.SkipReason() != ""
		if child.Intent == nil || s.HasUnknownFields || child.SkipReason() != "" {
			continue
		}
		if plan, err := child.Plan(); err == nil {
			conflicts[child.Intent.Kind()] = plan.Conflicts
		}
	}
	synced := meta.FindStatusCondition(s.App.Status.Conditions, v1alpha1.ConditionSynced)
	o.statusOutdated = synced != nil && synced.Reason == v1alpha1.ReasonResourceExists && !isNameTaken

	image := desired.ImagePath(s.App).String()
	var owners []managedfields.Manager
	for _, reported := range s.App.Status.Conflicts {
		if live, isKnown := conflicts[reported.Kind]; isKnown {
			persists := slices.ContainsFunc(live, func(c ownership.Conflict) bool { return printable.Text(c.Field) == reported.Field })
			o.statusOutdated = o.statusOutdated || !persists
		} else if reported.Field == image {
			owners = append(owners, managedfields.Manager{Name: reported.Manager, Operation: reported.Operation, Subresource: reported.Subresource})
		}
	}
	for _, c := range conflicts[appobject.Deployment.GroupVersionKind().Kind] {
		if c.Field == image {
			owners = append(owners, c.Owner())
		}
	}
	o.imageOwners = words.Managers(owners)
	return o
}

func imageOf(pod *corev1.PodSpec, app *v1alpha1.Application) string {
	for i := range pod.Containers {
		if pod.Containers[i].Name == app.ContainerName() {
			return pod.Containers[i].Image
		}
	}
	return ""
}

// PodFailure is one reason why pods do not run.
type PodFailure struct {
	// Key is the same for all pods of a ReplicaSet that fail for this reason.
	Key     string
	Message string
}

// PodFailures returns the failures of the pods of the current generation, with the first pod for each reason.
func PodFailures(s *state.State) (failures []PodFailure) {
	if synced := currentCondition(s.App, v1alpha1.ConditionSynced); s.Deployment == nil || synced == nil || synced.Status != metav1.ConditionTrue {
		return nil
	}
	current := revision.Current(s.Deployment, s.ReplicaSets)
	for i := range s.Pods {
		pod := &s.Pods[i]
		isCurrent := current != nil && metav1.IsControlledBy(pod, current)
		if len(s.ReplicaSets) == 0 { // the user may lack the permission to list ReplicaSets
			isCurrent = imageOf(&pod.Spec, s.App) == imageOf(&s.Deployment.Spec.Template.Spec, s.App)
		}
		reason, detail := failureOf(pod)
		key := pod.GenerateName + reason
		if isCurrent && reason != "" && !slices.ContainsFunc(failures, func(f PodFailure) bool { return f.Key == key }) {
			failures = append(failures, PodFailure{Key: key, Message: strings.TrimSuffix(fmt.Sprintf("pod %s: %s: %s", pod.Name, reason, detail), ": ")})
		}
	}
	return failures
}

// failureOf returns the reason and the detail of a pod's failure. Both are empty if the pod is not failing.
func failureOf(pod *corev1.Pod) (reason, detail string) {
	f := state.OfPod(pod)
	switch {
	case !f.Failing:
		return "", ""
	case f.Container == nil:
		return f.Reason, f.Message
	case f.Container.State.Terminated != nil:
		f.Message = fmt.Sprintf("exit code %d", f.Container.State.Terminated.ExitCode)
	}
	return f.Reason + " in container " + f.Container.Name, f.Message
}
