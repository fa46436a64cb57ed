package spec

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
)

var (
	portField        = fieldpath.MakePathOrDie("spec", "port")
	servicePortField = fieldpath.MakePathOrDie("spec", "servicePort")
)

// rekeyItem returns the steps that give a port in the spec the key of the live list item.
func (c *conflict) rekeyItem(source desired.Source, item fieldpath.PathElement) []Step {
	var steps []Step
	if item.Key == nil {
		return nil
	}
	if !source.Copied {
		return c.changePortNumber(item)
	}
	// Address the item by index, because its key no longer finds it once one key field has changed.
	place := source.Path
	list, _ := ownership.ValueAt(c.application.Object, place[:len(place)-1]).([]any)
	index := ownership.IndexOf(list, place[len(place)-1])
	place = append(place[:len(place)-1].Copy(), fieldpath.PathElement{Index: &index})
	for _, key := range *item.Key {
		field := append(place.Copy(), fieldpath.FieldNameElement(key.Name))
		if number := key.Value.Unstructured(); ownership.ValueAt(c.application.Object, field) != number {
			steps = append(steps, Step{Path: field, After: number})
		}
	}
	return steps
}

// changePortNumber returns the steps that copy the conflicting child's live port number into the spec. The other child
// keeps its own number, because traffic passes through both.
func (c *conflict) changePortNumber(item fieldpath.PathElement) []Step {
	var number any
	for _, key := range *item.Key {
		if key.Name == "port" || key.Name == "containerPort" {
			number = key.Value.Unstructured()
		}
	}
	app := c.child.App
	switch isExposed := app.Spec.Expose != ""; {
	case c.child.Object == appobject.Service:
		return []Step{{Path: servicePortField, After: number}}
	case isExposed && app.PortName() == "":
		return nil // the Service targets the port by number, so its target would change too
	case isExposed && app.Spec.ServicePort == nil:
		return []Step{{Path: servicePortField, After: int64(*app.Spec.Port)}, {Path: portField, After: number}}
	}
	return []Step{{Path: portField, After: number}}
}
