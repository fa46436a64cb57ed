package planner

import (
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	smdschema "sigs.k8s.io/structured-merge-diff/v6/schema"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// An empty struct, such as securityContext: {}, counts in the hash of a pod template. Its arrival or loss replaces all pods.

// emptyingSteps returns the step that keeps the structs of a pod template which the intent empties.
//
// The API server's merge drops a struct when it removes the struct's last field, even if the apply asks for {}. A second
// apply would add the struct, and replace the pods again. So this step is the intent with a null for each former field: the
// struct stays, and the last step only releases those fields.
func (s *liveState) emptyingSteps(plan *Plan) ([]*ownership.Intent, error) {
	intent, released := plan.Target, plan.Difference.Extra
	if !plan.keepStructs || !s.hasPods || released.Empty() {
		return nil, nil
	}
	var emptied []fieldpath.Path
	for _, path := range emptyObjects(intent, intent.Fields()) {
		if !managedfields.Inside(released, path).Empty() && s.isStruct(path) {
			emptied = append(emptied, path)
		}
	}
	if len(emptied) == 0 {
		return nil, nil
	}
	merged, _, err := intent.Merge(s.live)
	if merged == nil {
		return nil, err
	}

	object, result := intent.Object(), merged.Object()
	needsStep := false
	for _, path := range emptied {
		if ownership.ValueAt(result.Object, path) != nil {
			continue // a default or another manager's field keeps the struct
		}
		fields, _ := ownership.ValueAt(object.Object, path).(map[string]any)
		former, _ := s.value(path).(map[string]any)
		for name := range former {
			fields[name] = nil
			needsStep = true
		}
	}
	if !needsStep {
		return nil, nil
	}
	step, err := ownership.NewIntent(s.types, s.self, object)
	return []*ownership.Intent{step}, err
}

// isStruct reports whether a field is a struct whose fields are owned one by one. In a map such as limits, a null becomes a zero.
func (s *liveState) isStruct(path fieldpath.Path) bool {
	atom := s.intent.TypeAt(path)
	return atom.Map != nil && len(atom.Map.Fields) > 0 && atom.Map.ElementRelationship != smdschema.Atomic
}

// emptyObjects returns those of the given fields that lie in the pod template, and for which the intent has {}.
func emptyObjects(intent *ownership.Intent, fields *fieldpath.Set) (paths []fieldpath.Path) {
	for _, path := range managedfields.LeavesWithin(fields, ownership.PodTemplatePath) {
		value, _ := intent.Value(path)
		if object, isObject := value.(map[string]any); isObject && len(object) == 0 {
			paths = append(paths, path)
		}
	}
	return paths
}

// optionalStructs are the structs of a pod that mean the same whether they are empty or absent. An empty selector or
// member of a union means something, and the API server rejects other empty structs, such as a probe.
var optionalStructs = []string{
	"securityContext", "capabilities", "seLinuxOptions", "windowsOptions", "lifecycle", "resources", "dnsConfig",
	"affinity", "nodeAffinity", "podAffinity", "podAntiAffinity",
}

// WithoutEmptyStructs returns a plan that leaves out the empty structs which the live pod template lacks, if they are the
// only change of that template. Otherwise it returns the given plan: a rollback finds its ReplicaSet only by the exact template.
func WithoutEmptyStructs(plan *Plan, o Options) (*Plan, error) {
	if plan.Live == nil || plan.Blocked || !kindOf(plan.Desired).hasPods {
		return plan, nil
	}
	added := emptyObjects(plan.Desired, plan.Difference.Changed)
	if len(added) == 0 {
		return plan, nil
	}
	live, err := runtime.DefaultUnstructuredConverter.ToUnstructured(plan.Live)
	if err != nil {
		return nil, fmt.Errorf("reading the live object: %w", err)
	}

	// Remove each struct, and the structs that contained nothing else.
	object := plan.Desired.Object()
	for _, path := range added {
		for ; isAddedEmptyStruct(object.Object, live, path); path = path[:len(path)-1] {
			parent, _ := ownership.ValueAt(object.Object, path[:len(path)-1]).(map[string]any)
			delete(parent, *path[len(path)-1].FieldName)
		}
	}
	intent, err := ownership.NewIntent(o.Types, plan.Desired.Manager(), object)
	if err != nil {
		return nil, err
	}
	desired := plan.Desired.Fields()
	narrowed, err := New(intent.WithDefaults(desired.Difference(plan.Desired.WithoutDefaults(desired))), plan.Live, o)
	if err != nil || len(narrowed.Steps) == 0 {
		return narrowed, err
	}

	// Use that plan only if it keeps the pods. The count does not affect them, and would need the plan's other steps.
	uncounted, err := narrowed.Target.WithoutFields(fieldpath.NewSet(replicasPath))
	if err != nil {
		return nil, err
	}
	merged, _, err := uncounted.Merge(plan.Live)
	if merged == nil || !haveSamePods(live, merged.Object().Object) {
		return plan, err
	}
	return narrowed, nil
}

func isAddedEmptyStruct(desired, live map[string]any, path fieldpath.Path) bool {
	if !slices.Contains(optionalStructs, ptr.Deref(path[len(path)-1].FieldName, "")) {
		return false
	}
	fields, isObject := ownership.ValueAt(desired, path).(map[string]any)
	return isObject && len(fields) == 0 && ownership.ValueAt(live, path) == nil
}

// haveSamePods compares the pod templates of two objects as the Deployment controller does.
func haveSamePods(a, b map[string]any) bool {
	var templates [2]corev1.PodTemplateSpec
	for i, object := range []map[string]any{a, b} {
		content, _ := ownership.ValueAt(object, ownership.PodTemplatePath).(map[string]any)
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(content, &templates[i]); err != nil {
			return false
		}
	}
	return equality.Semantic.DeepEqual(templates[0], templates[1])
}
