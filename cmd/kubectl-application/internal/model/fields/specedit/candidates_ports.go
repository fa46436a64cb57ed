package specedit

import (
	"slices"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
)

var (
	servicePortsPath   = fieldpath.MakePathOrDie("spec", "ports")
	partialServicePath = fieldpath.MakePathOrDie("spec", "service")
	byNumberPath       = fieldpath.MakePathOrDie("spec", "targetPortsByNumber")
)

// portAt returns the port of the short fields from which an item of the conflicting child is generated, or nil.
func (c *conflict) portAt(item fieldpath.Path) *desired.SpecPort {
	list := servicePortsPath
	if c.child.Object == appobject.Deployment {
		image := desired.ImagePath(c.child.App)
		list = slices.Concat(image[:len(image)-1], fieldpath.MakePathOrDie("ports"))
	}
	if len(item) != len(list)+1 || !item[:len(list)].Equals(list) {
		return nil
	}
	if port, exists := desired.PortAt(c.child.App, c.child.Object.GroupVersionKind().Kind, item[len(list)]); exists {
		return &port
	}
	return nil
}

// rekeyItem returns the steps that give a list item in the spec the key of the live item.
func (c *conflict) rekeyItem(source desired.Source, item fieldpath.PathElement) []spec.Step {
	if item.Key == nil {
		return nil
	}
	if source.Copied {
		return c.rekey(source.Path, item)
	}
	port := c.portAt(c.excludedPath)
	if port == nil {
		return nil
	}
	steps, inPartial := c.renumber(port, item), spec.LongPath(c.excludedPath)
	if c.child.Object == appobject.Service {
		inPartial = slices.Concat(partialServicePath, c.excludedPath)
	}
	if len(steps) == 0 {
		return nil
	}
	// With its old key, an item that adds fields to the port would become another port.
	return append(steps, c.rekey(inPartial, item)...)
}

// rekey returns the steps that change the key of the list item at a place in the Application, if there is one.
func (c *conflict) rekey(place fieldpath.Path, item fieldpath.PathElement) (steps []spec.Step) {
	list, _ := ownership.ValueAt(c.application.Object, place[:len(place)-1]).([]any)
	index := ownership.IndexOf(list, place[len(place)-1])
	if index < 0 {
		return nil
	}
	// Address the item by index, because its key no longer finds it once one key field has changed.
	place = append(place[:len(place)-1].Copy(), fieldpath.PathElement{Index: &index})
	for _, key := range *item.Key {
		field := append(place.Copy(), fieldpath.FieldNameElement(key.Name))
		if number := spec.KeyValue(key); ownership.ValueAt(c.application.Object, field) != number {
			steps = append(steps, spec.Step{Path: field, After: number})
		}
	}
	return steps
}

// renumber returns the steps that copy the key of the conflicting child's live port into the short fields. The other child
// keeps its live values, because traffic passes through both.
func (c *conflict) renumber(port *desired.SpecPort, item fieldpath.PathElement) []spec.Step {
	var number int64
	var protocol corev1.Protocol
	for _, key := range *item.Key {
		if key.Value.IsString() {
			protocol = corev1.Protocol(key.Value.AsString())
		} else {
			number, _ = spec.KeyValue(key).(int64)
		}
	}
	if c.child.Object == appobject.Service {
		if protocol != port.Protocol {
			return nil
		}
		if port.IsMain() && number == int64(port.Port.Port) {
			return []spec.Step{{Path: port.Field("servicePort")}}
		}
		return []spec.Step{{Path: port.Field("servicePort"), After: number}}
	}
	steps := []spec.Step{{Path: port.Field("port"), After: number}}
	if protocol != port.Protocol {
		steps = append(steps, spec.Step{Path: port.Field("protocol"), After: string(protocol)})
	}
	if port.ServicePort == nil {
		return steps
	}
	return c.besideService(port, number, protocol, steps)
}

// besideService completes the steps that give a container port another key. It returns nil if they would change the live Service.
func (c *conflict) besideService(port *desired.SpecPort, number int64, protocol corev1.Protocol, steps []spec.Step) []spec.Step {
	app, live := c.child.App, c.livePortOfService(port)
	liveProtocol, _ := live["protocol"].(string)
	generatesNumber := port.Name == "" || app.Spec.TargetPortsByNumber
	isByNumber := generatesNumber && !c.isInPartialService(port.PathInService("targetPort"))
	switch {
	case protocol != port.Protocol && string(protocol) != liveProtocol, isByNumber && live["targetPort"] != number:
		return nil
	case port.IsMain() && app.Spec.ServicePort == nil && live["port"] != number:
		return append([]spec.Step{{Path: port.Field("servicePort"), After: int64(port.Port.Port)}}, steps...)
	}
	return steps
}

// livePortOfService returns the live Service's item for a port, also if its key has been changed. It is nil if there is none.
func (c *conflict) livePortOfService(port *desired.SpecPort) map[string]any {
	live := c.liveIn(appobject.Service, port.PathInService())
	if live == nil {
		live = c.liveIn(appobject.Service, append(servicePortsPath.Copy(), fieldpath.PathElement{Key: fieldpath.KeyByFields("name", *port.ServicePortName)}))
	}
	fields, _ := live.(map[string]any)
	return fields
}

func (c *conflict) isInPartialService(path fieldpath.Path) bool {
	return ownership.ValueAt(c.application.Object, slices.Concat(partialServicePath, path)) != nil
}

// portEdit returns the edit of the short fields that keeps a port's live name or target and changes nothing else, or nil. Unlike
// an item in spec.service, it does not repeat the port's number.
func (c *conflict) portEdit() candidate {
	last := len(c.path) - 1
	port := c.portAt(c.path[:last])
	if port == nil || port.ServicePort == nil || c.excludedPath != nil || c.path[last].FieldName == nil {
		return nil
	}
	source, _ := c.child.Source(c.path)
	name, live := *c.path[last].FieldName, c.child.LiveAt(c.path)
	var steps []spec.Step
	switch isService := c.child.Object == appobject.Service; {
	case source.Partial != "" || live == nil:
	case isService && name == "name":
		steps = []spec.Step{{Path: port.Field("servicePortName"), After: live}}
	case isService && name == "targetPort":
		steps = c.switchTargets()
	case name == "name" && c.livePortOfService(port)["name"] != live && !c.isInPartialService(port.PathInService("name")):
		// Ingresses and monitors refer to the name in the Service, which would otherwise follow.
		steps = []spec.Step{{Path: port.Field("name"), After: live}, {Path: port.Field("servicePortName"), After: *port.ServicePortName}}
	}
	return change(c.application, steps...)
}

// switchTargets returns the step that toggles spec.targetPortsByNumber, if every target that it changes gets its live value.
func (c *conflict) switchTargets() []spec.Step {
	isByNumber := c.child.App.Spec.TargetPortsByNumber
	for _, port := range desired.SpecPorts(c.child.App) {
		if port.ServicePort == nil || c.isInPartialService(port.PathInService("targetPort")) {
			continue
		}
		var target any = int64(port.Port.Port)
		if isByNumber && port.Name != "" {
			target = port.Name
		}
		path := port.PathInService("targetPort")
		isAffected := port.Name != "" || path.Equals(c.path)
		if isAffected && target != c.child.LiveAt(path) {
			return nil
		}
	}
	if isByNumber {
		return []spec.Step{{Path: byNumberPath}}
	}
	return []spec.Step{{Path: byNumberPath, After: true}}
}
