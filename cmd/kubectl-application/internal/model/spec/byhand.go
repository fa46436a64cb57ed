package spec

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// KeepRules says how to keep the live rules of a route.
const KeepRules = "The Application can express only the path prefix of a route's rules, in spec.route.pathPrefix. " +
	"To keep other rules, such as timeouts, detach the route as " + words.DetachPage + " describes"

// IsRules reports whether a path is that of a route's rules, which are its only field that is derived from the spec.
func IsRules(child *children.Child, path fieldpath.Path) bool {
	if !child.Object.Row().IsEntrance {
		return false
	}
	source, exists := child.Source(path)
	return exists && !source.Copied
}
