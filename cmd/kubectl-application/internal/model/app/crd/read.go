package crd

import (
	"encoding/json"
	"slices"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// Read returns the cluster's schema, or nil if the cluster has no Applications. It reads the OpenAPI document, because
// most users may not read the CustomResourceDefinition. The schema has only the spec: the published metadata refers to
// other schemas.
func Read(c *kube.Client) (*Schema, error) {
	encoded, err := c.OpenAPI(v1alpha1.SchemeGroupVersion)
	if err != nil || encoded == nil {
		return nil, err
	}
	var document struct {
		Components struct {
			Schemas map[string]struct {
				Kinds      []metav1.GroupVersionKind                  `json:"x-kubernetes-group-version-kind"`
				Properties map[string]apiextensionsv1.JSONSchemaProps `json:"properties"`
			} `json:"schemas"`
		} `json:"components"`
	}
	if err := json.Unmarshal(encoded, &document); err != nil {
		return nil, err
	}
	kind := metav1.GroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))
	for _, schema := range document.Components.Schemas {
		if spec, hasSpec := schema.Properties["spec"]; hasSpec && slices.Contains(schema.Kinds, kind) {
			return New(&apiextensionsv1.JSONSchemaProps{Type: "object", Properties: map[string]apiextensionsv1.JSONSchemaProps{"spec": spec}})
		}
	}
	return nil, nil
}
