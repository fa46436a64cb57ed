package desired

import (
	"reflect"
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

var nameField = fieldpath.FieldNameElement("name")

// short returns the place in a short field that a child's field comes from, whatever the partial object sets. The row
// is nil if there is no such place.
func (s *Sources) short(kind string, path fieldpath.Path) (Source, *shortRow) {
	source, row := s.ownShort(kind, path)
	if !source.Held {
		if common, commonRow := s.commonShort(path); commonRow != nil {
			return common, commonRow
		}
	}
	return source, row
}

// commonShort is like short for the fields that every child gets. It returns only a place that the spec sets, because a
// new value there would change the other children too.
func (s *Sources) commonShort(path fieldpath.Path) (Source, *shortRow) {
	for i := range shortRows {
		row := &shortRows[i]
		if !row.common {
			continue
		}
		if root := row.path(s.app); len(path) > len(root) && path[:len(root)].Equals(root) {
			if place := append(fieldpath.MakePathOrDie("spec", row.name), path[len(root):]...); ownership.ValueAt(s.content(), place) != nil {
				return Source{Path: place, Held: true, Copied: true, Settable: true, Removable: true}, row
			}
		}
	}
	return Source{}, nil
}

// ownShort is like short for the fields of one kind of child.
func (s *Sources) ownShort(kind string, path fieldpath.Path) (Source, *shortRow) {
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
	if row.validatedByCRD {
		source.Removable = !isRequiredInShortField(row.name, rest)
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

// isRequiredInShortField reports whether the spec must keep the field at path inside the short field name: the image, or a
// required part of a probe.
func isRequiredInShortField(name string, path fieldpath.Path) bool {
	if name == "image" {
		return true
	}
	if !strings.HasSuffix(name, "Probe") || len(path) == 0 {
		return false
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
			if len(path) == 1 {
				return options == ""
			}
			return isRequired(field.Type, path[1:])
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
