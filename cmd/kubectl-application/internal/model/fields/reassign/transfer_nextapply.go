package reassign

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply"
)

// NextApply lists the transferred fields whose values the recipient's next apply changes.
type NextApply struct {
	Transfer *Transfer
	// Omitted are deleted, because the manifest lacks them. Overwritten have another value in the manifest, and Erased an
	// empty one.
	Omitted, Overwritten, Erased []string
	// LostCount is the live replica count if it falls back to its default, and otherwise nil. The lists do not repeat it.
	LostCount *int64
	// HasNullCount is set if the manifest has "replicas: null", which conflicts with any other owner of the count.
	HasNullCount bool
}

// NextApply compares the transferred fields with the recipient's manifest.
func (t *Transfer) NextApply(c *kube.Client, manifest *unstructured.Unstructured) (*NextApply, error) {
	intent, err := intentOf(c, toolapply.AsStored(manifest))
	if err != nil {
		return nil, err
	}
	// changes selects the fields that get a blank value, or those that get any other new value.
	changes := func(toBlank bool) func(fieldpath.Path) bool {
		return func(path fieldpath.Path) bool {
			desired, isSet := intent.Value(path)
			live := ownership.ValueAt(t.Live.Object, path)
			fields, isMap := desired.(map[string]any)
			staysBlank := toolapply.IsBlank(desired) && toolapply.IsBlank(live)
			if !isSet || staysBlank {
				return false
			}
			// The fields inside a list item or granular map are compared one by one.
			isListItem := path[len(path)-1].FieldName == nil
			isEmptyMap := isMap && len(fields) == 0
			if isListItem || isEmptyMap {
				return false
			}
			if isMap && !managedfields.Inside(intent.Fields(), path).Empty() {
				return false
			}
			return toolapply.IsBlank(desired) == toBlank && !value.Equals(value.NewValueInterface(desired), value.NewValueInterface(live))
		}
	}
	isOmitted := func(path fieldpath.Path) bool {
		return !managedfields.Holds(intent.Fields(), path) && !t.hasDefault(manifest, path)
	}
	next := &NextApply{Transfer: t, Omitted: t.paths(isOmitted), Overwritten: t.paths(changes(false)), Erased: t.paths(changes(true))}

	// A lost count gets a warning of its own.
	count, isNumber := ownership.ValueAt(t.Live.Object, toolapply.ReplicasPath).(int64)
	if isNumber && t.losesCount(manifest) {
		isCount := func(field string) bool { return field == toolapply.ReplicasPath.String() }
		next.LostCount = &count
		next.HasNullCount = intent.Fields().Has(toolapply.ReplicasPath)
		next.Omitted = slices.DeleteFunc(next.Omitted, isCount)
		next.Erased = slices.DeleteFunc(next.Erased, isCount)
	}
	return next, nil
}

// losesCount reports whether the recipient becomes the only owner of a replica count that its manifest lacks.
func (t *Transfer) losesCount(manifest *unstructured.Unstructured) bool {
	path := toolapply.ReplicasPath
	if !t.fields.Has(path) || t.hasDefault(manifest, path) || ownership.ValueAt(manifest.Object, path) != nil {
		return false
	}
	return !slices.ContainsFunc(managedfields.Recorded(t.Live).Owners(path), func(e managedfields.Entry) bool {
		return e.Name != t.From && e.Name != t.To.Name
	})
}

// hasDefault reports whether the API server restores a field's live value. It knows only workloads and Services. In other kinds,
// even an empty map can have a meaning, such as the selector of a disruption budget.
func (t *Transfer) hasDefault(manifest *unstructured.Unstructured, path fieldpath.Path) bool {
	kind := t.Live.GroupVersionKind().GroupKind()
	if kind.Group != "apps" && kind.Group != "batch" && kind.String() != "Service" {
		return false
	}
	if path.Equals(toolapply.ReplicasPath) {
		return ownership.ValueAt(t.Live.Object, path) == int64(1)
	}
	if last := len(path) - 1; path[last].Equals(fieldpath.FieldNameElement("imagePullPolicy")) { // its default follows the next image
		imagePath := append(path[:last].Copy(), fieldpath.FieldNameElement("image"))
		image, _ := ownership.ValueAt(manifest.Object, imagePath).(string)
		return ownership.ValueAt(t.Live.Object, path) == string(serverdefault.PullPolicy(image))
	}
	return toolapply.IsDefault(t.Live, path)
}
