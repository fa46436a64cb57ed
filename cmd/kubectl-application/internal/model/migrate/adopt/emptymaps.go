package adopt

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// EmptyMaps returns the claims that a manager has made by applying "labels: {}" or "annotations: {}". The API server stores no empty
// map, so an apply of the first key creates the map, and conflicts with that claim. Nobody has set a value, so an adoption drops it.
func EmptyMaps(live *unstructured.Unstructured) *fieldpath.Set {
	absent := fieldpath.NewSet()
	for _, name := range []string{"labels", "annotations"} {
		if path := fieldpath.MakePathOrDie("metadata", name); ownership.ValueAt(live.Object, path) == nil {
			absent.Insert(path)
		}
	}
	return absent.Intersection(managedfields.Recorded(live).AllFields())
}

// IsEmptyMap reports whether the field of a conflict is one of EmptyMaps. A conflict on a value names its key.
func IsEmptyMap(field string) bool {
	return field == ".metadata.labels" || field == ".metadata.annotations"
}
