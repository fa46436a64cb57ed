package desired

import (
	"reflect"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

var nameField = fieldpath.FieldNameElement("name")

// short returns the place in a short field that a child's field comes from, whatever the partial object sets. The row
// is nil if there is no such place.
func (s *Sources) short(kind string, path fieldpath.Path) (Source, *shortRow) {
	row, rest := shortRowAt(s.app, kind, path)
	switch {
	case row == nil, row.derived && row.source == nil:
		return Source{}, nil
	case row.derived:
		if source, exists := row.source(s.app, rest); exists {
			return source, row
		}
		return Source{}, nil
	}
	source := Source{Path: append(fieldpath.MakePathOrDie("spec", row.name), rest...), Held: true, Copied: true, Settable: true}
	if row.basic {
		source.Removable = !isRequiredInBasicField(row.name, rest)
		return source, row
	}
	whole := ownership.ValueAt(s.content(), source.Path[:2])
	if whole == nil {
		return Source{}, nil
	}
	source.Held = ownership.ValueAt(whole, rest) != nil
	source.Removable = source.Held && !isRequired(reflect.TypeFor[v1alpha1.ApplicationSpec](), source.Path[1:])
	return source, row
}

// isRequiredInBasicField reports whether a field is required in its parent. The path is relative to the short field.
func isRequiredInBasicField(name string, path fieldpath.Path) bool {
	if !strings.HasSuffix(name, "Probe") || len(path) == 0 {
		return name == "image"
	}
	last := path[len(path)-1]
	return last.FieldName != nil && slices.Contains(requiredProbeFields, *last.FieldName)
}

// requiredProbeFields lists the handlers, of which a probe needs one, and their required fields.
var requiredProbeFields = []string{"command", "exec", "grpc", "httpGet", "port", "tcpSocket"}

// isRequired reports whether a path in a Go type ends at a field without omitempty, which the CRD requires.
func isRequired(t reflect.Type, path fieldpath.Path) bool {
	switch {
	case len(path) == 0:
		return false
	case t.Kind() == reflect.Pointer:
		return isRequired(t.Elem(), path)
	case t.Kind() == reflect.Slice:
		return isRequired(t.Elem(), path[1:])
	case t.Kind() != reflect.Struct || path[0].FieldName == nil:
		return false
	}
	for _, field := range reflect.VisibleFields(t) {
		if name, options, _ := strings.Cut(field.Tag.Get("json"), ","); name == *path[0].FieldName {
			return len(path) == 1 && options == "" || isRequired(field.Type, path[1:])
		}
	}
	return false
}

// exposeSource returns the source of the Service's type. It is not removable, because there would be no Service.
func exposeSource(*v1alpha1.Application, fieldpath.Path) (Source, bool) {
	return Source{
		Path: fieldpath.MakePathOrDie("spec", "expose"), Held: true, Copied: true, Settable: true,
		Values: []string{string(v1alpha1.ExposeClusterIP), string(v1alpha1.ExposeNodePort), string(v1alpha1.ExposeLoadBalancer)},
	}, true
}

// servicePortSource returns the source of a path in the Service's ports. It is not removable, because the Service would
// have another port.
func servicePortSource(app *v1alpha1.Application, inList fieldpath.Path) (Source, bool) {
	if len(inList) > 1 && !isPortOf(app, ServiceKind.Kind, inList[:1]) {
		return Source{}, false
	}
	number := "port"
	if app.Spec.ServicePort != nil {
		number = "servicePort"
	}
	return portSource(inList, number, "name", "port", "targetPort")
}

// containerPortSource returns the source of a path in the main container's ports.
func containerPortSource(app *v1alpha1.Application, inList fieldpath.Path) (Source, bool) {
	if len(inList) == 2 && inList[1].Equals(nameField) {
		// The name is not removable, because the port would have the default name.
		return Source{Path: fieldpath.MakePathOrDie("spec", "portName"), Held: true, Copied: true, Settable: true}, true
	}
	port, isPort := portSource(inList, "port", "containerPort")
	port.Removable = port.Settable && app.Spec.Expose == "" && app.Spec.PortName == nil // expose and portName require spec.port
	return port, isPort
}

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
