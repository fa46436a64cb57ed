package write

import (
	"context"
	"encoding/json"
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa/applybody"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/adopt"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Protect puts the keep annotations of deployment tools on live objects, and takes objects out of kubectl's ApplySet. It
// sends nothing for an object that has the annotations from an earlier run.
func (w *Writer) Protect(ctx context.Context, protections []deploytools.Protection, inApplySet []*unstructured.Unstructured) error {
	for _, object := range inApplySet {
		if err := w.leaveApplySet(ctx, object); err != nil {
			return fmt.Errorf("removing the label %s from %s: %w", deploytools.ApplySetLabel, words.Reference(object), err)
		}
	}
	var objects []*unstructured.Unstructured
	for _, p := range protections {
		if p.IsPending() && !slices.Contains(objects, p.Object) {
			objects = append(objects, p.Object)
		}
	}
	for _, object := range objects {
		own := slices.DeleteFunc(slices.Clone(protections), func(p deploytools.Protection) bool { return p.Object != object || p.InSpec })
		if err := w.protect(ctx, object, own); err != nil {
			return fmt.Errorf("protecting %s from deletion by its deployment tool: %w", words.Reference(object), err)
		}
	}
	return nil
}

// leaveApplySet removes the label of kubectl's ApplySet, whoever owns it. The patch fails if the object has a new UID.
func (w *Writer) leaveApplySet(ctx context.Context, reviewed *unstructured.Unstructured) error {
	body := fmt.Appendf(nil, `{"metadata":{"uid":%q,"labels":{%q:null}}}`, reviewed.GetUID(), deploytools.ApplySetLabel)
	response := reviewed.DeepCopy()
	if err := w.sender.Patch(ctx, response, client.RawPatch(types.MergePatchType, body), client.FieldOwner(deploytools.AdoptionManager)); err != nil {
		return err
	}
	if deploytools.IsInApplySet(response) {
		return errors.New("the API server keeps the label: check the cluster's mutating webhooks and policies")
	}
	return nil
}

// protect applies the annotations of one object together, because an apply removes its manager's other fields. An
// apply, unlike a patch, also makes its manager an owner of a value that is already there.
func (w *Writer) protect(ctx context.Context, reviewed *unstructured.Unstructured, protections []deploytools.Protection) error {
	live, err := w.reread(ctx, reviewed)
	if err != nil {
		return err
	}
	if live.GetUID() != reviewed.GetUID() {
		return fmt.Errorf("%s was re-created after the preview: repeat the command", words.Reference(live))
	}
	if w.options.IsDryRun() && !adopt.EmptyMaps(live).Empty() {
		return nil // a dry run cannot drop those claims, so its apply would conflict
	}
	if err := w.dropEmptyMaps(ctx, live); err != nil {
		return err
	}
	annotations := map[string]string{}
	for _, p := range protections {
		p.Object = live
		if !p.Replaces() {
			annotations[p.Key()] = p.Value()
		} else if err := w.replaceAnnotation(ctx, p); err != nil {
			return err
		}
	}
	if len(annotations) == 0 {
		return nil
	}
	applied := &unstructured.Unstructured{}
	applied.SetGroupVersionKind(live.GroupVersionKind())
	applied.SetNamespace(live.GetNamespace())
	applied.SetName(live.GetName())
	applied.SetUID(live.GetUID()) // so that the apply cannot create the object
	applied.SetAnnotations(annotations)
	if err := w.sender.Apply(ctx, applybody.New(applied, applied), client.FieldOwner(deploytools.AdoptionManager)); err != nil {
		return err
	}
	return checkAnnotations(applied, annotations)
}

// replaceAnnotation changes the value of an existing annotation, unless another client changes it first. An apply
// would conflict with the annotation's owner.
func (w *Writer) replaceAnnotation(ctx context.Context, p deploytools.Protection) error {
	current, _ := p.Current()
	path := string(jsontext.Pointer("/metadata/annotations").AppendToken(p.Key()))
	body, err := json.Marshal([]map[string]string{
		{"op": "test", "path": "/metadata/uid", "value": string(p.Object.GetUID())},
		{"op": "test", "path": path, "value": current},
		{"op": "replace", "path": path, "value": p.Value()},
	})
	if err != nil {
		return err
	}
	response := p.Object.DeepCopy()
	if err := w.sender.Patch(ctx, response, client.RawPatch(types.JSONPatchType, body), client.FieldOwner(deploytools.AdoptionManager)); err != nil {
		return err
	}
	return checkAnnotations(response, map[string]string{p.Key(): p.Value()})
}

// checkAnnotations fails if admission has removed or changed an annotation of a request.
func checkAnnotations(response *unstructured.Unstructured, sent map[string]string) error {
	for key, value := range sent {
		if response.GetAnnotations()[key] != value {
			return fmt.Errorf("the API server does not store the annotation %q: check the cluster's mutating webhooks and policies", key+": "+value)
		}
	}
	return nil
}
