package oracle

import (
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// desiredFields returns the fields that an Application wants of a child, or nil if it wants no such child. It is written
// down from the README's words, not from the operator's code. Of a faulty spec, they mean nothing.
//
// What the partial child says is more of them, and counts where the operator would set something by itself.
func desiredFields(app *unstructured.Unstructured, kind string) fields {
	spec := specOf(app)
	desired := generatedFields(app, kind)
	if desired != nil {
		if name, named := partialDesired(spec, deployment)[portName(deployment, spec)]; kind == service && named {
			desired[servicePort(spec)+".targetPort"] = name
		}
		maps.Copy(desired, partialDesired(spec, kind))
	}
	return desired
}

func servicePort(spec map[string]any) string {
	return fmt.Sprintf(`.spec.ports[port=%v,protocol="TCP"]`, spec["port"])
}

// portName is where the name of spec.port is in a child.
func portName(kind string, spec map[string]any) string {
	if kind == service {
		return servicePort(spec) + ".name"
	}
	return fmt.Sprintf(`%s.ports[containerPort=%v,protocol="TCP"].name`, mainContainer, spec["port"])
}

// defaultFields are the fields that the operator leaves to whoever wants them otherwise, without a word.
func defaultFields(app *unstructured.Unstructured, kind string) []string {
	spec := specOf(app)
	paths := []string{".metadata.labels.app", ".metadata.labels." + ownerLabel}
	for _, name := range toolLabels {
		paths = append(paths, ".metadata.labels."+name)
		if kind == deployment {
			paths = append(paths, podLabels+name)
		}
	}
	if kind == service || !wantsService(spec) {
		paths = append(paths, portName(kind, spec))
	}
	partial := partialDesired(spec, kind)
	return slices.DeleteFunc(paths, func(path string) bool { _, asked := partial[path]; return asked })
}

// generatedFields are those that the spec wants without its partial children.
func generatedFields(app *unstructured.Unstructured, kind string) fields {
	spec := specOf(app)
	name := app.GetName()
	metadata := map[string]any{
		"labels":          childLabels(name),
		"ownerReferences": []any{controllerReference(app)},
	}
	if kind == service {
		if !wantsService(spec) {
			return nil
		}
		content := map[string]any{"type": spec["expose"], "selector": selectorLabels(name)}
		if port, found := spec["port"]; found {
			content["ports"] = []any{map[string]any{"name": "app", "port": port, "targetPort": "app"}}
		}
		return flatten(map[string]any{"metadata": metadata, "spec": content})
	}
	child := map[string]any{
		"selector": map[string]any{"matchLabels": selectorLabels(name)},
		"template": map[string]any{
			"metadata": map[string]any{"labels": childLabels(name)},
			"spec":     map[string]any{"containers": []any{desiredContainer(spec)}},
		},
	}
	if replicas, found := spec["replicas"]; found {
		child["replicas"] = replicas
	}
	return flatten(map[string]any{"metadata": metadata, "spec": child})
}

func controllerReference(app *unstructured.Unstructured) map[string]any {
	return map[string]any{
		"apiVersion": appVersion, "kind": appKind, "name": app.GetName(), "uid": string(app.GetUID()),
		"controller": true, "blockOwnerDeletion": true,
	}
}

// desiredContainer returns the main container: what the spec says of it, word for word, but for what says nothing.
func desiredContainer(spec map[string]any) map[string]any {
	container := map[string]any{"name": "app"}
	for _, field := range []string{"image", "imagePullPolicy", "command", "args", "envFrom", "resources", "livenessProbe", "readinessProbe", "startupProbe"} {
		if value, found := spec[field]; found {
			container[field] = value
		}
	}
	if entries, found := spec["env"].([]any); found {
		var env []any
		for _, entry := range entries {
			content, _ := entry.(map[string]any)
			content = maps.Clone(content)
			if content["value"] == "" && content["valueFrom"] != nil {
				delete(content, "value") // the source counts
			}
			env = append(env, content)
		}
		container["env"] = env
	}
	if port, found := spec["port"]; found {
		container["ports"] = []any{map[string]any{"name": "app", "containerPort": port}}
	}
	return container
}

func wantsService(spec map[string]any) bool { return spec["expose"] != nil }

// toolLabels are those that Kubernetes recommends for tools.
var toolLabels = []string{"app.kubernetes.io/name", "app.kubernetes.io/instance", "app.kubernetes.io/managed-by"}

// podLabels is how the path of a label of pods begins.
const podLabels = ".spec.template.metadata.labels."

func childLabels(name string) map[string]any {
	labels := selectorLabels(name)
	for _, label := range toolLabels {
		labels[label] = name
	}
	labels["app.kubernetes.io/managed-by"] = operatorName
	return labels
}

func specOf(app *unstructured.Unstructured) map[string]any {
	spec, _, _ := unstructured.NestedMap(app.Object, "spec")
	return spec
}

func isPaused(spec map[string]any) bool { return spec["paused"] == true }
func yields(spec map[string]any) bool   { return spec["conflictPolicy"] == "Yield" }
func orphans(spec map[string]any) bool  { return spec["deletionPolicy"] == "Orphan" }

// controls reports whether app is the controller of a child.
func controls(app, child *unstructured.Unstructured) bool {
	return app != nil && metav1.IsControlledBy(child, app)
}

// adoptable reports whether app may take an object that nobody controls: its writer consents, and a Deployment has the
// selector, which cannot be changed.
func adoptable(app, child *unstructured.Unstructured) bool {
	if child.GetAnnotations()[adoptAnnotation] != app.GetName() || metav1.GetControllerOf(child) != nil {
		return false
	}
	desired, live := desiredFields(app, child.GetKind()), flatten(child.Object)
	return child.GetKind() == service || equal(".spec.selector", desired[".spec.selector"], live[".spec.selector"])
}

func apiVersionOf(object metav1.Object) string {
	if typed, ok := object.(*unstructured.Unstructured); ok {
		return typed.GetAPIVersion()
	}
	return ""
}
