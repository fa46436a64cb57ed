package desired

import (
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
)

// ImageOf returns the image of the main container of some pods. If the spec has renamed that container since, it is the first one.
func ImageOf(app *v1alpha1.Application, pods *corev1.PodTemplateSpec) string {
	containers := pods.Spec.Containers
	if len(containers) == 0 {
		return ""
	}
	main := slices.IndexFunc(containers, func(c corev1.Container) bool { return c.Name == app.ContainerName() })
	return containers[max(main, 0)].Image
}

// An unset variable in a pipeline leaves an image such as "shop:". The API server accepts it in a Deployment, whose pods then
// never start. The CRD must not reject it: after a rejection, Flux's force: true deletes the Application.

// HasEmptyTag reports whether an image has an empty tag or digest. It checks only the last character, because an admission
// policy can rewrite an image that is no valid reference.
func HasEmptyTag(image string) bool {
	return strings.HasSuffix(image, ":") || strings.HasSuffix(image, "@")
}

const emptyTag = "its tag or digest is empty: write one, or set the variable that should supply it"

// emptyTagAt returns the problem for a field of the named item of a list.
func emptyTagAt(list, name, field string) partial.Problem {
	item := partial.PathString(fieldpath.MakePathOrDie(fieldpath.KeyByFields("name", name)))
	return partial.Problem{Path: list + item + "." + field, Message: emptyTag}
}

// checkImages reports the empty tags in the short fields.
func checkImages(spec *v1alpha1.ApplicationSpec, problems *partial.InvalidError) {
	if HasEmptyTag(spec.Image) {
		problems.Add(partial.Problem{Path: "spec.image", Message: emptyTag})
	}
	for i := range spec.InitContainers {
		if c := &spec.InitContainers[i]; HasEmptyTag(c.Image) {
			problems.Add(emptyTagAt("spec.initContainers", c.Name, "image"))
		}
	}
	for i := range spec.Volumes {
		if volume := &spec.Volumes[i]; volume.Image != nil && HasEmptyTag(volume.Image.Reference) {
			problems.Add(emptyTagAt("spec.volumes", volume.Name, "image.reference"))
		}
	}
}

// imageFields are the lists of a pod's spec whose items can have an image, with the path of that image in an item.
var imageFields = []struct {
	list  string
	image []string
}{
	{list: "containers", image: []string{"image"}},
	{list: "initContainers", image: []string{"image"}},
	{list: "volumes", image: []string{"image", "reference"}},
}

// checkPartialImages reports the empty tags in spec.deployment.
func checkPartialImages(deployment *partial.Object, problems *partial.InvalidError) {
	for _, f := range imageFields {
		list := fieldpath.MakePathOrDie("spec", "template", "spec", f.list)
		items, _ := deployment.Value(list).([]any)
		for _, item := range items {
			fields, _ := item.(map[string]any)
			if image, _, _ := unstructured.NestedString(fields, f.image...); HasEmptyTag(image) {
				name, _ := fields["name"].(string)
				problems.Add(emptyTagAt(deploymentField+list.String(), name, strings.Join(f.image, ".")))
			}
		}
	}
}
