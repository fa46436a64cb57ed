package desired

import (
	"errors"
	"fmt"
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/runtime"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// partialField describes a field of the spec that holds a partial object.
type partialField struct {
	kind *Kind
	// field is the path of the field in the Application, such as "spec.service".
	field string
	// raw returns the value of the field.
	raw func(*v1alpha1.ApplicationSpec) *runtime.RawExtension
	// needs is the field of the spec that must be set for the child to exist.
	needs string
	// ignored reports the fields of the merged child that the API server would silently ignore.
	ignored func(child map[string]any, problems *partial.InvalidError)
}

// The fields of the spec that hold partial objects.
const (
	deploymentField = "spec.deployment"
	serviceField    = "spec.service"
)

var (
	deploymentPartial = partialField{
		kind: DeploymentKind, field: deploymentField, ignored: ignoredDeploymentFields,
		raw: func(spec *v1alpha1.ApplicationSpec) *runtime.RawExtension { return spec.Deployment },
	}
	servicePartial = partialField{
		kind: ServiceKind, field: serviceField, needs: "spec.expose", ignored: ignoredServiceFields,
		raw: func(spec *v1alpha1.ApplicationSpec) *runtime.RawExtension { return spec.Service },
	}
)

// of returns the partial object of an Application. It returns nil if the field is unset, or if f is nil.
func (f *partialField) of(app *v1alpha1.Application) *runtime.RawExtension {
	if f == nil {
		return nil
	}
	return f.raw(&app.Spec)
}

// path returns the path of the field in the Application.
func (f *partialField) path() fieldpath.Path {
	return fieldpath.MakePathOrDie("spec", strings.TrimPrefix(f.field, "spec."))
}

// merge merges the partial object over config. It returns the result, which is config itself if there is nothing to
// merge, and the fields that the partial object sets. If the partial object is invalid, the error is a
// *partial.InvalidError with every problem, and the result must not be applied.
func (f *partialField) merge(types apimanagedfields.TypeConverter, app *v1alpha1.Application, config any) (merged any, stated *fieldpath.Set, err error) {
	none := fieldpath.NewSet()
	raw := f.of(app)
	if raw == nil || len(raw.Raw) == 0 {
		return config, none, nil
	}
	if config == nil {
		return nil, none, &partial.InvalidError{Problems: []partial.Problem{{
			Path: f.field, Message: fmt.Sprintf("without %[1]s there is no %[2]s: set %[1]s, or remove %[3]s", f.needs, f.kind.Kind, f.field),
		}}}
	}

	// Parse the partial object, and merge it.
	problems := &partial.InvalidError{}
	object, err := partial.Parse(types, *f.kind, f.field, raw.Raw)
	if err != nil && !errors.As(err, &problems) {
		return nil, none, err
	}
	suggestShortFields(problems)
	if object == nil {
		return config, none, problems.OrNil()
	}
	overlap, err := object.Overlap(config)
	if err != nil {
		return nil, none, err
	}
	child, err := object.MergeOver(config)
	if err != nil {
		return nil, none, err
	}
	if f.kind == DeploymentKind {
		overlap = overlap.Difference(emptyVariables(app))
		dropEmptyValuesBesideSources(app, child)
		dropEmptyGRPCServices(app, child)
		checkPartialImages(object, problems)
	}

	// Reject the fields that are reserved, that a short field sets too, or that would have no effect.
	f.checkReserved(app, object, problems)
	f.checkOverlap(app, overlap, problems)
	f.ignored(child.Object, problems)
	return child, object.Fields(), problems.OrNil()
}

// shortFieldFor maps paths that are common in the values of Helm charts, but that no Service has, to the spec's own fields.
var shortFieldFor = map[string]string{
	"spec.service.name":       "spec.serviceName",
	"spec.service.type":       "spec.expose",
	"spec.service.port":       "spec.servicePort",
	"spec.service.targetPort": "spec.port",
}

func suggestShortFields(invalid *partial.InvalidError) {
	for i, problem := range invalid.Problems {
		if short, exists := shortFieldFor[problem.Path]; exists {
			invalid.Problems[i].Message = "there is no such field; did you mean " + short + "?"
		}
	}
}

// ignoredDeploymentFields reports the deprecated field serviceAccount if it differs from serviceAccountName, which takes
// precedence.
func ignoredDeploymentFields(deployment map[string]any, problems *partial.InvalidError) {
	name := ownership.ValueAt(deployment, fieldpath.MakePathOrDie("spec", "template", "spec", "serviceAccountName"))
	old := fieldpath.MakePathOrDie("spec", "template", "spec", "serviceAccount")
	if value := ownership.ValueAt(deployment, old); name == nil || value == nil || value == name {
		return
	}
	problems.Add(partial.Problem{
		Path:    deploymentField + old.String(),
		Message: "it is a deprecated alias of serviceAccountName, which has a different value and takes precedence: remove it",
	})
}

// checkReserved reports the reserved fields that the partial object sets.
func (f *partialField) checkReserved(app *v1alpha1.Application, object *partial.Object, problems *partial.InvalidError) {
	for _, r := range reservedFields(app, f.kind.Kind) {
		if !managedfields.Holds(object.Fields(), r.path) {
			continue
		}
		repeatsFixedValue := r.fixedValue != nil && reflect.DeepEqual(object.Value(r.path), r.fixedValue)
		if !repeatsFixedValue {
			problems.Add(partial.Problem{Path: f.field + r.path.String(), Message: r.message})
		}
	}
}

// checkOverlap reports the fields that both the partial object and a short field set. They are rejected so that users
// need not remember a precedence rule. The operator's own defaults may be overridden.
func (f *partialField) checkOverlap(app *v1alpha1.Application, fields *fieldpath.Set, problems *partial.InvalidError) {
	defaults, _ := operatorDefaults(app, f.kind.Kind)
	sources := SourcesOf(app)
	fields.Iterate(func(path fieldpath.Path) {
		short, row := sources.short(f.kind.Kind, path)
		switch {
		case row == nil, !short.Held:
			// No short field sets this field.
		case row.common, row.derived && defaults.Has(path):
			// The partial object may override the fields that all children get, and the operator's defaults.
		case problems.Full():
			problems.More++
		default:
			remedy := "keep one of the two"
			if !short.Removable {
				remedy = "remove it here"
			}
			problems.Add(partial.Problem{
				Path:    f.field + partial.PathString(path),
				Message: fmt.Sprintf("spec.%s sets this field as well: %s", *short.Path[1].FieldName, remedy),
			})
		}
	})
}
