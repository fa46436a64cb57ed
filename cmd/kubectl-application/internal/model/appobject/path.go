package appobject

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// ParsePath parses the path of one of the object's fields, in the API server's notation. The error says where the path leaves the schema.
func ParsePath(object ID, path string) (fieldpath.Path, error) {
	return ownership.ParsePath(TypesOf(object), object.GroupVersionKind(), path)
}
