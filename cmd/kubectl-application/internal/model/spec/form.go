package spec

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
)

var partialDeploymentPath = fieldpath.MakePathOrDie("spec", "deployment")

// shortFieldOf returns the short field that is copied to a field of the Deployment, or to one of its parents.
func shortFieldOf(app *v1alpha1.Application, path fieldpath.Path) (desired.ShortField, bool) {
	for _, field := range desired.ShortFields(app) {
		if field.Copied && field.Kind == desired.DeploymentKind && managedfields.IsWithin(path, field.Path) {
			return field, true
		}
	}
	return desired.ShortField{}, false
}

// ShortPath returns the path of a Deployment's field in the short form of an Application, or nil if it has none.
func ShortPath(app *v1alpha1.Application, path fieldpath.Path) fieldpath.Path {
	field, exists := shortFieldOf(app, path)
	if !exists {
		return nil
	}
	return slices.Concat(fieldpath.MakePathOrDie("spec", field.Name), path[len(field.Path):])
}

// LongPath returns the path of a Deployment's field in spec.deployment.
func LongPath(path fieldpath.Path) fieldpath.Path { return slices.Concat(partialDeploymentPath, path) }

// addToSpec returns the edits that add the live value of a conflicting field that the spec does not set. If the spec has
// other parts of the same short field, the value joins them. Otherwise the short form comes first, and the long form
// follows for a CustomResourceDefinition that lacks the short field.
func (c *conflict) addToSpec() (edits []*Edit) {
	field, hasShortForm := shortFieldOf(c.child.App, c.path)
	if !hasShortForm || c.excludedPath != nil || c.child.Object != appobject.Deployment {
		return nil
	}
	source, exists := c.child.Source(c.path)
	if !exists || source.Held {
		return nil
	}
	short := ShortPath(c.child.App, c.path)
	paths := []fieldpath.Path{short, LongPath(c.path)}
	if ownership.ValueAt(c.application.Object, short[:2]) != nil {
		paths = paths[:1]
	} else if ownership.ValueAt(c.application.Object, LongPath(field.Path)) != nil {
		paths = paths[1:]
	}
	for _, source.Path = range paths {
		if edit, err := add(c.application, source, c.child.LiveAt(c.path)); err == nil {
			edits = append(edits, edit)
		}
	}
	return edits
}
