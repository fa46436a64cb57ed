package operatorapply

import (
	"errors"
	"fmt"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa"
)

// allocatedFields are the fields of a Service that have no default, because the API server allocates their values.
var allocatedFields = []string{"nodePort", "healthCheckNodePort", "clusterIP", "clusterIPs"}

const isAllocated = "is allocated by the API server"

func isAllocatedField(object *unstructured.Unstructured, path fieldpath.Path) bool {
	name := path[len(path)-1].FieldName
	return object.GetKind() == "Service" && name != nil && slices.Contains(allocatedFields, *name)
}

// releasedFields returns the fields that the operator would stop applying, each with the effect on its value.
func releasedFields(outcome *Outcome, plan *ssa.Plan) ([]ReleasedField, error) {
	var all []ReleasedField
	var failure error
	managed, applied, handedOver := managedfields.Decodable(plan.Live), managedfields.Decodable(outcome.Child.Live).Fields(fieldmanager.Operator), fieldpath.NewSet()
	for _, step := range plan.Steps {
		if step.Manager() == fieldmanager.Handover {
			handedOver = handedOver.Union(step.Fields())
		}
	}
	plan.Difference.Extra.Leaves().Iterate(func(path fieldpath.Path) {
		// The entry of an older operator also has the API server's defaults, whose values stay.
		isInherited := !applied.Has(path) && !handedOver.Has(path) &&
			reflect.DeepEqual(ownership.ValueAt(outcome.Before.Object, path), ownership.ValueAt(outcome.After.Object, path))
		if ownership.IsKey(path) || isInherited {
			return
		}
		path = withRemovedPort(outcome, path)
		if last := len(all) - 1; last >= 0 && all[last].Path.Equals(path) {
			return
		}
		then, err := effectOfRelease(outcome, path, managed, handedOver)
		failure = errors.Join(failure, err)
		all = append(all, ReleasedField{Field: path.String(), Path: path.Copy(), Effect: then, IsAllocated: then == isAllocated})
	})
	return all, failure
}

// withRemovedPort returns the path of the port with which a field leaves, or else the field's path. A port that gets another
// number is another list item, which has a name and a targetPort of its own.
func withRemovedPort(outcome *Outcome, path fieldpath.Path) fieldpath.Path {
	item := path[:len(path)-1]
	isPort := len(item) > 1 && item[len(item)-2].Equals(fieldpath.FieldNameElement("ports"))
	if isPort && ownership.ValueAt(outcome.After.Object, item) == nil {
		return item
	}
	return path
}

func effectOfRelease(outcome *Outcome, path fieldpath.Path, managed managedfields.Entries, handedOver *fieldpath.Set) (string, error) {
	after, exists, err := outcome.Child.Intent.LiveValue(outcome.After, path)
	if err != nil {
		return "", err
	}
	if handedOver.Has(path) {
		if outcome.Child.LiveAt(path) == int64(0) && after != int64(0) {
			return fmt.Sprintf("starts at the autoscaler's minimum, which %q owns until another manager writes it", fieldmanager.Handover.Name), nil
		}
		return fmt.Sprintf("keeps its value, which %q owns until another manager writes it", fieldmanager.Handover.Name), nil
	}
	if !exists && outcome.IsUnchecked {
		return "is removed, unless the API server fills it in", nil
	}
	if !exists {
		return "is removed", nil
	}
	for _, owner := range managed.Owners(path) {
		if owner.Manager != fieldmanager.Operator {
			return fmt.Sprintf("keeps its value, which %q owns too", owner.Name), nil
		}
	}
	if isAllocatedField(outcome.After, path) {
		if reflect.DeepEqual(after, outcome.Child.LiveAt(path)) {
			return "keeps its value, which is allocated", nil
		}
		return isAllocated, nil
	}
	return "falls back to the API server's default", nil
}
