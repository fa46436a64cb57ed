// Package defaults finds out what of an object the API server has filled in by itself. No list knows that for every version:
// the API server is asked to create the object without some of its fields, in dry runs, and what comes back as it was is a default.
package defaults

import (
	"context"
	"errors"
	"maps"
	"net/http"
	"reflect"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Create asks the API server, in a dry run, to create an object, and returns what it would store.
type Create func(ctx context.Context, object *unstructured.Unstructured) (*unstructured.Unstructured, error)

// maxRounds bounds how often the API server is asked. Each round brings back fields that are no defaults: first what has to be
// there, then what has another value.
const maxRounds = 12

// maxRequests bounds the search for fields that a policy demands. Those that it has not told apart by then stay.
const maxRequests = 150

// allocated are the fields that the API server gives to one object only. It is not asked about them, and they stay.
var allocated = []string{"clusterIP", "clusterIPs", "healthCheckNodePort", "nodePort"}

// Without returns a copy of an object whose spec lacks what the API server fills in by itself.
func Without(ctx context.Context, object *unstructured.Unstructured, create Create) (*unstructured.Unstructured, error) {
	s := &search{object: object, create: create}
	var all []fieldpath.Path
	for _, f := range fieldsOf(object.Object["spec"], fieldpath.MakePathOrDie("spec")) {
		switch isAllocated := slices.Contains(allocated, nameOf(f)); {
		case slices.ContainsFunc(f, fieldpath.FieldNameElement("selector").Equals), isAllocated && isNone(ownership.ValueAt(object.Object, f)):
			// It stays in each request: what others are by default depends on it.
		case isAllocated:
			s.kept = append(s.kept, f)
		default:
			all = append(all, f)
		}
	}
	if err := s.findDefaults(ctx, all); err != nil {
		return nil, err
	}
	// Some defaults depend on fields that were left out as well. Now that those are back, the candidates are retried by name.
	byName := map[string][]fieldpath.Path{}
	for _, f := range s.conditional {
		byName[nameOf(f)] = append(byName[nameOf(f)], f)
	}
	for _, name := range slices.Sorted(maps.Keys(byName)) {
		if err := s.findDefaults(ctx, byName[name]); err != nil && !apierrors.IsInvalid(err) {
			return nil, err
		}
	}
	result := object.DeepCopy()
	result.Object["spec"] = without(object.Object, s.defaults)["spec"]
	return result, nil
}

// search is what has been found out of an object.
type search struct {
	object *unstructured.Unstructured
	create Create
	// defaults are defaults. Kept is never asked about.
	defaults, kept []fieldpath.Path
	// conditional are fields that may be defaults once other fields are set.
	conditional []fieldpath.Path
	// requests is how often the API server was asked.
	requests int
	// isAccepted: the object itself complies with all policies.
	isAccepted bool
}

// findDefaults finds out which of the fields are defaults.
func (s *search) findDefaults(ctx context.Context, fields []fieldpath.Path) error {
	request := &unstructured.Unstructured{Object: map[string]any{}}
	request.SetGroupVersionKind(s.object.GroupVersionKind())
	request.SetNamespace(s.object.GetNamespace())
	request.SetGenerateName("import-")
	request.SetLabels(s.object.GetLabels())
	request.SetAnnotations(s.object.GetAnnotations())
	for range maxRounds {
		request.Object["spec"] = without(s.object.Object, slices.Concat(s.defaults, fields, s.kept))["spec"]
		response, err := s.create(ctx, request.DeepCopy())
		s.requests++
		missed := rejectedFields(fields, err)
		switch {
		case err == nil:
			missed = filter(fields, func(f fieldpath.Path) bool {
				return !reflect.DeepEqual(ownership.ValueAt(s.object.Object, f), ownership.ValueAt(response.Object, f))
			})
			s.conditional = append(s.conditional, filter(missed, func(f fieldpath.Path) bool { return mayBeConditional(f, response) })...)
			if len(missed) == 0 {
				s.defaults = append(s.defaults, fields...)
				return nil
			}
		case len(missed) == 0:
			return s.bisect(ctx, fields, err)
		case len(missed) > 1:
			s.conditional = append(s.conditional, missed...)
		}
		fields = filter(fields, func(f fieldpath.Path) bool { return !slices.ContainsFunc(missed, f.Equals) })
	}
	return errors.New("the API server went on asking for more fields")
}

// mayBeConditional reports whether a field may be missing from a response only because another field was left out. That is either its
// parent, such as a probe, or a sibling in the spec, such as the type of a Service for externalTrafficPolicy.
func mayBeConditional(f fieldpath.Path, response *unstructured.Unstructured) bool {
	return ownership.ValueAt(response.Object, f[:len(f)-1]) == nil || len(f) == 2 && ownership.ValueAt(response.Object, f) == nil
}

// bisect leaves out one half of the fields at a time, since a policy's denial does not name those that it demands. They stay.
func (s *search) bisect(ctx context.Context, fields []fieldpath.Path, denial error) error {
	status := apierrors.APIStatus(nil)
	if len(fields) == 0 || !errors.As(denial, &status) || status.Status().Code >= http.StatusInternalServerError {
		return denial
	}
	if !s.isAccepted {
		if err := s.findDefaults(ctx, nil); err != nil {
			return err
		}
		s.isAccepted = true
	}
	if len(fields) == 1 || s.requests > maxRequests {
		return nil
	}
	middle := len(fields) / 2
	if err := s.findDefaults(ctx, fields[:middle]); err != nil {
		return err
	}
	return s.findDefaults(ctx, fields[middle:])
}

func filter(fields []fieldpath.Path, keep func(fieldpath.Path) bool) []fieldpath.Path {
	return slices.DeleteFunc(slices.Clone(fields), func(f fieldpath.Path) bool { return !keep(f) })
}

// rejectedFields returns the fields that a refusal is about: those in the named ones, or else those nearest to them.
func rejectedFields(omitted []fieldpath.Path, err error) []fieldpath.Path {
	status := apierrors.APIStatus(nil)
	if !errors.As(err, &status) || status.Status().Details == nil {
		return nil
	}
	var found []fieldpath.Path
	for _, cause := range status.Status().Details.Causes {
		for name := cause.Field; name != "" && name != "spec"; name = name[:max(0, strings.LastIndexAny(name, ".["))] {
			near := filter(omitted, func(f fieldpath.Path) bool { return isWithin(f, name) })
			if len(near) > 0 {
				found = append(found, near...)
				break
			}
		}
	}
	return found
}

// fieldsOf returns the fields that have a value of their own. A list of such values is one, and so is an empty object. Of an entry
// of a list neither its name is among them nor an empty object, which says what kind of entry it is (emptyDir).
func fieldsOf(content any, at fieldpath.Path) []fieldpath.Path {
	switch content := content.(type) {
	case map[string]any:
		var all []fieldpath.Path
		isEntry := at[len(at)-1].Index != nil
		for _, name := range slices.Sorted(maps.Keys(content)) {
			if empty, is := content[name].(map[string]any); isEntry && (name == "name" || is && len(empty) == 0) {
				continue
			}
			all = append(all, fieldsOf(content[name], append(slices.Clip(at), fieldpath.FieldNameElement(name)))...)
		}
		if len(content) > 0 {
			return all
		}
	case []any:
		var all []fieldpath.Path
		for n, item := range content {
			if _, isObject := item.(map[string]any); !isObject {
				return []fieldpath.Path{at}
			}
			all = append(all, fieldsOf(item, append(slices.Clip(at), fieldpath.IndexElement(n)))...)
		}
		if len(content) > 0 {
			return all
		}
	}
	return []fieldpath.Path{at}
}

// nameOf returns the name of a field, and nothing for an entry of a list.
func nameOf(f fieldpath.Path) string { return ptr.Deref(f[len(f)-1].FieldName, "") }

// isNone reports whether a value says that there shall be no address.
func isNone(value any) bool { return value == "None" || reflect.DeepEqual(value, []any{"None"}) }

// isWithin reports whether the field is the named one, or in it. The name is as the API server writes it: spec.ports[0].port.
func isWithin(f fieldpath.Path, name string) bool {
	rest, found := strings.CutPrefix(f.String(), "."+name)
	return found && (rest == "" || rest[0] == '.' || rest[0] == '[')
}

// without returns a copy of an object that lacks the fields, and the objects that had nothing else. Entries of lists stay.
func without(object map[string]any, fields []fieldpath.Path) map[string]any {
	rest := runtime.DeepCopyJSON(object)
	for _, f := range fields {
		for last := len(f) - 1; last > 0; last-- {
			parent, isObject := ownership.ValueAt(rest, f[:last]).(map[string]any)
			if !isObject {
				break
			}
			delete(parent, nameOf(f[:last+1]))
			if len(parent) > 0 {
				break
			}
		}
	}
	return rest
}
