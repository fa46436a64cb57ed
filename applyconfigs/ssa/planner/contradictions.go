package planner

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Contradiction is a field that excludes another field of the same intent.
type Contradiction struct {
	Field, Beside fieldpath.Path
}

// Contradictions returns the fields of an intent that exclude one of the given fields of the same intent. An intent can
// contradict itself if it is merged from several sources, each of which is valid alone.
func Contradictions(intent *ownership.Intent, fields *fieldpath.Set) (found []Contradiction) {
	for _, r := range kindOf(intent).rules {
		switch r.(type) {
		case atMostOne, uniqueName:
		default:
			continue // the API server explains the other rules better
		}
		for _, e := range r.exclusions(intent.Alone(), fields, intent.Manager()) {
			switch {
			case e.conflictPath == nil:
				found = append(found, Contradiction{e.obstacle, e.desired[0]})
			case !e.conflictPath.Equals(e.obstacle): // a duplicate name, not a missing one
				found = append(found, Contradiction{e.conflictPath, e.desired[0]})
			}
		}
	}
	return found
}
