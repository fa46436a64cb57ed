package dryrundefaults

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

// Each round omits the fields that may still be defaults. For a Service with the type NodePort, and the port 80 with the
// protocol TCP:
//
//	round   omitted                response                   conclusion
//	1       port, protocol, type   invalid: port is missing   port is required, so restore it
//	2       protocol, type         TCP, ClusterIP             type differs, so restore it
//	3       protocol               TCP                        protocol is a default

// Create creates an object in a dry run, and returns the object that the API server would store.
type Create func(ctx context.Context, object *unstructured.Unstructured) (*unstructured.Unstructured, error)

// maxRounds limits the dry runs for one set of fields. Each round restores fields that are not defaults: first the
// required fields, then those whose value differs from the default.
const maxRounds = 12

// maxRequests limits the search for fields that an admission policy requires. Fields that are still undecided at the
// limit are kept.
const maxRequests = 150

// allocated lists the fields whose values the API server allocates to one object only. Dry runs omit them, and the
// result keeps them.
var allocated = []string{"clusterIP", "clusterIPs", "healthCheckNodePort", "nodePort"}

// Without returns a copy of an object without the API server's defaults in its spec.
func Without(ctx context.Context, object *unstructured.Unstructured, create Create) (*unstructured.Unstructured, error) {
	s := &search{object: object, create: create}
	chosen := chosenFields(object)
	var all []fieldpath.Path
	for _, f := range fieldsOf(object.Object["spec"], fieldpath.MakePathOrDie("spec")) {
		switch isAllocated := slices.Contains(allocated, nameOf(f)); {
		case slices.ContainsFunc(f, fieldpath.FieldNameElement("selector").Equals), isAllocated && isNone(ownership.ValueAt(object.Object, f)):
			// Send this field in every request, because the defaults of other fields depend on it.
		case isAllocated:
			s.neverSent = append(s.neverSent, f)
		case !chosen.Has(f):
			all = append(all, f)
		}
	}
	if err := s.findDefaults(ctx, all); err != nil {
		return nil, err
	}
	// Some defaults depend on fields that were also left out of the dry run. Now that those are restored, retry the
	// candidates, grouped by field name.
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

// search holds the state of the search for one object's defaults.
type search struct {
	object *unstructured.Unstructured
	create Create
	// defaults are the fields found to be defaults so far.
	defaults []fieldpath.Path
	// neverSent are the allocated fields, which stay in the result.
	neverSent []fieldpath.Path
	// conditional are fields that may be defaults once other fields are set.
	conditional []fieldpath.Path
	// requests counts the dry runs.
	requests int
	// isAccepted is set once a dry run has shown that the object itself passes admission.
	isAccepted bool
}

// findDefaults sends dry runs without the omitted fields, and adds those that are defaults to s.defaults.
func (s *search) findDefaults(ctx context.Context, omitted []fieldpath.Path) error {
	request := &unstructured.Unstructured{Object: map[string]any{}}
	request.SetGroupVersionKind(s.object.GroupVersionKind())
	request.SetNamespace(s.object.GetNamespace())
	request.SetGenerateName("import-")
	request.SetLabels(s.object.GetLabels())
	request.SetAnnotations(s.object.GetAnnotations())
	for range maxRounds {
		request.Object["spec"] = without(s.object.Object, slices.Concat(s.defaults, omitted, s.neverSent))["spec"]
		response, err := s.create(ctx, request.DeepCopy())
		s.requests++

		var toRestore []fieldpath.Path
		if err == nil {
			differing := filter(omitted, func(f fieldpath.Path) bool {
				return !reflect.DeepEqual(ownership.ValueAt(s.object.Object, f), ownership.ValueAt(response.Object, f))
			})
			if len(differing) == 0 {
				s.defaults = append(s.defaults, omitted...)
				return nil
			}
			s.conditional = append(s.conditional, filter(differing, func(f fieldpath.Path) bool { return mayBeConditional(f, response) })...)
			toRestore = differing
		} else {
			rejected := rejectedFields(omitted, err)
			if len(rejected) == 0 {
				return s.bisect(ctx, omitted, err)
			}
			if len(rejected) > 1 { // only some of them may be required
				s.conditional = append(s.conditional, rejected...)
			}
			toRestore = rejected
		}
		omitted = filter(omitted, func(f fieldpath.Path) bool { return !slices.ContainsFunc(toRestore, f.Equals) })
	}
	return errors.New("the dry runs reached their limit before all required fields were found")
}

// mayBeConditional reports whether a field may be missing from a response only because another field was left out. That
// is either its parent, such as a probe, or a sibling in the spec, such as the type of a Service for
// externalTrafficPolicy.
func mayBeConditional(f fieldpath.Path, response *unstructured.Unstructured) bool {
	lacksParent := ownership.ValueAt(response.Object, f[:len(f)-1]) == nil
	isMissingFromSpec := len(f) == 2 && ownership.ValueAt(response.Object, f) == nil
	return lacksParent || isMissingFromSpec
}

// bisect retries each half of the fields separately, because a policy's denial does not name the fields that it
// requires. Those fields are kept.
func (s *search) bisect(ctx context.Context, fields []fieldpath.Path, denial error) error {
	status := apierrors.APIStatus(nil)
	if len(fields) == 0 || !errors.As(denial, &status) || status.Status().Code >= http.StatusInternalServerError {
		return denial
	}
	if !s.isAccepted {
		if err := s.checkAdmission(ctx); err != nil {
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

// checkAdmission returns an error if the object is rejected even though no undecided field is omitted.
func (s *search) checkAdmission(ctx context.Context) error { return s.findDefaults(ctx, nil) }

func filter(fields []fieldpath.Path, keep func(fieldpath.Path) bool) []fieldpath.Path {
	return slices.DeleteFunc(slices.Clone(fields), func(f fieldpath.Path) bool { return !keep(f) })
}

// rejectedFields returns the fields whose absence from a dry run caused its rejection: those inside the fields that the
// error names, or else inside their nearest parents.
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

// fieldsOf returns the paths of the leaf fields in content. A list of scalars and an empty object each count as one
// leaf. In a list item, it skips the name, and empty objects that select the item's type, such as emptyDir.
func fieldsOf(content any, at fieldpath.Path) []fieldpath.Path {
	switch content := content.(type) {
	case map[string]any:
		var all []fieldpath.Path
		isEntry := at[len(at)-1].Index != nil
		for _, name := range slices.Sorted(maps.Keys(content)) {
			object, isObject := content[name].(map[string]any)
			isEmptyObject := isObject && len(object) == 0
			identifiesItem := name == "name" || isEmptyObject
			if isEntry && identifiesItem {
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

// nameOf returns the name of a path's last field, or "" if the path ends at a list item.
func nameOf(f fieldpath.Path) string { return ptr.Deref(f[len(f)-1].FieldName, "") }

// isNone reports whether a value of clusterIP or clusterIPs marks a headless Service.
func isNone(value any) bool { return value == "None" || reflect.DeepEqual(value, []any{"None"}) }

// isWithin reports whether f is the named field or lies inside it. The name has the format of the API server's errors,
// such as spec.ports[0].port.
func isWithin(f fieldpath.Path, name string) bool {
	rest, found := strings.CutPrefix(f.String(), "."+name)
	if !found {
		return false
	}
	return rest == "" || rest[0] == '.' || rest[0] == '['
}

// without returns a copy of an object without the fields, and without the objects that become empty. List items are
// never removed.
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
