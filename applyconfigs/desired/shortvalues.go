package desired

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
)

// shortFieldValues holds the values of the short fields that are set, as JSON by name.
type shortFieldValues map[string]json.RawMessage

// shortFieldValuesOf returns the short fields of an Application.
func shortFieldValuesOf(app *v1alpha1.Application) (shortFieldValues, error) {
	spec := app.Spec
	spec.Deployment, spec.Service = nil, nil
	spec.Selector = nil // the builders use app.Selector, which also has the default
	shortOnly := spec.DeepCopy()
	dropNullQuantities(shortOnly)
	values, err := convert[shortFieldValues](shortOnly)
	if err != nil {
		return nil, fmt.Errorf("pod with container %s of Application %s/%s: %w", app.ContainerName(), app.Namespace, app.Name, err)
	}
	return *values, nil
}

// asChild returns the content of a child with the values of its parsed rows at their paths.
func (v shortFieldValues) asChild(app *v1alpha1.Application, kind *Kind) map[string]any {
	content := map[string]any{}
	for i := range shortRows {
		if row := &shortRows[i]; v[row.name] != nil && row.childKind() == kind && row.isParsed() {
			objectAt(content, row.in(app))[row.childName()] = v[row.name]
		}
	}
	return content
}

// objectAt returns the object at a path, which it creates if necessary. A list on the path has only the selected item.
func objectAt(object map[string]any, path fieldpath.Path) map[string]any {
	for len(path) > 0 {
		name := *path[0].FieldName
		path = path[1:]
		inner := map[string]any{}

		// Descend into an object.
		if len(path) == 0 || path[0].Key == nil {
			if existing, exists := object[name].(map[string]any); exists {
				inner = existing
			}
			object[name] = inner
			object = inner
			continue
		}

		// Descend into the only item of a list, and give it its keys.
		if items, exists := object[name].([]map[string]any); exists {
			inner = items[0]
		}
		for _, key := range *path[0].Key {
			inner[key.Name] = key.Value.Unstructured()
		}
		object[name] = []map[string]any{inner}
		object = inner
		path = path[1:]
	}
	return object
}

// parse passes the short fields of a child through the parser and the checks of its partial object, so that both forms obey
// the same rules and give the same child. It replaces the values by their normal forms, adds the problems under the names of
// the short fields, and returns the fields that they set in the child. It skips the fields that the CRD validates.
func (v shortFieldValues) parse(types apimanagedfields.TypeConverter, app *v1alpha1.Application, child *Row, invalid *partial.InvalidError) (*fieldpath.Set, error) {
	content := v.asChild(app, child.Kind)
	if len(content) == 0 {
		return fieldpath.NewSet(), nil
	}
	raw, err := json.Marshal(content)
	if err != nil {
		return nil, fmt.Errorf("encoding the short fields: %w", err)
	}
	problems := &partial.InvalidError{}
	object, err := partial.Parse(types, *child.Kind, child.partial.field, raw)
	if err != nil && !errors.As(err, &problems) {
		return nil, err
	}
	stated := fieldpath.NewSet()
	if object != nil {
		stated = object.Fields()
		child.partial.checkReserved(app, object, problems)
	}
	for i := range problems.Problems {
		problems.Problems[i].Path = shortSpelling(app, child, problems.Problems[i].Path)
	}
	invalid.Join(problems)
	return stated, v.replace(app, child.Kind, object)
}

// replace sets the parsed fields to their values in a partial object, which may be nil.
func (v shortFieldValues) replace(app *v1alpha1.Application, kind *Kind, object *partial.Object) (err error) {
	for _, row := range shortRows {
		if !row.isParsed() || row.childKind() != kind || v[row.name] == nil {
			continue
		}
		delete(v, row.name)
		if object == nil {
			continue
		}
		if value := object.Value(row.path(app)); value != nil {
			v[row.name], err = json.Marshal(value)
			if err != nil {
				return fmt.Errorf("encoding spec.%s: %w", row.name, err)
			}
		}
	}
	return nil
}

// shortSpelling turns the path of a problem in a partial object into the path of the short field. A problem of all
// fields together, such as their size, belongs to the spec.
func shortSpelling(app *v1alpha1.Application, child *Row, long string) string {
	for _, row := range shortRows {
		rest, isWithin := strings.CutPrefix(long, child.partial.field+partial.PathString(row.path(app)))
		endsAtField := rest == "" || slices.Contains([]byte(".["), rest[0])
		if isWithin && endsAtField && row.childKind() == child.Kind {
			return "spec." + row.name + rest
		}
	}
	return "spec"
}

// dropNullQuantities removes the resources of containers and volumes whose quantity is null, which would be encoded as "0".
func dropNullQuantities(spec *v1alpha1.ApplicationSpec) {
	if resources := spec.Resources; resources != nil {
		dropNulls(resources.Limits, resources.Requests)
	}
	for i := range spec.InitContainers {
		if resources := spec.InitContainers[i].Resources; resources != nil {
			dropNulls(resources.Limits, resources.Requests)
		}
	}
	for i := range spec.Volumes {
		if ephemeral := spec.Volumes[i].Ephemeral; ephemeral != nil && ephemeral.VolumeClaimTemplate != nil {
			resources := &ephemeral.VolumeClaimTemplate.Spec.Resources
			dropNulls(resources.Limits, resources.Requests)
		}
	}
}

func dropNulls(lists ...corev1.ResourceList) {
	for _, list := range lists {
		maps.DeleteFunc(list, func(_ corev1.ResourceName, q resource.Quantity) bool { return isNull(q) })
	}
}

// isNull reports whether a quantity is null or absent. A null decodes to the zero Quantity, whereas "0" does not.
func isNull(q resource.Quantity) bool { return q == resource.Quantity{} }
