package manifest

import (
	"fmt"
	"io"
	"maps"
	"reflect"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/kustomize"
)

// WarnOfKustomize prints a warning for each Application that kustomize leaves on an old image or an old configuration.
// The objects are those of all files of the input.
func (i *Input) WarnOfKustomize(out io.Writer, objects []Object) {
	for _, warning := range slices.Concat(i.missedFields(objects), outdatedHashes(objects)) {
		fmt.Fprintln(out, "Warning: "+printable.Text(warning))
	}
}

func applicationsIn(objects []Object) []Object {
	return slices.DeleteFunc(slices.Clone(objects), func(o Object) bool { return !o.IsApplication() })
}

// missedFields describes the fields that the operator's configuration would change in the result of --kustomize.
func (i *Input) missedFields(objects []Object) []string {
	built := applicationsIn(objects)
	if i.kustomize == "" || len(built) == 0 {
		return nil
	}
	all, err := buildConfigured(i.kustomize)
	configured := applicationsIn(all)
	if err != nil || len(configured) != len(built) {
		return nil // the user's own build has succeeded, and nothing is known against it
	}

	var warnings []string
	for n, app := range built {
		fields := differingFields("spec", app.Object["spec"], configured[n].Object["spec"])
		if len(fields) > 0 {
			warnings = append(warnings, fmt.Sprintf("%s: kustomize does not update %s of Application %s, "+
				"because its configuration for Applications is missing or outdated. To correct that, %s", i.kustomize, strings.Join(fields, ", "), app.GetName(), kustomize.AddConfiguration))
		}
	}
	return warnings
}

// differingFields returns the paths at which two values differ. It ignores labels, because a kustomization may rightly
// keep its labels off the children.
func differingFields(field string, a, b any) []string {
	if field == "spec.labels" || field == "spec.podLabels" || reflect.DeepEqual(a, b) {
		return nil
	}
	var fields []string
	switch a := a.(type) {
	case map[string]any:
		b, _ := b.(map[string]any)
		names := sets.KeySet(a).Insert(slices.Collect(maps.Keys(b))...)
		for _, name := range sets.List(names) {
			fields = append(fields, differingFields(field+"."+name, a[name], b[name])...)
		}
	case []any:
		b, _ := b.([]any)
		for n := range min(len(a), len(b)) {
			fields = append(fields, differingFields(fmt.Sprintf("%s[%d]", field, n), a[n], b[n])...)
		}
	default:
		fields = []string{field}
	}
	return fields
}

// outdatedHashes describes the references to a generated ConfigMap or Secret that the objects have only under another hash.
func outdatedHashes(objects []Object) []string {
	type generator struct{ kind, plainName string }
	generated := map[generator][]Object{}
	for _, object := range objects {
		if plain, isGenerated := kustomize.PlainName(object.GetKind(), object.GetName()); isGenerated {
			key := generator{object.GetKind(), plain}
			generated[key] = append(generated[key], object)
		}
	}

	var warnings []string
	for _, app := range applicationsIn(objects) {
		for _, reference := range kustomize.GeneratedReferences(app.Object) {
			var names []string
			for _, object := range generated[generator{reference.Kind, reference.PlainName}] {
				if appobject.SameNamespace(object.Unstructured, app.Unstructured) {
					names = append(names, object.GetName())
				}
			}
			if len(names) > 0 && !slices.Contains(names, reference.Name) {
				warnings = append(warnings, fmt.Sprintf("%s: %s of Application %s refers to %s %s, but the files have %s, so the pods keep the old content. %s",
					app.Origin, reference.Field, app.GetName(), reference.Kind, reference.Name, names[0], reference.Remedy()))
			}
		}
	}
	return warnings
}
