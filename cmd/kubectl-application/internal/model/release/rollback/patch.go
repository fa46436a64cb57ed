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
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// Edit returns a copy of the live Application with the restored spec. It fails if the spec has changed since the plan
// was made.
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

// recordAsApplied adds the rollback to the last-applied-configuration annotation, because client-side apply removes
// only fields that are listed there. It creates a missing annotation, unless the next apply of either kind undoes the
// rollback without one.
func (p *Plan) recordAsApplied(before, after *unstructured.Unstructured) error {
	applied, isRecorded, err := deploytools.LastApplied(before)
	if err != nil {
		return err
	}
	mayAddFields := slices.ContainsFunc(p.Steps, func(s spec.Step) bool { return s.Before == nil || len(fieldsOf(s.After)) > 0 })
	owner, hasOwner := fileManager(managedfields.Recorded(before))
	if !isRecorded && !mayAddFields && hasOwner && owner.Operation == metav1.ManagedFieldsOperationApply {
		return nil
	}
	if len(applied) == 0 {
		applied = map[string]any{"apiVersion": before.GetAPIVersion(), "kind": before.GetKind(), "metadata": map[string]any{"name": before.GetName()}}
	}
	applied["spec"] = mirror(fieldsOf(applied["spec"]), fieldsOf(before.Object["spec"]), fieldsOf(after.Object["spec"]), !isRecorded)
	encoded, err := json.Marshal(applied)
	spec.Put(after, deploytools.LastAppliedPath, string(encoded)+"\n")
	return err
}

// mirror copies the difference between before and after into a last-applied configuration. Unless all is set, it omits
// existing fields that the configuration lacks: they belong to other managers, and the next client-side apply would
// delete them.
func mirror(applied, before, after map[string]any, all bool) map[string]any {
	for name := range before {
		if after[name] == nil {
			delete(applied, name)
		}
	}
	for name, value := range after {
		isOfAnotherManager := !all && before[name] != nil && applied[name] == nil
		if isOfAnotherManager || reflect.DeepEqual(before[name], value) {
			continue
		}
		if fields, isObject := value.(map[string]any); isObject {
			value = mirror(fieldsOf(applied[name]), fieldsOf(before[name]), fields, all)
		}
		applied[name] = value
	}
	return applied
}

// Recipient returns the one manager that receives the fields that a rollback adds, so that its next apply removes them.
// A second owner would keep them. Client-side apply prunes regardless of owners, so for kubectl the fields go to its
// server-side manager.
func Recipient(managed managedfields.Entries, _ fieldpath.Path) managedfields.Entries {
	owner, hasOwner := fileManager(managed)
	if !hasOwner {
		return nil
	}
	if owner.IsStandardKubectl() {
		owner.Manager = managedfields.Applier(deploytools.Kubectl.Manager)
	}
	return managedfields.Entries{owner}
}

// fileManager returns the manager that applies the Application's file. It prefers the owner of the image, because the
// apply that brings the next image must also undo the rest of the rollback.
func fileManager(managed managedfields.Entries) (managedfields.Entry, bool) {
	return deploytools.FileManager(managed, fieldpath.MakePathOrDie("spec", "image"))
}
