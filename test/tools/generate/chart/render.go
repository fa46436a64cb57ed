package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"
)

// namespace is the namespace in the kustomize manifests. The chart replaces every occurrence with the release's namespace.
const namespace = "application-operator-system"

// runbooks is the runbook URL in the monitoring component. The chart replaces it with a value.
const runbooks = "https://mycompany.io/application-operator/deploy/components/monitoring/README.md"

// object is one object that kustomize renders.
type object struct {
	id     string
	fields map[string]any
}

// render returns the objects of deploy/default plus the given components, in kustomize's order.
func render(deploy string, components []string) ([]object, error) {
	folder, err := os.MkdirTemp("", "application-operator-chart-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(folder)
	// kustomize accepts only relative paths, and resolves symbolic links before it checks them.
	if folder, err = filepath.EvalSymlinks(folder); err != nil {
		return nil, err
	}
	if deploy, err = filepath.Abs(deploy); err != nil {
		return nil, err
	}
	relative, err := filepath.Rel(folder, deploy)
	if err != nil {
		return nil, err
	}
	var overlay strings.Builder
	fmt.Fprintf(&overlay, "resources: [%s/default]\ncomponents:\n", relative)
	for _, component := range components {
		fmt.Fprintf(&overlay, "- %s/components/%s\n", relative, component)
	}
	if err := os.WriteFile(filepath.Join(folder, "kustomization.yaml"), []byte(overlay.String()), 0o600); err != nil {
		return nil, err
	}
	resources, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), folder)
	if err != nil {
		return nil, err
	}
	objects := make([]object, 0, resources.Size())
	for _, resource := range resources.Resources() {
		fields, err := resource.Map()
		if err != nil {
			return nil, err
		}
		objects = append(objects, object{id: resource.GetKind() + "/" + resource.GetName(), fields: fields})
	}
	return objects, nil
}
