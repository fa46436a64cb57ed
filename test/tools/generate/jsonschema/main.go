// Command jsonschema writes the JSON schema of each version of a CustomResourceDefinition, for editors and kubeconform. The
// files are FOLDER/GROUP/KIND_VERSION.json. The group keeps the schema apart from that of Argo CD's Application.
//
// Usage: jsonschema CRD.yaml FOLDER
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"
)

func main() {
	if len(os.Args) != 3 {
		fmt.Fprintln(os.Stderr, "usage: jsonschema CRD.yaml FOLDER")
		os.Exit(2)
	}
	if err := run(os.Args[1], os.Args[2]); err != nil {
		fmt.Fprintln(os.Stderr, "jsonschema:", err)
		os.Exit(1)
	}
}

func run(file, folder string) error {
	raw, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	crd := &apiextensionsv1.CustomResourceDefinition{}
	if err := yaml.Unmarshal(raw, crd); err != nil {
		return fmt.Errorf("reading %s: %w", file, err)
	}
	folder = filepath.Join(folder, crd.Spec.Group)
	if err := os.MkdirAll(folder, 0o755); err != nil {
		return err
	}

	for _, version := range crd.Spec.Versions {
		root := convert(version.Schema.OpenAPIV3Schema)
		root.Dialect = "http://json-schema.org/draft-07/schema#"
		root.Properties["metadata"].AdditionalProperties = nil // the CRD lists only the fields that it restricts
		encoded, err := json.MarshalIndent(root, "", " ")
		if err != nil {
			return err
		}
		name := strings.ToLower(crd.Spec.Names.Kind) + "_" + version.Name + ".json"
		if err := os.WriteFile(filepath.Join(folder, name), append(encoded, '\n'), 0o644); err != nil {
			return err
		}
	}
	return nil
}
