package ssa

import (
	"encoding"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"
)

// FromObject turns an object, such as an *appsv1.Deployment, into an apply configuration. It does not modify the object, and the result
// shares no memory with it. A nil pointer gives a nil configuration, which ApplySet skips.
//
// The kind comes from the scheme. An object must have its own apiVersion and kind only if it is unstructured, or if the scheme has its
// type under several kinds.
//
// FromObject drops the status, the metadata that the API server sets, nil values, and zero non-pointer fields that are tagged omitempty or
// omitzero, such as "targetPort: 0" and "resources: {}". It keeps pointers, list items, map values and fields without those tags, so
// "emptyDir: {}" and "ingress: [{}]" keep their meaning. A zero struct that is tagged omitempty stays if it has such a field, as in
// "tls: {enabled: false}", because Create stores that too. It adds no default. An unstructured object has no tags, so it keeps its zero values.
//
// A wholly zero spec of a type in k8s.io/api is left out, so an object with only metadata can label or annotate a live one. The zero spec
// of a NetworkPolicy stays, because it means "deny all".
//
// Pass an object that you have built. One that was read from the API server also has the defaults and the values of other managers, and
// the apply would claim them all.
//
// The result cannot express these values; use a generated apply configuration, or client.ApplyConfigurationFromUnstructured:
//   - 0, false, "" or an empty list or map in a non-pointer omitempty field. The field is released instead, so it gets its default or keeps
//     the value of another manager.
//   - In such a field, a zero struct with its own encoding, such as a Duration of 0s, or the "{}" that makes a custom resource get the
//     defaults inside it.
//   - null, except as a list item or inside a type with its own JSON encoding, such as runtime.RawExtension.
//   - The absence of a non-pointer field without those tags. Its zero value is applied and owned.
//   - A status, even for a kind without the status subresource.
//   - A string that is not valid UTF-8, except in the stringData of a Secret. Invalid bytes become U+FFFD.
func FromObject(scheme *runtime.Scheme, object client.Object) (runtime.ApplyConfiguration, error) {
	v := reflect.ValueOf(object)
	isNilPointer := v.Kind() == reflect.Pointer && v.IsNil()
	if object == nil || isNilPointer {
		return nil, nil
	}
	if scheme == nil {
		return nil, errors.New("ssa: the scheme is nil: pass the scheme of the client")
	}
	kind, err := apiutil.GVKForObject(object, scheme)
	if err != nil {
		return nil, fmt.Errorf("ssa: the kind of %T %q is unknown: add its type to the scheme, and set apiVersion and kind "+
			"if it is unstructured or has several kinds: %w", object, object.GetName(), err)
	}
	content, err := contentOf(object)
	if err != nil {
		return nil, fmt.Errorf("ssa: encoding %s: %w", identity{kind.GroupKind(), client.ObjectKeyFromObject(object)}, err)
	}
	delete(content, "status")
	if hasUnsetSpec(object) {
		delete(content, "spec")
	}
	metadata, _ := content["metadata"].(map[string]any)
	for _, name := range []string{
		"creationTimestamp", "deletionGracePeriodSeconds", "deletionTimestamp", "generation", "managedFields", "resourceVersion", "selfLink", "uid",
	} {
		delete(metadata, name)
	}
	result := &unstructured.Unstructured{Object: content}
	result.SetGroupVersionKind(kind)
	return client.ApplyConfigurationFromUnstructured(result), nil
}

// hasUnsetSpec reports whether an object has a spec of a built-in type that sets nothing.
func hasUnsetSpec(object client.Object) bool {
	v := reflect.Indirect(reflect.ValueOf(object))
	if v.Kind() != reflect.Struct {
		return false
	}
	field, hasSpec := layoutOf(v.Type()).fields["spec"]
	if !hasSpec {
		return false
	}
	spec, err := v.FieldByIndexErr(field.index)
	if err != nil || !spec.IsZero() {
		return false
	}
	return strings.HasPrefix(spec.Type().PkgPath(), "k8s.io/api/") && spec.Type().Name() != "NetworkPolicySpec"
}

// contentOf returns the set values of an object. It encodes by package json, as a client does: the unstructured converter differs for
// some embedded structs, tags and map keys.
func contentOf(object client.Object) (map[string]any, error) {
	var source any = object
	switch given := object.(type) {
	case runtime.Unstructured:
		source = given.UnstructuredContent()
	case *corev1.Secret:
		source = withBinaryData(given)
	}
	encoded, err := json.Marshal(source)
	if err != nil {
		return nil, err
	}
	var content map[string]any
	if err := utiljson.Unmarshal(encoded, &content); err != nil {
		return nil, err
	}
	dropUnset(reflect.ValueOf(source), content)
	return content, nil
}

