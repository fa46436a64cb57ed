package rollback

import (
	"fmt"
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/json"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
)

var lastAppliedPath = fieldpath.MakePathOrDie("metadata", "annotations", corev1.LastAppliedConfigAnnotation)

// Edit returns a copy of the live Application with the restored spec. It fails if the spec has changed since the plan was made.
func (p *Plan) Edit(live *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	if planned := p.State.App; live.GetUID() != planned.UID || live.GetGeneration() != planned.Generation {
		return nil, fmt.Errorf("the spec of Application %s changed after the preview, so it was not rolled back: repeat the command", live.GetName())
	}
	edited := live.DeepCopy()
	edited.Object["spec"] = runtime.DeepCopyJSONValue(p.edited.Object["spec"])
	if err := p.recordAsApplied(live, edited); err != nil {
		return nil, fmt.Errorf("updating annotation %s of Application %s: %w", corev1.LastAppliedConfigAnnotation, live.GetName(), err)
	}
	return edited, nil
}

// recordAsApplied adds the rollback to the last-applied-configuration annotation, because client-side apply removes only fields that are
// listed there. It creates a missing annotation, unless the next apply of either kind undoes the rollback without one.
func (p *Plan) recordAsApplied(before, after *unstructured.Unstructured) error {
	text := before.GetAnnotations()[corev1.LastAppliedConfigAnnotation]
	applied := map[string]any{"apiVersion": before.GetAPIVersion(), "kind": before.GetKind(), "metadata": map[string]any{"name": before.GetName()}}
	mayAddFields := slices.ContainsFunc(p.Steps, func(s spec.Step) bool { return s.Before == nil || len(fieldsOf(s.After)) > 0 })
	owner := manifestOwner(managedfields.Recorded(before))
	if text != "" {
		if err := json.Unmarshal([]byte(text), &applied); err != nil {
			return err
		}
	} else if !mayAddFields && len(owner) > 0 && owner[0].Operation == metav1.ManagedFieldsOperationApply {
		return nil
	}
	applied = fieldsOf(applied) // the annotation may be null
	applied["spec"] = mirror(fieldsOf(applied["spec"]), fieldsOf(before.Object["spec"]), fieldsOf(after.Object["spec"]), text == "")
	encoded, err := json.Marshal(applied)
	put(after.Object, lastAppliedPath, string(encoded)+"\n")
	return err
}

// mirror repeats a change in an applied configuration. Unless all is set, it omits existing fields that the configuration lacks: they
// belong to other managers, and the next client-side apply would delete them.
func mirror(applied, before, after map[string]any, all bool) map[string]any {
	for name := range before {
		if after[name] == nil {
			delete(applied, name)
		}
	}
	for name, value := range after {
		if reflect.DeepEqual(before[name], value) || !all && before[name] != nil && applied[name] == nil {
			continue
		}
		if fields, isObject := value.(map[string]any); isObject {
			value = mirror(fieldsOf(applied[name]), fieldsOf(before[name]), fields, all)
		}
		applied[name] = value
	}
	return applied
}

// Recipient returns the one manager that receives the fields that a rollback adds, so that its next apply removes them. A second owner
// would keep them. Client-side apply prunes regardless of owners, so for kubectl the fields go to its server-side manager.
func Recipient(managed managedfields.Entries, _ fieldpath.Path) managedfields.Entries {
	owner := manifestOwner(managed)
	if len(owner) > 0 && owner[0].IsOneTime() {
		owner[0].Manager = managedfields.Applier(kube.KubectlManager)
	}
	return owner
}

// manifestOwner returns the entry of the manager that applies the user's file, if any. Appliers rank first, then owners of the image,
// then managers with more fields.
func manifestOwner(managed managedfields.Entries) managedfields.Entries {
	candidates := managed.Filter(func(e managedfields.Entry) bool {
		return e.Name != kube.PluginManager && e.Subresource == "" && managedfields.Holds(e.Fields, specPath)
	})
	if len(candidates) == 0 {
		return nil
	}
	rank := func(e managedfields.Entry) []int {
		rank := []int{0, 0, managedfields.Inside(e.Fields, specPath).Leaves().Size()}
		if e.Operation == metav1.ManagedFieldsOperationApply || e.Fields.Has(lastAppliedPath) {
			rank[0] = 1
		}
		if e.Fields.Has(fieldpath.MakePathOrDie("spec", "image")) {
			rank[1] = 1
		}
		return rank
	}
	return managedfields.Entries{slices.MaxFunc(candidates, func(a, b managedfields.Entry) int { return slices.Compare(rank(a), rank(b)) })}
}
