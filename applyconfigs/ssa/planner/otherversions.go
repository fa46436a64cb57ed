package planner

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// DiagnoseConflict finds the owners behind the causes of a conflict that the plan did not predict. Only the API server
// can convert between API versions, so the plan ignores managers that wrote at another version. The result is nil if a
// cause has no such owner, which means that live is out of date.
func DiagnoseConflict(intent *ownership.Intent, live ownership.Object, causes []metav1.StatusCause) []Exclusion {
	version := intent.GroupVersionKind().GroupVersion().String()
	owners := map[string][]ownership.Conflict{}
	for _, entry := range managedfields.Recorded(live) {
		if entry.APIVersion != version && entry.Manager != intent.Manager() {
			entry.Fields.Iterate(func(path fieldpath.Path) {
				owners[path.String()] = append(owners[path.String()], ownership.NewConflict(path, entry))
			})
		}
	}
	var found []Exclusion
	for _, cause := range causes {
		if len(owners[cause.Field]) == 0 {
			return nil
		}
		found = append(found, Exclusion{conflicts: owners[cause.Field]})
	}
	return found
}
