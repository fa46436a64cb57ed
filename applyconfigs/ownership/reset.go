package ownership

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// unownedFields never enter managedFields: they are the object's identity, or are written by the API server alone.
var unownedFields = fieldpath.NewSet(
	fieldpath.MakePathOrDie("apiVersion"),
	fieldpath.MakePathOrDie("kind"),
	fieldpath.MakePathOrDie("metadata"),
	fieldpath.MakePathOrDie("metadata", "name"),
	fieldpath.MakePathOrDie("metadata", "namespace"),
	fieldpath.MakePathOrDie("metadata", "creationTimestamp"),
	fieldpath.MakePathOrDie("metadata", "selfLink"),
	fieldpath.MakePathOrDie("metadata", "uid"),
	fieldpath.MakePathOrDie("metadata", "clusterName"),
	fieldpath.MakePathOrDie("metadata", "generation"),
	fieldpath.MakePathOrDie("metadata", "managedFields"),
	fieldpath.MakePathOrDie("metadata", "resourceVersion"),
)

var (
	resetByMain   = fieldpath.NewExcludeSetFilter(fieldpath.NewSet(fieldpath.MakePathOrDie("status")))
	resetByStatus = fieldpath.NewExcludeSetFilter(fieldpath.NewSet(
		fieldpath.MakePathOrDie("metadata"),
		fieldpath.MakePathOrDie("spec"),
	))
	resetByNone = fieldpath.NewExcludeSetFilter(fieldpath.NewSet())
)

// resetFilter returns a filter that drops the fields that the manager's endpoint ignores. The main resource ignores the
// status, and the status subresource ignores the metadata and the spec.
func resetFilter(manager managedfields.Manager) fieldpath.Filter {
	switch manager.Subresource {
	case "":
		return resetByMain
	case "status":
		return resetByStatus
	default:
		return resetByNone
	}
}
