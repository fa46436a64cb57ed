package manifest

import (
	"context"
	_ "embed" // the CustomResourceDefinition
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"k8s.io/apiextensions-apiserver/pkg/apis/apiextensions"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	structuralschema "k8s.io/apiextensions-apiserver/pkg/apiserver/schema"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/cel"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/defaulting"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/schema/pruning"
	"k8s.io/apiextensions-apiserver/pkg/apiserver/validation"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/apimachinery/pkg/util/validation/field"
	celconfig "k8s.io/apiserver/pkg/apis/cel"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

//go:embed zz_generated.crd.yaml
var definition []byte

// validator runs the API server's own validation code on the CustomResourceDefinition of this release.
type validator struct {
	structural *structuralschema.Structural
	schema     validation.SchemaValidator
	rules      *cel.Validator
}

var applications = sync.OnceValue(func() *validator {
	crd, schema, v := &apiextensionsv1.CustomResourceDefinition{}, &apiextensions.JSONSchemaProps{}, &validator{}
	utilruntime.Must(yaml.Unmarshal(definition, crd))
	utilruntime.Must(apiextensionsv1.Convert_v1_JSONSchemaProps_To_apiextensions_JSONSchemaProps(crd.Spec.Versions[0].Schema.OpenAPIV3Schema, schema, nil))
	var err error
	v.structural, err = structuralschema.NewStructural(schema)
	utilruntime.Must(err)
	v.schema, _, err = validation.NewSchemaValidator(schema)
	utilruntime.Must(err)
	v.rules = cel.NewValidator(v.structural, true, celconfig.PerCallLimit)
	return v
})

// maxProblems bounds the problems that an error names, and maxProblem the bytes of each.
const maxProblems, maxProblem = 10, 400

// validate returns the error with which the API server would reject the creation of an Application.
func (v *validator) validate(application *unstructured.Unstructured) error {
	object := application.DeepCopy().Object
	if unknown := pruning.PruneWithOptions(object, v.structural, true, structuralschema.UnknownFieldPathOptions{TrackUnknownFieldPaths: true}); len(unknown) > 0 {
		return fmt.Errorf("unknown field %q%s", printable.Line(unknown[0], maxProblem), v.suggest(unknown[0]))
	}
	defaulting.PruneNonNullableNullsWithoutDefaults(object, v.structural)
	defaulting.Default(object, v.structural)
	faults := append(validation.ValidateCustomResource(nil, object, v.schema), listtype.ValidateListSetsAndMaps(nil, v.structural, object)...)
	if len(faults) == 0 { // the rules rely on the types
		faults, _ = v.rules.Validate(context.Background(), nil, v.structural, object, nil, celconfig.RuntimeCELCostBudget)
	}
	var problems []string
	for _, fault := range faults {
		problem := printable.Line(strings.TrimPrefix(fault.Error(), "<nil>: "), maxProblem)
		if fault.Type == field.ErrorTypeTypeInvalid && strings.Contains(fault.Detail, "must be of type string") {
			problem += ": quote it"
		}
		problems = append(problems, problem)
	}
	if slices.Sort(problems); len(problems) == 0 {
		return nil
	}
	return fmt.Errorf("it is invalid: %s", strings.Join(problems[:min(len(problems), maxProblems)], "; "))
}

// suggest continues the error for an unknown field, whose path looks like spec.env[0].valeu.
func (v *validator) suggest(path string) string {
	names, parent := strings.Split(path, "."), *v.structural
	for _, name := range names[:len(names)-1] {
		name, _, _ = strings.Cut(name, "[")
		if parent = parent.Properties[name]; parent.Items != nil {
			parent = *parent.Items
		}
	}
	if nearest := words.DidYouMean(names[len(names)-1], slices.Sorted(maps.Keys(parent.Properties))); nearest != "" {
		return nearest
	}
	return "; if the operator knows it, update this plugin"
}
