package serverdefault

import (
	"cmp"
	"encoding/json"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Object is a live object whose values are compared with the defaults.
type Object struct {
	Kind schema.GroupKind
	// ValueAt returns the unstructured value of a field, or nil.
	ValueAt func(fieldpath.Path) any
}

// In returns the Object for unstructured content.
func In(kind schema.GroupKind, content map[string]any) Object {
	return Object{Kind: kind, ValueAt: func(path fieldpath.Path) any { return ownership.ValueAt(content, path) }}
}

// HasDefault reports whether a field is an empty map, or has the value that the API server fills in. The key of a list
// item never counts, because it identifies the item.
func (o Object) HasDefault(path fieldpath.Path) bool {
	live := o.ValueAt(path)
	if field := o.imageField(path); field != "" {
		image, _ := o.ValueAt(append(path[:len(path)-1].Copy(), fieldpath.FieldNameElement(field))).(string)
		return live == string(PullPolicy(image))
	}
	return MayBeDefault(path, live) || isInTable(o.Kind, path, live)
}

// MayBeChosen reports whether the API server may have chosen a field's value although it is no default now. It
// allocates node ports, and keeps the pull policy of an earlier image.
func (o Object) MayBeChosen(path fieldpath.Path) bool {
	return lastName(path) == "nodePort" || lastName(path) == "imagePullPolicy" || o.imageField(path) != ""
}

// imageField returns the name of the sibling that has the image, if a field is a pull policy.
func (o Object) imageField(path fieldpath.Path) string {
	switch row := rowOf(path); {
	case row == "containers.imagePullPolicy":
		return "image"
	case row == "image.pullPolicy" && o.Kind == Deployment:
		return "reference"
	}
	return ""
}

// MayBeDefault is like [Object.HasDefault] for a pod template or a Service port in an object of an unknown kind. The
// image is unknown too, so two pull policies count.
func MayBeDefault(path fieldpath.Path, live any) bool {
	row := rowOf(path)
	if row == "" {
		return false
	}
	if content, isMap := live.(map[string]any); isMap {
		return len(content) == 0
	}

	switch row {
	case "containers.imagePullPolicy":
		return live == "Always" || live == "IfNotPresent"
	case "spec.serviceAccount": // a copy of serviceAccountName, whose claim protects the value
		return true
	case "ports.targetPort":
		isLivePort := func(key value.Field) bool {
			return key.Name == "port" && value.Equals(key.Value, value.NewValueInterface(live))
		}
		return slices.ContainsFunc(ptr.Deref(path[len(path)-2].Key, nil), isLivePort)
	}
	return isInTable(anyKind, path, live)
}

func isInTable(kind schema.GroupKind, path fieldpath.Path, live any) bool {
	known, exists := table[kind][rowOf(path)]
	if !exists {
		return false
	}
	encoded, err := json.Marshal(live)
	return err == nil && string(encoded) == known
}

// rowOf returns the name that a field has in the table, or "" for a list item or its key.
func rowOf(path fieldpath.Path) string {
	if len(path) == 0 || path[len(path)-1].FieldName == nil || ownership.IsKey(path) {
		return ""
	}
	parent := lastName(path[:len(path)-1])
	return cmp.Or(sameType[parent], parent) + "." + lastName(path)
}

// lastName returns the last field name in a path. For a list item, that is the name of the list.
func lastName(path fieldpath.Path) string {
	for _, element := range slices.Backward(path) {
		if element.FieldName != nil {
			return *element.FieldName
		}
	}
	return ""
}

// HasDefault reports whether a field of a live object is an empty map, or has the value that the API server fills in. It knows
// the defaults of Deployments, Services and HorizontalPodAutoscalers. For other kinds, it knows those of [MayBeDefault].
func HasDefault(live *unstructured.Unstructured, path fieldpath.Path) bool {
	return In(live.GroupVersionKind().GroupKind(), live.Object).HasDefault(path)
}
