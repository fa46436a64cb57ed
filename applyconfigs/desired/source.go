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
	// Path is the path of the field in the Application. It begins with spec.
	Path fieldpath.Path
	// Partial names the partial object that contains Path, such as "spec.deployment". It is empty for a short field.
	Partial string
	// Held is true if the partial object sets the field. It is always true for a short field, even an unset one.
	Held bool
	// Copied is true if the child's field is a copy of the value at Path, and false if it is derived from that value.
	Copied bool
	// Settable is true if the value at Path can be chosen so that the child's field gets any given value. If Values is
	// not empty, only the values that it lists are possible.
	Settable bool
	Values   []string
	// Removable is true if the Application stays valid, and still has the child, without the field at Path.
	Removable bool
}

// Sources maps the fields of an Application's children to the fields of its spec. It encodes the spec only once for all
// lookups. It is not safe for concurrent use.
type Sources struct {
	app *v1alpha1.Application
	// content returns the Application as unstructured content, which is empty if a partial object is not valid JSON.
	content func() map[string]any
	// reserved caches the results of reservedFields by kind.
	reserved map[string][]reservation
}

// SourcesOf returns the Sources of an Application. The Application must not change while the result is in use.
func SourcesOf(app *v1alpha1.Application) *Sources {
	return &Sources{app: app, reserved: map[string][]reservation{}, content: sync.OnceValue(func() map[string]any {
		content, _ := ownership.ToContent(map[string]any{"spec": &app.Spec})
		return content
	})}
}

// Of returns the field of the spec that a child's field comes from: a short field, or a field in spec.deployment or
// spec.service. If the spec does not set the field but a partial object could, the source points into that object and
// Held is false. Of returns false for reserved fields, and for fields that follow from the Application's name or from
// the mere existence of the child.
func (s *Sources) Of(kind string, path fieldpath.Path) (Source, bool) {
	child := RowOf(kind)
	if child == nil {
		return Source{}, false
	}
	if child.partial == nil {
		return s.ofOptionalChild(child, path)
	}
	part, given := child.partial, child.partial.raw(&s.app.Spec)
	if len(path) == 0 || path[len(path)-1].Key != nil && path.Equals(mainContainer(s.app)) || ownership.IsKey(path) {
		return Source{}, false
	}
	short, isShort := shortSource(s.app, part.kind.Kind, path)
	if isShort && isPortOf(s.app, kind, path) {
		return short, true // even if the partial object sets other fields of that port
	}
	long := append(part.path(), path...)
	var value any
	if given != nil {
		value = ownership.ValueAt(s.content(), long)
	}
	// If the short field is set, the partial object can only have an empty value here, which counts as unset.
	if isShort && (value == nil || ownership.IsEmpty(value) && ownership.ValueAt(s.content(), short.Path) != nil) {
		return short, true
	}
	held := value != nil
	if !held && s.isReserved(kind, path) {
		return Source{}, false
	}
	return Source{Path: long, Partial: part.field, Held: held, Copied: true, Settable: true, Removable: held && !s.hasFirmDefault(kind, path)}, true
}

// ofOptionalChild implements Of for a child without a partial object, which is built from one field of the spec.
func (s *Sources) ofOptionalChild(child *Child, path fieldpath.Path) (Source, bool) {
	if !child.Wanted(s.app) || len(path) < 2 || !path[0].Equals(ReplicasPath[0]) || path[1].FieldName == nil {
		return Source{}, false
	}
	source := Source{Path: fieldpath.MakePathOrDie("spec", child.Field), Held: true}
	if slices.Contains(child.copied(s.app), *path[1].FieldName) {
		source.Path, source.Copied, source.Settable = append(source.Path, path[1:]...), true, true
	}
	return source, true
}

// hasFirmDefault reports whether a field of the Service has an operator default that does not give way to other managers.
func (s *Sources) hasFirmDefault(kind string, path fieldpath.Path) bool {
	if kind != ServiceKind.Kind {
		return false
	}
	all, yielding := operatorDefaults(s.app, kind)
	return all.Has(path) && !yielding.Has(path)
}

// ToSet returns the field of the spec to edit in order to change a desired field of a child. Usually that is the result
// of [Sources.Of]. For an operator default, such as a Service's selector, it is the field of the partial object that
// overrides the default.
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

// isReserved reports whether a field of a child is reserved, or is an annotation that another program keeps updating.
func (s *Sources) isReserved(kind string, path fieldpath.Path) bool {
	if s.reserved[kind] == nil {
		s.reserved[kind] = reservedFields(s.app, kind)
	}
	return Rewriter(path) != "" || slices.ContainsFunc(s.reserved[kind], func(r reservation) bool { return managedfields.IsWithin(path, r.path) })
}

// shortSource returns the short field that a child's field comes from, and false if there is none.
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
		port.Removable = port.Settable && app.Spec.Expose == "" && app.Spec.PortName == nil // expose and portName require spec.port
		return port, isPort
	case !slices.Contains(containerFields, *rest[0].FieldName):
		return Source{}, false
	}
	source.Path = append(fieldpath.MakePathOrDie("spec"), rest...)
	source.Removable = !isRequired(rest)
	return source, true
}

var nameField = fieldpath.MakePathOrDie("name")[0]

// mainContainer returns the path, in the Deployment, of the container that the short fields describe.
func mainContainer(app *v1alpha1.Application) fieldpath.Path {
	return fieldpath.MakePathOrDie("spec", "template", "spec", "containers", fieldpath.KeyByFields("name", app.ContainerName()))
}

// ImagePath returns the path to which spec.image is copied in the Deployment.
func ImagePath(app *v1alpha1.Application) fieldpath.Path {
	return append(mainContainer(app), fieldpath.FieldNameElement("image"))
}

// containerFields are the fields of the spec that are copied to the main container under the same names.
var containerFields = []string{
	"args", "command", "env", "envFrom", "image", "imagePullPolicy", "livenessProbe", "readinessProbe", "resources", "startupProbe",
}

// isRequired reports whether a field is required in its parent. The path is relative to the container.
func isRequired(path fieldpath.Path) bool {
	switch *path[0].FieldName {
	case "image":
		return true
	case "livenessProbe", "readinessProbe", "startupProbe":
		last := path[len(path)-1]
		return last.FieldName != nil && slices.Contains(requiredProbeFields, *last.FieldName)
	}
	return false
}

// requiredProbeFields lists the handlers, of which a probe needs one, and their required fields.
var requiredProbeFields = []string{"command", "exec", "grpc", "httpGet", "port", "tcpSocket"}

// portSource returns the source of a path that is relative to a list of ports. The list and its items come from the
// field of the spec that number names. The given fields of an item are derived from spec.port; its other fields have no
// source.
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

// isPortOf reports whether a path selects the list item that is generated from spec.port.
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
