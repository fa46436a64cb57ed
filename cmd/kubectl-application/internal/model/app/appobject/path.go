package appobject

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// ParsePath parses a field path in the API server's notation. The error names the part of the path that does not match
// the object's schema.
func ParsePath(object ID, path string) (fieldpath.Path, error) {
	return ownership.ParsePath(TypesOf(object), object.GroupVersionKind(), path)
}
