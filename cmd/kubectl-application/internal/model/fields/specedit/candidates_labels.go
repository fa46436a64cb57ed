package specedit

import (
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
)

var commonLabelsPath = fieldpath.MakePathOrDie("spec", "labels")

// labelPath returns the path in a child of the label that a field of spec.labels sets.
func labelPath(source desired.Source) fieldpath.Path {
	return slices.Concat(fieldpath.MakePathOrDie("metadata"), source.Path[1:])
}

// sharers returns the other children that get a label from the same field of the spec as this child.
func sharers(child *children.Child, source desired.Source) (others []appobject.ID) {
	if !managedfields.IsWithin(source.Path, commonLabelsPath) {
		return nil
	}
	for _, object := range appobject.Children {
		other, exists := child.Sources().Of(object.GroupVersionKind().Kind, labelPath(source))
		if object != child.Object && exists && object.Row().Wanted(child.App) && other.Path.Equals(source.Path) {
			others = append(others, object)
		}
	}
	return others
}

// ownLabel returns the place in the spec that overrides a field of spec.labels for one child, or nil if there is none.
func ownLabel(object appobject.ID, source desired.Source) fieldpath.Path {
	switch object {
	case appobject.Deployment:
		return spec.LongPath(labelPath(source))
	case appobject.Service:
		return slices.Concat(fieldpath.MakePathOrDie("spec", "serviceLabels"), source.Path[len(commonLabelsPath):])
	}
	return nil
}

// setForChild is like set, but changes spec.labels only if all children that get the label have the value already.
func (c *conflict) setForChild(source desired.Source, value any) candidate {
	if !slices.ContainsFunc(sharers(c.child, source), func(other appobject.ID) bool { return c.liveIn(other, labelPath(source)) != value }) {
		return set(c.application, source, value)
	}
	source.Path = ownLabel(c.child.Object, source)
	if source.Path == nil {
		return nil
	}
	return add(source, value)
}

// dropForChild is like drop, but the other children keep a label that leaves spec.labels.
func dropForChild(application *unstructured.Unstructured, child *children.Child, source desired.Source) candidate {
	edit := drop(application, source)
	if len(edit) == 0 {
		return nil
	}
	for _, other := range sharers(child, source) {
		place := ownLabel(other, source)
		if place == nil {
			return nil
		}
		edit = append(edit, spec.Step{Path: place, After: ownership.ValueAt(application.Object, source.Path)})
	}
	return edit
}
