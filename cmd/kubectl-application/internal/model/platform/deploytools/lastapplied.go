package deploytools

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utiljson "k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// LastApplied returns the manifest that client-side kubectl has recorded in an object, and whether the object has that
// annotation. The manifest is empty if there is none, and also beside an error.
func LastApplied(live metav1.Object) (manifest map[string]any, isRecorded bool, err error) {
	text := live.GetAnnotations()[corev1.LastAppliedConfigAnnotation]
	if text == "" {
		return map[string]any{}, false, nil
	}
	if err := utiljson.Unmarshal([]byte(text), &manifest); err != nil || manifest == nil {
		return map[string]any{}, true, err
	}
	return manifest, true, nil
}

// InAppliedManifest returns a function that reports whether a manifest that was applied to an object has a field, client-side
// or server-side. An Update entry proves nothing, because it also owns the defaults and the values of admission.
func InAppliedManifest(live metav1.Object) func(fieldpath.Path) bool {
	clientSide, _, _ := LastApplied(live) // an annotation that cannot be decoded has no field
	serverSide := managedfields.Recorded(live).Filter(func(e managedfields.Entry) bool {
		return e.Operation == metav1.ManagedFieldsOperationApply && !AppliesLiveObject(e.Name)
	}).AllFields()
	return func(path fieldpath.Path) bool {
		return serverSide.Has(path) || ownership.ValueAt(clientSide, path) != nil
	}
}

// HasObsoleteRecord reports whether an adoption must remove kubectl's record of an object's old manifest. With that record,
// "kubectl apply --prune" deletes the object, and the apply of an export resets its replica count. It stays if another tool tracks
// the object, because Argo CD applies client-side too. Helm's label alone is from a rendered chart, which kubectl has applied.
func HasObsoleteRecord(live metav1.Object) bool {
	_, isRecorded := live.GetAnnotations()[corev1.LastAppliedConfigAnnotation]
	isTracked := IsReleased(live) || slices.ContainsFunc(Of(live), func(t *Tool) bool { return t != Helm })
	return isRecorded && !isTracked
}
