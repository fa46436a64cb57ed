package crd

import (
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
)

const (
	// maxNesting is how many levels below a container, pod, Deployment or Service the search for a field goes.
	maxNesting = 2
	// maxPlaces limits how many paths the advice for one field names.
	maxPlaces = 4
	// maxFieldName exceeds the length of every field name in Kubernetes.
	maxFieldName = 64
)

// childField is a field in the schema of a child.
type childField struct {
	child  appobject.ID
	path   fieldpath.Path
	schema *smdschema.Schema
	ref    smdschema.TypeRef
}

// anyItem stands for any item of a list.
var anyItem = fieldpath.IndexElement(0)

// adviceForChildField says where to write a field of a container, pod, Deployment or Service that was written directly
// in the spec. It returns "" if there is no such field. If the name is similar to a field of the spec, a typo is more
// likely than a nested or misspelt field of a child, so those are not considered.
func adviceForChildField(name string, isSimilarToSpec bool) string {
	app := &v1alpha1.Application{Spec: v1alpha1.ApplicationSpec{Port: new(int32(80))}}
	short, top := desired.ShortFields(app), topFields(app)
	for level, depth := top, 0; depth <= maxNesting; depth++ {
		if advice := adviceFor(named(level, name), short); advice != "" || isSimilarToSpec {
			return advice
		}
		var inside []childField
		for _, field := range level {
			inside = append(inside, field.fields()...)
		}
		level = inside
	}
	names := map[string]bool{}
	for _, field := range top {
		names[field.name()] = true
	}
	if len(name) <= maxFieldName {
		if nearest, exists := partial.Nearest(name, slices.Sorted(maps.Keys(names))); exists {
			return adviceFor(named(top, nearest), short)
		}
	}
	return ""
}

// topFields returns the fields of the main container, the pod, the Deployment and the Service, and their labels and annotations.
func topFields(app *v1alpha1.Application) []childField {
	rootOf := func(child appobject.ID) childField {
		value := appobject.SchemaOf(child.GroupVersionKind())
		return childField{child: child, schema: value.Schema(), ref: value.TypeRef()}
	}
	deployment, service := rootOf(appobject.Deployment), rootOf(appobject.Service)
	template := deployment.field("spec").field("template")
	container := template.field("spec").field("containers").item(fieldpath.PathElement{Key: fieldpath.KeyByFields("name", app.ContainerName())})
	all := slices.Concat(container.fields(), template.field("spec").fields(), deployment.field("spec").fields(), service.field("spec").fields())
	for _, object := range []childField{template, deployment, service} {
		all = append(all, object.field("metadata").field("labels"), object.field("metadata").field("annotations"))
	}
	return all
}

func named(fields []childField, name string) []childField {
	return slices.DeleteFunc(slices.Clone(fields), func(f childField) bool { return f.name() != name })
}

func (f childField) name() string { return *f.path[len(f.path)-1].FieldName }

func (f childField) field(name string) childField { return named(f.fields(), name)[0] }

// item returns an item of a list. It returns f itself if that is not a list.
func (f childField) item(element fieldpath.PathElement) childField {
	if atom, _ := f.schema.Resolve(f.ref); atom.List != nil && atom.Map == nil {
		f.path, f.ref = append(f.path.Copy(), element), atom.List.ElementType
	}
	return f
}

// fields returns the fields of an object, or of the items of a list.
func (f childField) fields() (fields []childField) {
	f = f.item(anyItem)
	if atom, _ := f.schema.Resolve(f.ref); atom.Map != nil {
		for _, field := range atom.Map.Fields {
			fields = append(fields, childField{f.child, append(f.path.Copy(), fieldpath.FieldNameElement(field.Name)), f.schema, field.Type})
		}
	}
	return fields
}

// adviceFor names the paths in the spec for fields of the same name, those of short fields first.
func adviceFor(fields []childField, short []desired.ShortField) string {
	var shortPaths, longPaths []string
	for _, field := range fields {
		if field.containsMainContainer(short) {
			return "write the fields of the main container directly in the spec, such as spec.image, and further containers in " +
				"spec.deployment.spec.template.spec.containers"
		}
		path, isComplete := field.shortPath(short)
		if path != "" {
			shortPaths = append(shortPaths, path)
		}
		if !isComplete {
			longPaths = append(longPaths, "spec."+string(field.child)+format(field.path))
		}
	}
	paths := slices.Compact(append(shortPaths, longPaths...))
	if len(paths) == 0 {
		return ""
	}
	return "write " + strings.Join(paths[:min(len(paths), maxPlaces)], " or ") + " instead"
}

func (f childField) containsMainContainer(short []desired.ShortField) bool {
	return slices.ContainsFunc(short, func(s desired.ShortField) bool {
		return s.Name == "image" && f.child == appobject.Deployment && len(s.Path) > len(f.path) && managedfields.IsWithin(s.Path, f.path)
	})
}

// shortPath returns the field's path within a short field, or "". isComplete is false if only a partial object can hold
// every value of the field: spec.port stands for just one item of a list.
func (f childField) shortPath(short []desired.ShortField) (path string, isComplete bool) {
	last := len(f.path) - 1
	for _, s := range short {
		switch end := len(s.Path) - 1; {
		case s.Kind.Kind != f.child.GroupVersionKind().Kind:
		case s.Copied && managedfields.IsWithin(f.path, s.Path):
			return "spec." + s.Name + format(f.path[len(s.Path):]), true
		case s.Path.Equals(f.path) && s.Name == "port":
			return "spec.port or spec.additionalPorts", false
		case s.Path.Equals(f.path):
			return "spec." + s.Name, len(f.item(anyItem).path) == len(f.path)
		case last == end+2 && managedfields.IsWithin(f.path, s.Path) && slices.Contains([]string{"containerPort", "targetPort"}, f.name()):
			return "spec.port", true // both hold the number on which the container listens
		case last == end && s.Path[:end].Equals(f.path[:last]) && s.Path[end].Equals(fieldpath.FieldNameElement(f.name()+"Name")):
			return "spec." + s.Name, true // f is a deprecated alias, such as serviceAccount
		}
	}
	return "", false
}

func format(path fieldpath.Path) string {
	return strings.ReplaceAll(path.String(), anyItem.String(), "[]")
}
