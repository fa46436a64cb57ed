package toolapply

import (
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// Effect is the predicted outcome for one field.
type Effect string

// The effects. All except NotInManifest are problems.
const (
	// Fails means that the API server rejects the apply because of the field.
	Fails Effect = "Fails"
	// Overwritten means that the apply replaces or deletes another manager's value, or loses a list item.
	Overwritten Effect = "Overwritten"
	// Stays means that the field has left the manifest, but remains in the object.
	Stays Effect = "Stays"
	// ReplicasReset means that the replica count falls back to its default, because the manifest does not set it.
	ReplicasReset Effect = "ReplicasReset"
	// NotInManifest means that only other managers own the field, and that the apply leaves it alone.
	NotInManifest Effect = "NotInManifest"
)

// ReplicasPath is the path of a workload's replica count.
var ReplicasPath = fieldpath.MakePathOrDie("spec", "replicas")

// Finding is the prediction for one field.
type Finding struct {
	Effect Effect
	Path   fieldpath.Path
	Owners managedfields.Entries
	// Desired is the value in the manifest, of Excludes if that is set. For ReplicasReset it is the count afterwards.
	Desired, Live any
	// InManifest is set if the manifest has the field, even with the value null.
	InManifest bool
	// Excludes is the field of the manifest that cannot coexist with this one, if that is known.
	Excludes fieldpath.Path
	// SameValue is set if the API server would store the live value again, so that only the spelling differs.
	SameValue bool
	// NeedsOwner is set if the apply deletes the field unless a manager that the tool does not migrate takes it.
	NeedsOwner bool
	// NeedsMigration is set if the field belongs to the tool's own client-side entry, which the tool folds only after a
	// Server-Side Apply has succeeded.
	NeedsMigration bool
	// NeedsPatch is set if no apply removes the field, because it has no owner or the API server restores it as a default.
	// Excludes is then the field that must change in the same request. Neither path leads through a list.
	NeedsPatch bool
	// IsStringData is set for a key of a Secret's stringData. It is never stored, so it conflicts even with the same value.
	IsStringData bool
	// IsRepeated is set for a list item whose key occurs more than once. A client-side patch cannot tell the
	// occurrences apart, and a Server-Side Apply conflicts with their owner even for the same value.
	IsRepeated bool
	// IsLostItem is set for a list item of the manifest that a client-side patch drops, or merges with another one.
	IsLostItem bool
	// IsServiceAccount is set for a serviceAccountName that the API server restores from its alias serviceAccount.
	IsServiceAccount bool
	// IsDeletedByKubectl is set if the field, or a value inside it, is lost when the manager applies through kubectl.
	IsDeletedByKubectl bool
}

// Forecast is the prediction for one object.
type Forecast struct {
	Live     *unstructured.Unstructured
	Method   deploytools.Method
	Findings []Finding
	// Estimates are the reasons why the real outcome may differ. It is empty if dry runs have confirmed the findings.
	Estimates []string
	// Rejection is an error that the API server would return even after the conflicts have ended.
	Rejection error
}
