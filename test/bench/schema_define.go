package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// define builds the CRD variants. The first one only warms up the API server.
func (s *schemas) define(ctx context.Context) error {
	raw, err := os.ReadFile(filepath.Join("deploy", "crd", v1alpha1.SchemeGroupVersion.Group+"_applications.yaml"))
	if err != nil {
		return fmt.Errorf("run the benchmark from the root of the repository: %w", err)
	}
	full := map[string]any{}
	for field, where := range map[string]struct{ document, kind string }{
		"deployment": {"/openapi/v3/apis/apps/v1", "io.k8s.api.apps.v1.Deployment"},
		"service":    {"/openapi/v3/api/v1", "io.k8s.api.core.v1.Service"},
	} {
		response, err := s.server.Discovery().RESTClient().Get().AbsPath(where.document).DoRaw(ctx)
		if err != nil {
			return err
		}
		var document struct {
			Components struct{ Schemas definitions }
		}
		if err := json.Unmarshal(response, &document); err != nil {
			return err
		}
		kind, _ := document.Components.Schemas[where.kind].(map[string]any)
		schema := document.Components.Schemas.structural(kind)
		properties, _ := schema["properties"].(map[string]any)
		schema["properties"] = map[string]any{"metadata": properties["metadata"], "spec": properties["spec"]}
		full[field] = schema
	}
	for _, v := range []*variant{
		{name: "", group: "warm.example"}, {name: "keyed lists", group: "keyed.example"}, {name: "full schema", group: "full.example"},
	} {
		definition := map[string]any{}
		if err := yaml.Unmarshal(bytes.ReplaceAll(raw, []byte(v1alpha1.SchemeGroupVersion.Group), []byte(v.group)), &definition); err != nil {
			return err
		}
		v.definition = &unstructured.Unstructured{Object: definition}
		versions, _, _ := unstructured.NestedSlice(definition, "spec", "versions")
		version, _ := versions[0].(map[string]any)
		if v.name == "full schema" {
			for field, schema := range full {
				if err := unstructured.SetNestedField(version, schema, "schema", "openAPIV3Schema", "properties", "spec", "properties", field); err != nil {
					return err
				}
			}
		}
		v.properties = strip(version)
		if err := unstructured.SetNestedSlice(definition, versions, "spec", "versions"); err != nil {
			return err
		}
		encoded, err := json.Marshal(definition)
		if err != nil {
			return err
		}
		v.size = len(encoded)
		s.variants = append(s.variants, v)
	}
	return nil
}

// strip removes the descriptions from a schema, and counts its properties.
func strip(node any) (properties int) {
	switch node := node.(type) {
	case []any:
		for _, child := range node {
			properties += strip(child)
		}
	case map[string]any:
		if _, isText := node["description"].(string); isText {
			delete(node, "description")
		}
		if fields, ok := node["properties"].(map[string]any); ok {
			properties += len(fields)
		}
		for _, child := range node {
			properties += strip(child)
		}
	}
	return properties
}
