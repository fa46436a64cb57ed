package desired

import (
	"slices"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Source is the field of an Application's spec that a field of a child comes from, or could come from.
type Source struct {
	// Path begins with spec.
	Path fieldpath.Path
	// Partial is the field of the spec that holds the partial child that Path leads into, for instance spec.deployment, and
	// empty if Path leads into none.
	Partial string
	// Held: the partial child has the field. It is always true of other fields of the spec, set or not.
	Held bool
	// Copied: the field of the child is a copy of what stands at Path. Else it is made from that.
	Copied bool
	// Settable: by another value at Path, the Application can want any value that the field of the child has now. If Values
	// is not empty, it can be one of these only.
	Settable bool
	Values   []string
	// Removable: the Application is valid without what stands at Path, and still wants the child.
	Removable bool
}

// Sources finds the fields of an Application's spec that fields of its children come from. It reads the spec once, however many are
// asked for. It is for one goroutine.
type Sources struct {
	app *v1alpha1.Application
	// content is the Application as JSON has it, and empty if a partial child is not valid JSON.
	content func() map[string]any
	// reserved are the fields of children that are not for users to set, by kind, as far as they have been asked for.
	reserved map[string][]reservation
}

// SourcesOf returns the sources of an Application, which must not change meanwhile.
func SourcesOf(app *v1alpha1.Application) *Sources {
	return &Sources{app: app, reserved: map[string][]reservation{}, content: sync.OnceValue(func() map[string]any {
		content, _ := ownership.ToContent(map[string]any{"spec": &app.Spec})
		return content
	})}
}

// Of returns the field of the spec that the field of a child of that kind comes from: the short field, or the one in
// spec.deployment or spec.service. A field that comes from neither, but may be set in these, has a source that is not
// Held. It returns false for what follows from the Application's name, or from the very fact that there is a child, and
// for what is not for users to set.
func (s *Sources) Of(kind string, path fieldpath.Path) (Source, bool) {
	child := RowOf(kind)
	if child == nil {
		return Source{}, false
	}
	if child.partial == nil {
		return s.ofField(child, path)
	}
	part, given := child.partial, child.partial.raw(&s.app.Spec)
	if len(path) == 0 || path[len(path)-1].Key != nil && path.Equals(mainContainer(s.app)) || ownership.IsKey(path) {
		return Source{}, false
	}
	short, isShort := shortSource(s.app, part.kind.Kind, path)
	if isShort && isPortOf(s.app, kind, path) {
		return short, true // whatever else the partial child says of that port
	}
	long := append(part.path(), path...)
	var value any
	if given != nil {
		value = ownership.ValueAt(s.content(), long)
	}
	// Beside a short field the partial child can only have an empty value that counts as none.
	if isShort && (value == nil || ownership.IsEmpty(value) && ownership.ValueAt(s.content(), short.Path) != nil) {
		return short, true
	}
	held := value != nil
	if !held && s.isReserved(kind, path) {
		return Source{}, false
	}
	return Source{Path: long, Partial: part.field, Held: held, Copied: true, Settable: true, Removable: held && !s.hasFirmDefault(kind, path)}, true
}

// ofField is Of for a child that is built from one field of the spec.
func (s *Sources) ofField(child *Child, path fieldpath.Path) (Source, bool) {
	if !child.Wanted(s.app) || len(path) < 2 || !path[0].Equals(ReplicasPath[0]) || path[1].FieldName == nil {
		return Source{}, false
	}
	source := Source{Path: fieldpath.MakePathOrDie("spec", child.Field), Held: true}
	if slices.Contains(child.copied(s.app), *path[1].FieldName) {
		source.Path, source.Copied, source.Settable = append(source.Path, path[1:]...), true, true
	}
	return source, true
}

// hasFirmDefault reports whether the operator applies a field of the Service even if the spec does not set it, and does not give way.
func (s *Sources) hasFirmDefault(kind string, path fieldpath.Path) bool {
	if kind != ServiceKind.Kind {
		return false
	}
	all, decoration := byDefault(s.app, kind)
	return all.Has(path) && !decoration.Has(path)
}

// ToSet returns the field of the spec by which the Application can want another value of a child's field that it wants. Mostly the field
// comes from there. What the operator sets by default, such as a Service's selector, can be replaced in the partial child.
func (s *Sources) ToSet(kind string, path fieldpath.Path) (Source, bool) {
	source, exists := s.Of(kind, path)
	if !exists || source.Held && source.Settable {
		return source, exists
	}
	if !s.hasFirmDefault(kind, path) {
		return source, source.Held
	}
	return Source{Path: append(serviceOverride.path(), path...), Partial: serviceOverride.field, Copied: true, Settable: true}, true
}

// isReserved reports whether a field of a child is not for users to set.
func (s *Sources) isReserved(kind string, path fieldpath.Path) bool {
	if s.reserved[kind] == nil {
		s.reserved[kind] = reservedOf(s.app, kind)
	}
	return Rewriter(path) != "" || slices.ContainsFunc(s.reserved[kind], func(r reservation) bool { return managedfields.IsWithin(path, r.path) })
}

// shortSource returns the field of the spec outside spec.deployment and spec.service that a field comes from.
func shortSource(app *v1alpha1.Application, kind string, path fieldpath.Path) (Source, bool) {
	source := Source{Held: true, Copied: true, Settable: true, Removable: true}
	switch kind {
	case ServiceKind.Kind:
		switch {
		case path.Equals(fieldpath.MakePathOrDie("spec", "type")):
			source.Path = fieldpath.MakePathOrDie("spec", "expose")
			source.Values = []string{string(v1alpha1.ExposeClusterIP), string(v1alpha1.ExposeNodePort), string(v1alpha1.ExposeLoadBalancer)}
			source.Removable = false // there would be no Service
			return source, true
		case managedfields.IsWithin(path, fieldpath.MakePathOrDie("spec", "ports")) && (len(path) < 4 || isPortOf(app, kind, path[:3])):
			number := "port"
			if app.Spec.ServicePort != nil {
				number = "servicePort"
			}
			return portSource(path[2:], number, "name", "port", "targetPort") // not removable: the Service would have another port
		}
		return Source{}, false
	case DeploymentKind.Kind:
		if path.Equals(fieldpath.MakePathOrDie("spec", "replicas")) {
			source.Path = path
			return source, true
		}
	}
	main := mainContainer(app)
	if len(path) <= len(main) || !managedfields.IsWithin(path, main) {
		return Source{}, false
	}
	rest := path[len(main):]
	switch {
	case rest[0].FieldName == nil:
		return Source{}, false
	case *rest[0].FieldName == "ports" && len(rest) == 3 && rest[2].Equals(nameField):
		source.Path = fieldpath.MakePathOrDie("spec", "portName")
		source.Removable = false // it would have the default name
		return source, true
	case *rest[0].FieldName == "ports":
		port, isPort := portSource(rest[1:], "port", "containerPort")
		port.Removable = port.Settable && app.Spec.Expose == "" && app.Spec.PortName == nil // which need it
		return port, isPort
	case !slices.Contains(containerFields, *rest[0].FieldName):
		return Source{}, false
	}
	source.Path = append(fieldpath.MakePathOrDie("spec"), rest...)
	source.Removable = !isRequired(rest)
	return source, true
}

var nameField = fieldpath.MakePathOrDie("name")[0]

// mainContainer returns where the container that the spec describes is in the Deployment.
func mainContainer(app *v1alpha1.Application) fieldpath.Path {
	return fieldpath.MakePathOrDie("spec", "template", "spec", "containers", fieldpath.KeyByFields("name", app.ContainerName()))
}

// ImagePath returns where spec.image is in the Deployment.
func ImagePath(app *v1alpha1.Application) fieldpath.Path {
	return append(mainContainer(app), fieldpath.FieldNameElement("image"))
}

// containerFields are the fields of the spec that are those of the main container, under the same names.
var containerFields = []string{
	"args", "command", "env", "envFrom", "image", "imagePullPolicy", "livenessProbe", "readinessProbe", "resources", "startupProbe",
}

// isRequired reports whether a field of a container cannot be left out where what it is in stays.
func isRequired(path fieldpath.Path) bool {
	switch *path[0].FieldName {
	case "image":
		return true
	case "livenessProbe", "readinessProbe", "startupProbe":
		last := path[len(path)-1]
		return last.FieldName != nil && slices.Contains(requiredOfProbe, *last.FieldName)
	}
	return false
}

// requiredOfProbe are the handlers of a probe, which needs one, and what these need.
var requiredOfProbe = []string{"command", "exec", "grpc", "httpGet", "port", "tcpSocket"}

// portSource is that of a list of ports, or of an entry of it, whose number stands in a field of the spec, or of these fields
// of the entry, which follow from spec.port.
func portSource(inList fieldpath.Path, number string, fields ...string) (Source, bool) {
	source := Source{Path: fieldpath.MakePathOrDie("spec", "port"), Held: true}
	switch {
	case len(inList) < 2:
		source.Path = fieldpath.MakePathOrDie("spec", number)
		source.Settable = true
	case inList[1].FieldName == nil || !slices.Contains(fields, *inList[1].FieldName):
		return Source{}, false
	}
	return source, true
}

// isPortOf reports whether a path is that of the list item that spec.port makes.
func isPortOf(app *v1alpha1.Application, kind string, path fieldpath.Path) bool {
	item := path[len(path)-1]
	number := app.Spec.Port
	if kind == ServiceKind.Kind {
		number = app.ServicePort()
	}
	if number == nil || item.Key == nil {
		return false
	}
	return slices.ContainsFunc(*item.Key, func(key value.Field) bool { return key.Value.Unstructured() == int64(*number) }) &&
		slices.ContainsFunc(*item.Key, func(key value.Field) bool { return key.Value.Unstructured() == string(corev1.ProtocolTCP) })
}
