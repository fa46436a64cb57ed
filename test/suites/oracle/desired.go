package oracle

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// desiredFields returns the desired fields of an Application's child, or nil if the spec has no such child. It is
// written from the documentation, not from the operator's code. The result is meaningless for a contradictory spec.
//
// The partial object adds to the generated fields, and overrides the operator's defaults.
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

// portName returns the path of the name of the port that spec.port generates in a child.
func portName(kind string, spec map[string]any) string {
	if kind == service {
		return servicePort(spec) + ".name"
	}
	return fmt.Sprintf(`%s.ports[containerPort=%v,protocol="TCP"].name`, mainContainer, spec["port"])
}

// defaultFields returns the paths of the defaults that the operator leaves to other managers without reporting a conflict.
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

// generatedFields returns the desired fields of a child without those of the partial object, or nil if the spec has no
// such child.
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
		if ports := portItems(spec, map[string]string{"port": "servicePort", "name": "name", "targetPort": "name", "protocol": "protocol"}); ports != nil {
			content["ports"] = ports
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

// desiredContainer returns the main container, with the spec's container fields copied unchanged, except for an empty
// value beside a valueFrom.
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
				delete(content, "value") // valueFrom takes precedence
			}
			env = append(env, content)
		}
		container["env"] = env
	}
	if ports := portItems(spec, map[string]string{"containerPort": "port", "name": "name", "protocol": "protocol"}); ports != nil {
		container["ports"] = ports
	}
	return container
}

// specPorts returns spec.port and spec.additionalPorts, all in the form of the latter.
func specPorts(spec map[string]any) (ports []map[string]any) {
	if port, found := spec["port"]; found {
		ports = append(ports, map[string]any{"name": "app", "port": port, "servicePort": port})
	}
	entries, _ := spec["additionalPorts"].([]any)
	for _, entry := range entries {
		port, _ := entry.(map[string]any)
		ports = append(ports, port)
	}
	return ports
}

// portItems returns the ports of a child. sources maps each field of an item to the field of the spec's port that it copies.
// A port without a number in the child is omitted.
func portItems(spec map[string]any, sources map[string]string) (items []any) {
	for _, port := range specPorts(spec) {
		item := map[string]any{}
		for field, source := range sources {
			if value, found := port[source]; found {
				item[field] = value
			}
		}
		if item["port"] != nil || item["containerPort"] != nil {
			items = append(items, item)
		}
	}
	return items
}

// isServicePortDefault reports whether a path is the name or the target of a port that the spec generates in the Service.
func isServicePortDefault(path string, spec map[string]any) bool {
	return slices.ContainsFunc(specPorts(spec), func(port map[string]any) bool {
		protocol, _ := port["protocol"].(string)
		item := fmt.Sprintf(`.spec.ports[port=%v,protocol=%q]`, port["servicePort"], cmp.Or(protocol, "TCP"))
		return path == item+".name" || path == item+".targetPort"
	})
}

func wantsService(spec map[string]any) bool { return spec["expose"] != nil }

// toolLabels are the recommended app.kubernetes.io labels that the operator sets by default.
var toolLabels = []string{"app.kubernetes.io/name", "app.kubernetes.io/instance", "app.kubernetes.io/managed-by"}

// podLabels is the prefix of the path of a pod label.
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
func absorbs(spec map[string]any) bool  { return spec["hotfixPolicy"] == "Absorb" }
func orphans(spec map[string]any) bool  { return spec["deletionPolicy"] == "Orphan" }

// controls reports whether app is the controller of a child.
func controls(app, child *unstructured.Unstructured) bool {
	return app != nil && metav1.IsControlledBy(child, app)
}

// adoptable reports whether app may adopt an object: it has no controller, it has the consent annotation, and, if it is
// a Deployment, its immutable selector is the desired one.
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
