package conversion

import (
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/crd"
)

// Unsupported returns the paths of the Application's fields that a schema lacks. A nil schema is the plugin's own,
// which lacks none.
func Unsupported(schema *crd.Schema, app *v1alpha1.Application) ([]string, error) {
	if schema == nil {
		return nil, nil
	}
	object, err := specOnly(app)
	if err != nil {
		return nil, err
	}
	return schema.Unknown(object), nil
}

// dropUnsupported removes each short field that the schema lacks, wholly or partly. Its content then goes into the
// partial objects, if they can hold it.
func (c *converter) dropUnsupported(app *v1alpha1.Application) error {
	paths, err := Unsupported(c.schema, app)
	if err != nil || len(paths) == 0 {
		return err
	}
	c.unsupported.Insert(paths...)
	object, err := specOnly(app)
	if err != nil {
		return err
	}
	for _, path := range paths {
		names := strings.FieldsFunc(path, func(r rune) bool { return r == '.' || r == '[' })
		unstructured.RemoveNestedField(object.Object, names[:2]...)
	}
	supported, err := kube.AsApplication(object)
	if err == nil {
		app.Spec = supported.Spec
	}
	return err
}

// has reports whether the schema has a field of the spec.
func (c *converter) has(field string) bool { return c.schema == nil || c.schema.Has(field) }

// isForOlderCRD reports whether the schema lacks one of the short fields of this release.
func (c *converter) isForOlderCRD() bool {
	return slices.ContainsFunc(specFields(), func(field string) bool { return !c.has(field) })
}

// validate checks an Application against an older CRD, whose rules may be stricter. Any other CRD is left to the API
// server, because the CEL rules of a newer one may not compile in this plugin.
func (c *converter) validate(app *v1alpha1.Application) error {
	if !c.isForOlderCRD() {
		return nil
	}
	object, err := specOnly(app)
	if err != nil {
		return err
	}
	return c.schema.Validate(object)
}

func specOnly(app *v1alpha1.Application) (*unstructured.Unstructured, error) {
	spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&app.Spec)
	DropNulls(spec)
	return &unstructured.Unstructured{Object: map[string]any{"spec": spec}}, err
}
