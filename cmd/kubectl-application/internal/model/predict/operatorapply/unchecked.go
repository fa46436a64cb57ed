package operatorapply

import (
	"fmt"
	"maps"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/content"
)

// IfForbidden chooses what a prediction does if the user lacks the permission for the dry run of a child.
type IfForbidden int

const (
	// FailIfForbidden returns the API server's error.
	FailIfForbidden IfForbidden = iota
	// MergeIfForbidden merges that child locally, and sets Outcome.IsUnchecked. A denial by admission or a quota is still an error.
	MergeIfForbidden
)

// mergeLocally stands in for dryRun. Conflicts need no API server, and children.Check knows some of its validation.
func mergeLocally(outcome *Outcome) error {
	child := outcome.Child
	merged, err := outcome.action.Merged()
	if err != nil {
		return fmt.Errorf("merging without a dry run: %w", err)
	}
	if _, err := children.Check(child.App, merged); err != nil {
		return err
	}
	outcome.After, outcome.IsUnchecked = merged, true
	return nil
}

// ComparableBefore returns Before for a diff with After. If After is unchecked, it lacks the values that the API server would fill in
// again, such as the protocol of a renumbered port. The result then lacks them too, or the diff would show their removal.
func (o *Outcome) ComparableBefore() *unstructured.Unstructured {
	if !o.IsUnchecked || o.Before == nil {
		return o.Before
	}
	live := serverdefault.Object{Kind: o.Before.GroupVersionKind().GroupKind(), ValueAt: ownership.ValuesIn(o.Before.Object)}
	inAfter := ownership.ValuesIn(o.After.Object)
	isFilledInAgain := func(path fieldpath.Path) bool {
		if inAfter(path) != nil {
			return false
		}
		if _, isStruct := live.ValueAt(path).(map[string]any); isStruct { // any other empty one, such as emptyDir, is the user's choice
			return *path[len(path)-1].FieldName == "resources" && live.HasDefault(path)
		}
		return live.HasDefault(path) || isAllocatedField(o.Before, path)
	}

	// Remove those fields, and each struct that they leave empty.
	before := o.Before.DeepCopy()
	content.Replace(before.Object["spec"], fieldpath.MakePathOrDie("spec"), func(at fieldpath.Path, value any) any {
		fields, _ := value.(map[string]any)
		maps.DeleteFunc(fields, func(name string, field any) bool {
			path := append(at.Copy(), fieldpath.FieldNameElement(name))
			isEmptied := isEmptyStruct(field) && !isEmptyStruct(live.ValueAt(path))
			return isEmptied || isFilledInAgain(path)
		})
		return value
	})
	return before
}

func isEmptyStruct(value any) bool {
	fields, isStruct := value.(map[string]any)
	return isStruct && len(fields) == 0
}
