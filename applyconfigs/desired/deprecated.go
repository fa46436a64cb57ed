package desired

import (
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/partial"
)

// SourceOf returns the field of the spec that a child's field comes from.
//
// Deprecated: Use [SourcesOf] and [Sources.Of].
func SourceOf(app *v1alpha1.Application, kind string, path fieldpath.Path) (Source, bool) {
	return SourcesOf(app).Of(kind, path)
}

// ValidatePartials returns one error for each problem in spec.deployment and spec.service.
//
// Deprecated: Use [Intents], whose error is a [*partial.InvalidError] that lists the problems.
func ValidatePartials(types apimanagedfields.TypeConverter, app *v1alpha1.Application) []error {
	_, err := Intents(types, app)
	var problems []error
	if invalid, ok := errors.AsType[*partial.InvalidError](err); ok {
		for _, problem := range invalid.Problems {
			problems = append(problems, errors.New(problem.String()))
		}
	}
	return problems
}

// ObjectionToSelector returns the reason why app cannot adopt a Deployment with this selector, or "" if the selector
// permits it.
//
// Deprecated: Use adoption.Of, which checks all conditions for adoption.
func ObjectionToSelector(selector *metav1.LabelSelector, app *v1alpha1.Application) string {
	if equality.Semantic.DeepEqual(selector, app.Selector()) {
		return ""
	}
	return fmt.Sprintf("its selector is %q but the Application's is %q, and the selector of a Deployment cannot be changed",
		metav1.FormatLabelSelector(selector), FormatSelector(app.Selector()))
}

// Wants reports whether the spec asks for a child of a kind.
//
// Deprecated: Use the Wanted function of a row of [Table].
func Wants(app *v1alpha1.Application, kind *Kind) bool {
	return slices.ContainsFunc(Table, func(child *Child) bool { return child.Kind == kind && child.Wanted(app) })
}

// Intent returns the intent for the child of the given kind, or nil if the spec asks for no such child. The error wraps
// [ownership.ErrInvalid] if the child does not match the schema that the type converter has for the kind.
//
// Deprecated: Use [Build], which returns the intents of all children.
func (c *Children) Intent(types apimanagedfields.TypeConverter, kind string) (*ownership.Intent, error) {
	config, isField := map[string]any{DeploymentKind.Kind: c.Deployment, ServiceKind.Kind: c.Service}[kind]
	if row := RowOf(kind); !isField && row != nil && c.built != nil {
		config = (*c.built)[row.ID].config
	}
	if config == nil {
		return nil, nil
	}
	return intentOf(types, config, (*c.built)[RowOf(kind).ID].defaults)
}
