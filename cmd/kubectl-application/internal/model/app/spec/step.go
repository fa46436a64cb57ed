package spec

import "sigs.k8s.io/structured-merge-diff/v6/fieldpath"

// Step is a change of one field. Before is nil if the step adds the field, and After is nil if it removes the field.
type Step struct {
	Path          fieldpath.Path
	Before, After any
}
