// Command crdpartial adds schemas of partial objects to a CustomResourceDefinition, in place. The fields of the spec that
// hold such objects have a Go type without any structure, of which controller-gen knows nothing but that it is an object.
// What is added tells the API server which lists in it have keys, so that it merges them entry by entry. It can also bound
// what a borrowed Go type leaves unbounded.
//
// It also makes the definition as lenient as the API server is with its own kinds, which the Go types do not tell: see
// lenient.go. What is copied from the status of a child it accepts as it is: see reported.go. And it requires the keys of all lists that have some, as the API server does of a CustomResourceDefinition: the
// Go types of Kubernetes call some of them optional.
//
// Usage: crdpartial CRD.yaml SCHEMAS.yaml
//
// SCHEMAS.yaml maps the name of a field of the spec to what is merged into its schema.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"sigs.k8s.io/yaml"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: crdpartial CRD.yaml SCHEMAS.yaml")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "crdpartial:", err)
		os.Exit(1)
	}
}

func run(crdFile, schemasFile string) error {
	crd, schemas := map[string]any{}, map[string]any{}
	for file, into := range map[string]*map[string]any{crdFile: &crd, schemasFile: &schemas} {
		raw, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		if err := yaml.Unmarshal(raw, into); err != nil {
			return fmt.Errorf("reading %s: %w", file, err)
		}
	}
	for field, schema := range schemas {
		if err := add(crd, field, schema); err != nil {
			return fmt.Errorf("adding the schema of spec.%s to %s: %w", field, crdFile, err)
		}
	}
	for _, version := range versionsOf(crd) {
		for _, child := range []string{"deploymentStatus", "serviceStatus"} {
			reported(at(version, "schema", "openAPIV3Schema", "properties", "status", "properties", child))
		}
	}
	requireKeys(crd)
	for _, version := range versionsOf(crd) {
		spec := at(version, "schema", "openAPIV3Schema", "properties", "spec")
		lenient("spec", spec)
		// For the sake of the scale subresource the API server refuses a null that stays here. From a field that is not
		// nullable it takes the null away, but for server-side apply.
		path, _ := at(version, "subresources", "scale")["specReplicasPath"].(string)
		delete(at(spec, "properties", strings.TrimPrefix(path, ".spec.")), "nullable")
	}
	encoded, err := yaml.Marshal(crd)
	if err != nil {
		return err
	}
	// As controller-gen writes it.
	return os.WriteFile(crdFile, bytes.Join([][]byte{[]byte("---\n"), encoded}, nil), 0o600)
}

// add puts the schema into each version of the definition.
func add(crd map[string]any, field string, schema any) error {
	addition, ok := schema.(map[string]any)
	if !ok {
		return errors.New("the schema is not an object")
	}
	versions := versionsOf(crd)
	if len(versions) == 0 {
		return errors.New("there are no versions")
	}
	for _, version := range versions {
		existing := at(version, "schema", "openAPIV3Schema", "properties", "spec", "properties", field)
		if existing == nil {
			return errors.New("there is no such field")
		}
		merge(existing, addition)
	}
	return nil
}

// merge puts all of the addition into a schema.
func merge(schema, addition map[string]any) {
	for name, added := range addition {
		existing, isMap := schema[name].(map[string]any)
		if more, ok := added.(map[string]any); ok && isMap {
			merge(existing, more)
			continue
		}
		schema[name] = added
	}
}

func versionsOf(crd map[string]any) []any {
	versions, _ := at(crd, "spec")["versions"].([]any)
	return versions
}

// at returns the object at a path, or nil.
func at(node any, path ...string) map[string]any {
	object, _ := node.(map[string]any)
	for _, name := range path {
		object, _ = object[name].(map[string]any)
	}
	return object
}

// requireKeys makes the keys of each list that has some required in its items, unless they have a default.
func requireKeys(node any) {
	switch node := node.(type) {
	case []any:
		for _, child := range node {
			requireKeys(child)
		}
	case map[string]any:
		keys, _ := node["x-kubernetes-list-map-keys"].([]any)
		items, _ := node["items"].(map[string]any)
		properties, _ := items["properties"].(map[string]any)
		for _, key := range keys {
			required, _ := items["required"].([]any)
			name, _ := key.(string)
			property, _ := properties[name].(map[string]any)
			if _, defaulted := property["default"]; !defaulted && !slices.Contains(required, key) {
				items["required"] = append(required, key)
			}
		}
		for _, child := range node {
			requireKeys(child)
		}
	}
}
