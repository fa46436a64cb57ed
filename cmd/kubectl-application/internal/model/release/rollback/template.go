package rollback

import (
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
)

var (
	metadataPath   = field(ownership.PodTemplatePath, "metadata")
	labelsPath     = field(metadataPath, "labels")
	podPath        = field(ownership.PodTemplatePath, "spec")
	containersPath = field(podPath, "containers")
)

func containerPath(name string) fieldpath.Path {
	return join(containersPath, fieldpath.PathElement{Key: fieldpath.KeyByFields("name", name)})
}

// template is the content of a Deployment that has only a pod template, without server defaults. Two templates that the
// API server would store alike are equal.
type template map[string]any

// templateOf returns a copy of the pod template in the content of a Deployment.
func templateOf(deployment map[string]any) template {
	t := template{"spec": map[string]any{"template": withoutDefaults(ownership.PodTemplatePath, ownership.ValueAt(deployment, ownership.PodTemplatePath))}}
	// The API server copies serviceAccountName and its deprecated alias to each other.
	pod := fieldsOf(t.at(podPath))
	if alias := pod["serviceAccount"]; alias != nil && pod["serviceAccountName"] == nil {
		pod["serviceAccountName"] = alias
	}
	delete(pod, "serviceAccount")
	// The Deployment controller overwrites this label, so a ReplicaSet does not tell whether the Deployment had it.
	delete(fieldsOf(t.at(labelsPath)), appsv1.DefaultDeploymentUniqueLabelKey)
	return t
}

func templateFrom(pods *corev1.PodTemplateSpec) (template, error) {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(pods)
	return templateOf(map[string]any{"spec": map[string]any{"template": content}}), err
}

func (t template) at(path fieldpath.Path) any { return ownership.ValueAt(map[string]any(t), path) }

func (t template) changesTo(other template) []change {
	return changesBetween(ownership.PodTemplatePath, t.at(ownership.PodTemplatePath), other.at(ownership.PodTemplatePath))
}

// isEmptyStruct reports whether a value is an object that contains nothing but empty objects.
func isEmptyStruct(content any) bool {
	fields, isObject := content.(map[string]any)
	for _, part := range fields {
		if !isEmptyStruct(part) {
			return false
		}
	}
	return isObject
}

// withoutDefaults returns a copy of the value of a Deployment's field without server defaults. A port always gets its
// protocol, which is a part of its key.
func withoutDefaults(path fieldpath.Path, content any) any {
	switch content := content.(type) {
	case map[string]any:
		rest := map[string]any{}
		if isItem(path) && nameOf(path) == "ports" {
			rest["protocol"] = string(corev1.ProtocolTCP)
		}
		for name, part := range content {
			part = withoutDefaults(field(path, name), part)
			if part != nil && !isDefault(field(path, name), part) {
				rest[name] = part
			}
		}
		return rest
	case []any:
		items := make([]any, len(content))
		for i, item := range content {
			items[i] = withoutDefaults(join(path, fieldpath.IndexElement(i)), item)
		}
		return items
	}
	return content
}

// isDefault reports whether the API server would store the same pod template without a field.
func isDefault(path fieldpath.Path, content any) bool {
	name, parent := nameOf(path), path[:len(path)-1]
	if in := typeAt(parent).Map; in == nil || len(in.Fields) == 0 {
		return false // the key of a label or a similar map
	}
	if fields, isObject := content.(map[string]any); isObject {
		if len(fields) > 0 {
			return false
		}
		if name == "securityContext" {
			return parent.Equals(podPath)
		}
		// Other empty objects have a meaning, such as emptyDir.
		return slices.Contains([]string{"metadata", "labels", "annotations", "resources", "limits", "requests"}, name)
	}
	if content == "" {
		return slices.Contains([]string{"env.value", "grpc.service", "hostPath.type"}, nameOf(parent)+"."+name)
	}
	if name == "imagePullPolicy" || name == "serviceAccount" { // see serverdefault.PullPolicy and templateOf
		return false
	}
	return serverdefault.MayBeDefault(path, content)
}
