package desired

import (
	"slices"
	"sync"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// A child's field comes from a short field, such as spec.image, or from a partial object, such as spec.deployment. For
// example, this Application's image, port and priority class come from short fields, and paused from the partial object:
//
//	spec:
//	  image: nginx
//	  port: 8080
//	  priorityClassName: high
//	  deployment:
//	    spec:
//	      paused: true
//	      template: {spec: {priorityClassName: ""}}

// Source is the field of an Application's spec that a field of a child comes from, or could come from.
type Source struct {
	// Path is the path of the field in the Application. It begins with spec.
	Path fieldpath.Path
	// Partial names the partial object that contains Path, such as "spec.deployment". It is empty for a short field.
	Partial string
	// Held is true if the spec sets the field. It is always true for the replicas, the ports, the type of the Service,
	// and the main container's image, pull policy, command, arguments, environment, resources and probes.
	//
	// For example, the source of a Deployment's spec.paused is spec.deployment.spec.paused. If the Application has no value
	// there, Held is false, and Path only says where a value could go.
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
// spec.service. If the spec does not set the field but could, Held is false, and the source points into the enclosing
// short field if that is set, and otherwise into the partial object. Of returns false for reserved fields, and for
// fields that follow from the Application's name or from the mere existence of the child.
func (s *Sources) Of(kind string, path fieldpath.Path) (Source, bool) {
	child := RowOf(kind)
	if child == nil {
		return Source{}, false // no child has this kind
	}
	if child.partial == nil {
		return s.ofOptionalChild(child, path) // such as an autoscaler
	}
	if len(path) == 0 || ownership.IsKey(path) {
		return Source{}, false // a key, such as a container's name, only identifies its item
	}
	isMainContainer := path[len(path)-1].Key != nil && path.Equals(mainContainer(s.app))
	if isMainContainer {
		return Source{}, false // it exists whatever the spec says
	}

	// Look the field up in the short fields.
	short, shortField := s.short(kind, path)
	hasShortField := shortField != nil
	if _, isPort := PortAt(s.app, kind, path[len(path)-1]); hasShortField && shortField.derived && isPort {
		return short, true // a generated port comes from its short field, even if the partial object sets other fields of that port
	}

	// Look it up in the partial object.
	partialPath := append(child.partial.path(), path...)
	var partialValue any
	if child.partial.raw(&s.app.Spec) != nil {
		partialValue = ownership.ValueAt(s.content(), partialPath)
	}
	isInPartial := partialValue != nil

	if !isInPartial && !short.Held && s.isReserved(kind, path) {
		return Source{}, false // the spec cannot set a reserved field, such as metadata.name
	}
	if hasShortField && !isInPartial {
		return short, true
	}
	// If the short field is set, the partial object can only have an empty value here, which counts as unset.
	if hasShortField && !shortField.common && ownership.IsEmpty(partialValue) && ownership.ValueAt(s.content(), short.Path) != nil {
		return short, true
	}

	// Any other field comes from the partial object, or could be set there.
	return Source{
		Path:      partialPath,
		Partial:   child.partial.field,
		Held:      isInPartial,
		Copied:    true,
		Settable:  true,
		Removable: isInPartial && !s.hasUnyieldingDefault(kind, path),
	}, true
}

// ofOptionalChild implements Of for a child without a partial object, which is built from one field of the spec.
func (s *Sources) ofOptionalChild(child *Row, path fieldpath.Path) (Source, bool) {
	if source, row := s.commonShort(path); row != nil {
		return source, child.Wanted(s.app)
	}
	if !child.Wanted(s.app) || len(path) < 2 || !path[0].Equals(ReplicasPath[0]) || path[1].FieldName == nil {
		return Source{}, false
	}
	source := Source{Path: fieldpath.MakePathOrDie("spec", child.Field), Held: true}
	if slices.Contains(child.copied(s.app), *path[1].FieldName) {
		source.Path = append(source.Path, path[1:]...)
		source.Copied = true
		source.Settable = true
	}
	return source, true
}

// hasUnyieldingDefault reports whether a field of the Service has an operator default that does not give way to
// other managers, as the selector has.
func (s *Sources) hasUnyieldingDefault(kind string, path fieldpath.Path) bool {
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
	if !exists {
		return source, false
	}
	if source.Held && source.Settable {
		return source, true
	}
	if !s.hasUnyieldingDefault(kind, path) {
		return source, source.Held
	}
	return Source{Path: append(servicePartial.path(), path...), Partial: servicePartial.field, Copied: true, Settable: true}, true
}

// isReserved reports whether a field of a child is reserved, or is an annotation that another program keeps updating.
func (s *Sources) isReserved(kind string, path fieldpath.Path) bool {
	if s.reserved[kind] == nil {
		s.reserved[kind] = reservedFields(s.app, kind)
	}
	return Rewriter(path) != "" || slices.ContainsFunc(s.reserved[kind], func(r reservation) bool { return managedfields.IsWithin(path, r.path) })
}