// withBinaryData moves the stringData that JSON would corrupt into the data of a copy. Create keeps such bytes, because it sends protobuf.
func withBinaryData(secret *corev1.Secret) *corev1.Secret {
	result := secret
	for key, text := range secret.StringData {
		if utf8.ValidString(text) {
			continue
		}
		if result == secret {
			result = secret.DeepCopy()
		}
		if result.Data == nil {
			result.Data = map[string][]byte{}
		}
		result.Data[key] = []byte(text)
		delete(result.StringData, key)
	}
	return result
}

// dropUnset removes from content, which is the decoded JSON of v, the members that stand for unset Go values.
func dropUnset(v reflect.Value, content any) {
	members, _ := content.(map[string]any)
	items, _ := content.([]any)
	if len(members) == 0 && len(items) == 0 {
		return
	}
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	if !v.IsValid() {
		return
	}
	switch layout := layoutOf(v.Type()); {
	case layout.encodesItself:
		// Its JSON does not follow its Go fields, so it stays as it is.
	case v.Kind() == reflect.Struct:
		dropUnsetFields(v, layout.fields, members)
	case v.Kind() == reflect.Map:
		dropUnsetEntries(v, members)
	case v.Kind() == reflect.Slice, v.Kind() == reflect.Array:
		for i := range min(len(items), v.Len()) {
			dropUnset(v.Index(i), items[i])
		}
	}
}

func dropUnsetFields(v reflect.Value, fields map[string]jsonField, members map[string]any) {
	for name, member := range members {
		field, known := fields[name]
		value, err := v.FieldByIndexErr(field.index)
		if !known || err != nil {
			continue
		}
		dropUnset(value, member)
		// Package json never omits a struct for omitempty. One with a member left, such as a required false, is kept as Create keeps it.
		inner, isObject := member.(map[string]any)
		isUnset := isObject && len(inner) == 0
		if layoutOf(value.Type()).encodesItself {
			isUnset = value.IsZero()
		}
		isOmitted := field.omitEmpty && value.Kind() == reflect.Struct && isUnset
		if member == nil || isOmitted {
			delete(members, name)
		}
	}
}

func dropUnsetEntries(v reflect.Value, members map[string]any) {
	element := v.Type().Elem()
	if element.Kind() == reflect.String {
		return // labels and annotations need no visit
	}
	for key, value := range v.Seq2() {
		name := key.String()
		if key.Kind() != reflect.String {
			name = fmt.Sprint(key)
		}
		switch member, found := members[name]; {
		case !found:
			// The key has an encoding of its own, so its member cannot be identified.
		case member != nil:
			dropUnset(value, member)
		case element == reflect.TypeFor[[]byte]():
			members[name] = "" // Create stores an empty value for such a key of a Secret
		default:
			delete(members, name)
		}
	}
}

// jsonLayout describes how package json encodes a type.
type jsonLayout struct {
	encodesItself bool
	// fields has the fields of a struct by their JSON names, with those of its inlined structs.
	fields map[string]jsonField
}

type jsonField struct {
	index     []int
	omitEmpty bool
}

// layouts maps a reflect.Type to its *jsonLayout.
var layouts sync.Map

func layoutOf(t reflect.Type) *jsonLayout {
	if known, found := layouts.Load(t); found {
		return known.(*jsonLayout)
	}
	pointer := reflect.PointerTo(t)
	layout := &jsonLayout{fields: map[string]jsonField{}}
	layout.encodesItself = pointer.Implements(reflect.TypeFor[json.Marshaler]()) || pointer.Implements(reflect.TypeFor[encoding.TextMarshaler]())
	if t.Kind() == reflect.Struct {
		layout.addFields(nil, t)
	}
	layouts.Store(t, layout)
	return layout
}

// addFields adds the fields of the last of the nested structs, which is at the given index. A field hides deeper ones of its name.
func (l *jsonLayout) addFields(at []int, nested ...reflect.Type) {
	for field := range nested[len(nested)-1].Fields() {
		tag := field.Tag.Get("json")
		index := slices.Concat(at, field.Index)
		inner := field.Type
		options := strings.Split(tag, ",")
		if inner.Kind() == reflect.Pointer {
			inner = inner.Elem()
		}
		name := options[0]
		embedded := field.Anonymous && inner.Kind() == reflect.Struct
		switch {
		case tag == "-", !field.IsExported() && !embedded:
			continue
		case name == "" && embedded:
			if !slices.Contains(nested, inner) {
				l.addFields(index, append(nested, inner)...)
			}
			continue
		case name == "":
			name = field.Name
		}
		if other, taken := l.fields[name]; !taken || len(index) < len(other.index) {
			l.fields[name] = jsonField{index, slices.Contains(options[1:], "omitempty")}
		}
	}
}
