// Package oversized keeps large objects out of the cache. The cache holds a stub in their place, and a reconcile reads them from the API
// server. An object of 1.5 MiB, which is etcd's limit, can take more than ten times as much memory.
package oversized

import (
	"reflect"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Limit is the memory, in bytes, above which an object is oversized. An ordinary Deployment takes about 5 KiB.
const Limit = 128 << 10

// marker is the annotation of a stub. The API server rejects a key with a space, so no stored object has it.
const marker = "cached as a stub"

// Is reports whether an object is oversized, or is the stub of one.
func Is(object client.Object) bool { return IsStub(object) || exceeds(reflect.ValueOf(object)) }

// IsStub reports whether an object from the cache is the placeholder for an oversized one.
func IsStub(object client.Object) bool {
	_, marked := object.GetAnnotations()[marker]
	return marked
}

// Stub returns a small object of the same type that only identifies the given one. The stub of an Application also
// keeps the Service name, for the index, and a summary of the status, for the metrics.
func Stub(object client.Object) client.Object {
	stub, _ := reflect.TypeAssert[client.Object](reflect.New(reflect.TypeOf(object).Elem()))
	stub.SetNamespace(object.GetNamespace())
	stub.SetName(object.GetName())
	stub.SetUID(object.GetUID())
	stub.SetResourceVersion(object.GetResourceVersion())
	stub.SetGeneration(object.GetGeneration())
	stub.SetDeletionTimestamp(object.GetDeletionTimestamp())
	stub.SetAnnotations(map[string]string{marker: ""})
	if owner := metav1.GetControllerOf(object); owner != nil && !exceeds(reflect.ValueOf(owner)) {
		stub.SetOwnerReferences([]metav1.OwnerReference{*owner})
	}
	if app, isApplication := object.(*v1alpha1.Application); isApplication {
		small, _ := stub.(*v1alpha1.Application)
		summary := &small.Status
		small.Spec.ServiceName = app.Spec.ServiceName
		summary.Phase = app.Status.Phase
		for _, c := range app.Status.Conditions {
			if slices.Contains(v1alpha1.OwnConditions, c.Type) {
				summary.Conditions = append(summary.Conditions, metav1.Condition{Type: c.Type, Status: c.Status, Reason: c.Reason})
			}
		}
		summary.Conflicts = app.Status.Conflicts
		if exceeds(reflect.ValueOf(stub)) {
			summary.Conflicts = nil
		}
	}
	return stub
}

func exceeds(value reflect.Value) bool {
	remaining := Limit
	subtract(value, &remaining)
	return remaining < 0
}

// subtract reduces remaining by the memory that a value refers to, and stops once remaining is negative.
func subtract(value reflect.Value, remaining *int) {
	if *remaining < 0 {
		return
	}
	switch value.Kind() {
	case reflect.String:
		*remaining -= value.Len()
	case reflect.Pointer, reflect.Interface:
		if !value.IsNil() {
			*remaining -= int(value.Elem().Type().Size())
			subtract(value.Elem(), remaining)
		}
	case reflect.Struct:
		if value.Type() == timeType { // its location is shared
			return
		}
		for i := range value.NumField() { //nolint:modernize // Fields also builds the description of each field
			subtract(value.Field(i), remaining)
		}
	case reflect.Slice:
		*remaining -= value.Cap() * int(value.Type().Elem().Size())
		for i := 0; i < value.Len() && *remaining >= 0 && value.Type().Elem().Kind() != reflect.Uint8; i++ {
			subtract(value.Index(i), remaining)
		}
	case reflect.Map:
		const slotsPerEntry = 2
		*remaining -= slotsPerEntry * value.Len() * int(value.Type().Key().Size()+value.Type().Elem().Size())
		for entry := value.MapRange(); *remaining >= 0 && entry.Next(); {
			subtract(entry.Key(), remaining)
			subtract(entry.Value(), remaining)
		}
	default:
	}
}

var timeType = reflect.TypeFor[metav1.Time]()
