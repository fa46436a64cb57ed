package incidents

import (
	"regexp"
	"slices"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// State is what a user sees in the cluster.
type State struct {
	// Pods and Count are those of the Deployment.
	Pods    Pods
	Count   int32
	Service corev1.ServiceType
	// Reason and Message are those of the condition Synced.
	Reason, Message string
}

// StateOf returns the state of an Application and its children.
func StateOf(app *v1alpha1.Application, deployment *appsv1.Deployment, service *corev1.Service) State {
	container := deployment.Spec.Template.Spec.Containers[0]
	state := State{Pods: Pods{Image: container.Image}, Count: *deployment.Spec.Replicas, Service: service.Spec.Type}
	for _, variable := range container.Env {
		state.Pods.Variables = append(state.Pods.Variables, variable.Name)
	}
	if synced := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced); synced != nil {
		state.Reason, state.Message = synced.Reason, synced.Message
	}
	return state
}

var printedLine = regexp.MustCompile(`replacesHotfix: "(\S+Z)"`)

// PrintedTime returns the value of the line replacesHotfix in a message, or nil.
func PrintedTime(message string) *metav1.Time {
	line := printedLine.FindStringSubmatch(message)
	if line == nil {
		return nil
	}
	printed, err := time.Parse(time.RFC3339, line[1])
	if err != nil {
		return nil
	}
	return &metav1.Time{Time: printed}
}

// Pods has the image and the names of the variables of a pod template.
type Pods struct {
	Image     string
	Variables []string
}

// String returns the image and the sorted variables, as in web:0+H2+R1.
func (p Pods) String() string {
	return strings.Join(append([]string{p.Image}, slices.Sorted(slices.Values(p.Variables))...), "+")
}

// Equal ignores the order of the variables.
func (p Pods) Equal(other Pods) bool { return p.String() == other.String() }

// has reports whether the pods have all values of a file.
func (p Pods) has(file Pods) bool { return p.Image == file.Image && p.hasVariables(file) }

func (p Pods) hasVariables(file Pods) bool {
	return !slices.ContainsFunc(file.Variables, func(name string) bool { return !slices.Contains(p.Variables, name) })
}
