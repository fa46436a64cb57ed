package children

import (
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// maxPodProblems limits how many problems CheckPods lists, and maxPodProblemLength limits the bytes of each.
const maxPodProblems, maxPodProblemLength = 4, 400

// CheckPods returns an error if the API server would refuse to create a desired Deployment, because the parts of its
// pod template do not fit together. The operator learns that from the rejected apply, and reports the reason Invalid.
func CheckPods(app *v1alpha1.Application, config *unstructured.Unstructured) error {
	deployment := &appsv1.Deployment{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(config.Object, deployment); err != nil {
		return fmt.Errorf("the Deployment of Application %s is invalid: %w", app.Name, err)
	}
	var problems []string
	report := func(format string, args ...any) {
		if len(problems) < maxPodProblems {
			problems = append(problems, printable.Line(fmt.Sprintf(format, args...), maxPodProblemLength))
		}
	}
	pods := &deployment.Spec.Template.Spec
	for i := range pods.Containers {
		if c := &pods.Containers[i]; c.Image == "" { // the words of the operator's status; a test on a real API server compares them
			report("Container %s has no image, and the container that runs spec.image is named %s: write name: %[2]s, or set spec.containerName to %[1]s",
				c.Name, app.ContainerName())
		}
		checkMounts("Container", &pods.Containers[i], pods.Volumes, report)
	}
	for i := range pods.InitContainers {
		c := &pods.InitContainers[i]
		if c.Image == "" {
			report("Init container %s has no image: add one", c.Name)
		}
		if slices.ContainsFunc(pods.Containers, func(other corev1.Container) bool { return other.Name == c.Name }) {
			report("Init container %s has the name of another container: rename it", c.Name)
		}
		checkMounts("Init container", c, pods.Volumes, report)
	}
	if len(problems) == 0 {
		return nil
	}
	return fmt.Errorf("the API server would reject the Deployment of Application %s: %s", app.Name, strings.Join(problems, "; "))
}

// checkMounts reports the first volume that a container uses and the pods lack.
func checkMounts(noun string, c *corev1.Container, volumes []corev1.Volume, report func(format string, args ...any)) {
	existing, used := make([]string, 0, len(volumes)), make([]string, 0, len(c.VolumeMounts)+len(c.VolumeDevices))
	for i := range volumes {
		existing = append(existing, volumes[i].Name)
	}
	for _, mount := range c.VolumeMounts {
		used = append(used, mount.Name)
	}
	for _, device := range c.VolumeDevices {
		used = append(used, device.Name)
	}
	if at := slices.IndexFunc(used, func(name string) bool { return !slices.Contains(existing, name) }); at >= 0 {
		report("%s %s mounts the volume %s, which the pods do not have: add it to spec.volumes, or correct the name%s",
			noun, c.Name, used[at], words.DidYouMean(used[at], existing))
	}
}
