package ownership

import (
	"reflect"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme" //nolint:depguard // it only lists the Go types of the built-in kinds
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// A manager has applied an empty value, and the live object does not show it. Either the value was omitted when the object
// was encoded, and another apply would change nothing, or the value has to be applied again:
//
//	desired value          Go type           built-in kind   custom resource
//	value: ""              string            omitted         omitted
//	storageClassName: ""   *string           omitted (1)     omitted (1)
//	hostNetwork: false     bool              omitted         changed
//	args: []               atomic list       omitted         changed
//	env: []                list with keys    omitted         omitted (2)
//	emptyDir: {}           *struct           changed         changed
//
// (1) Changed after AfterNulls, if the Go type is known.
// (2) Changed if the live object is unstructured, because it would show the list.

// AfterNulls returns a copy of the intent for a manager that may have applied nulls before. It affects an owned
// optional string, such as storageClassName, whose desired value is "" and that the live object lacks. After this call,
// the field counts as changed. Otherwise it counts as up to date, because the API server may have dropped the "", as it
// does with the fields of a disabled feature.
//
// For example, a manager has applied storageClassName: null, and now wants "". It already owns the field, so
// intent.Compare(live) finds no change, whereas intent.AfterNulls().Compare(live) does.
func (i *Intent) AfterNulls() *Intent {
	after := *i
	after.kind.afterNulls = true
	return &after
}

// omitted returns the candidates whose null or empty value changes the merged object, but not the stored one. A candidate
// is a field that the manager owns, or an empty list with keys. typedLive is the typed value of live, and merged is
// typedLive with the intent applied.
func (i *Intent) omitted(candidates *fieldpath.Set, live Object, typedLive, merged *typed.TypedValue) *fieldpath.Set {
	empty := i.fieldsWith(candidates, IsEmpty)
	omitted := i.droppedStrings(empty, typedLive)
	undecided := empty.Difference(omitted)
	if undecided.Empty() {
		return omitted
	}

	// Encode the merged object to see which empty values survive: emptyDir: {} does, and args: [] does not.
	stored, isExact, err := i.kind.stored(merged, live)
	if err != nil {
		return omitted // the API server rejects the apply
	}
	comparison, err := typedLive.Compare(stored)
	if err != nil {
		return omitted
	}
	storedChanges := comparison.Added.Union(comparison.Modified).Union(comparison.Removed)

	undecided.Difference(storedChanges).Iterate(func(path fieldpath.Path) {
		if i.addsEmptyStruct(path[:len(path)-1], storedChanges) {
			return // the field is the only trace of that struct, so it has to count as changed
		}
		if isExact || i.isOmittedInCustomResource(path) {
			omitted.Insert(path.Copy())
		}
	})
	return omitted
}

// droppedStrings returns the empty fields that are desired as "" and that the live object lacks. It returns none after
// AfterNulls, because the manager may then have applied a null instead.
func (i *Intent) droppedStrings(empty *fieldpath.Set, typedLive *typed.TypedValue) *fieldpath.Set {
	if i.kind.afterNulls || empty.Empty() {
		return fieldpath.NewSet()
	}
	liveContent := typedLive.AsValue().Unstructured()
	return managedfields.Select(empty, func(path fieldpath.Path) bool {
		return ValueAt(i.content(), path) == "" && !hasField(liveContent, path)
	})
}

// addsEmptyStruct reports whether the apply adds a struct that has only empty values. For example,
// securityContext: {sysctls: []} is stored as securityContext: {}.
func (i *Intent) addsEmptyStruct(path fieldpath.Path, storedChanges *fieldpath.Set) bool {
	return storedChanges.Has(path) && IsEmpty(Omit(ValueAt(i.content(), path), IsEmpty))
}

// isOmittedInCustomResource reports whether an empty value that a Go type hides counts as omitted, although the API server
// may store it. That holds only for an empty string, and for an empty list with keys, such as env: [].
func (i *Intent) isOmittedInCustomResource(path fieldpath.Path) bool {
	isListWithKeys := !i.fields.Has(path) // a field set has the items of such a list, but not the list itself
	return isListWithKeys || ValueAt(i.content(), path) == ""
}

// stored returns a merged object as a client would read it back, in the same Go type as live but without defaults. The
// result is exact only for built-in kinds: the Go type of a custom resource may hide an empty value that the API server
// stores.
func (k kind) stored(merged *typed.TypedValue, live Object) (stored *typed.TypedValue, isExact bool, err error) {
	content, _ := merged.AsValue().Unstructured().(map[string]any)
	goType := reflect.TypeOf(live).Elem()
	if _, isUnstructured := live.(*unstructured.Unstructured); isUnstructured {
		goType = scheme.Scheme.AllKnownTypes()[k.gvk]
		if !isBuiltIn(goType) {
			// A custom resource stores every value, so only another kind, such as an APIService, lacks an owned empty string.
			stored, err = k.typed(value.NewValueInterface(Omit(content, func(v any) bool { return v == "" })), typed.AllowDuplicates)
			return stored, false, err
		}
	}
	object, _ := reflect.TypeAssert[Object](reflect.New(goType))
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, object); err != nil {
		return nil, false, err
	}
	stored, err = k.live(object)
	return stored, isBuiltIn(goType), err
}

// hasField reports whether content has a field at a path, even if its value is null.
func hasField(content any, path fieldpath.Path) bool {
	parent, _ := ValueAt(content, path[:len(path)-1]).(map[string]any)
	_, exists := parent[ptr.Deref(path[len(path)-1].FieldName, "")]
	return exists
}

func isBuiltIn(goType reflect.Type) bool {
	return goType != nil && strings.HasPrefix(goType.PkgPath(), "k8s.io/api/")
}

// emptyLists returns the paths at which the intent applies an empty list. No manager owns an empty granular list, but a
// custom resource stores it.
func (i *Intent) emptyLists(paths *fieldpath.Set) *fieldpath.Set {
	return i.fieldsWith(resetFilter(i.manager).Filter(paths).Difference(unownedFields), func(desired any) bool {
		items, isList := desired.([]any)
		return isList && len(items) == 0
	})
}

// fieldsWith returns the paths for whose desired value matches returns true.
func (i *Intent) fieldsWith(paths *fieldpath.Set, matches func(desired any) bool) *fieldpath.Set {
	return managedfields.Select(paths, func(path fieldpath.Path) bool { return matches(ValueAt(i.content(), path)) })
}
