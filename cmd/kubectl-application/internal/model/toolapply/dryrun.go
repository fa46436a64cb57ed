package toolapply

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// dryRun returns the object that the API server would store after a patch, or nil if the user may not patch it.
func (p *prediction) dryRun(ctx context.Context, patchType types.PatchType, body []byte) (*unstructured.Unstructured, error) {
	if p.isReadOnly {
		return nil, nil
	}
	response := p.Live.DeepCopy()
	err := p.client.DryRunPatch(ctx, response, client.RawPatch(patchType, body), p.Method.Manager)
	switch {
	case apierrors.IsForbidden(err) && strings.Contains(err.Error(), "cannot patch"):
		p.isReadOnly = true
		p.estimate("a dry run needs the permission to patch, so the API server's defaults, validation and admission are missing")
		return nil, nil
	case err != nil:
		return nil, err
	}
	p.isStale = p.isStale || response.GetResourceVersion() != p.Live.GetResourceVersion()
	return response, nil
}

// admit returns a locally merged object as the API server would store it: defaulted, validated and admitted.
func (p *prediction) admit(ctx context.Context, merged *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	body, err := client.MergeFrom(withoutOwners(p.Live)).Data(merged)
	if err != nil {
		return nil, err
	}
	admitted, err := p.dryRun(ctx, types.MergePatchType, body)
	if admitted == nil && err == nil {
		return merged, nil
	}
	return admitted, err
}

// admitOrBlame is like admit. If the object is invalid only because of fields that the manifest lacks, it records
// those as findings, and returns the object without them.
func (p *prediction) admitOrBlame(ctx context.Context, merged *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	after, rejection := p.admit(ctx, merged)
	if !apierrors.IsInvalid(rejection) {
		return after, rejection
	}
	// The server's error names no owner, and often not the other field. So remove parts until the object is valid.
	unmigrated := p.owners.Filter(func(e managedfields.Entry) bool {
		return p.Method.Wrote(e) && p.Method.MigratesNow(e) && !p.Method.MigratesFirst(e)
	})
	parts := p.partsOutsideManifest(merged, slices.Concat(p.others(), unmigrated), func(managedfields.Entry, fieldpath.Path) bool { return true })
	for _, part := range p.besideChangedFields(merged, nil) {
		if !slices.ContainsFunc(parts, part.Equals) {
			parts = append(parts, part)
		}
	}
	isValidWithout := func(parts ...fieldpath.Path) bool {
		admitted, err := p.admit(ctx, without(merged, parts...))
		if err == nil {
			after = admitted
		}
		return err == nil
	}
	if n := slices.IndexFunc(parts, func(part fieldpath.Path) bool { return isValidWithout(part) }); n >= 0 {
		parts = parts[n : n+1]
	} else if len(parts) < 2 || !isValidWithout(parts...) {
		return nil, rejection
	}
	for n := len(parts) - 1; n >= 0 && len(parts) > 1; n-- {
		if fewer := slices.Delete(slices.Clone(parts), n, n+1); isValidWithout(fewer...) {
			parts = fewer
		}
	}
	for _, part := range parts {
		finding := p.finding(Fails, part, p.othersWithin(part))
		finding.Excludes = p.addedSibling(part)
		if len(finding.Owners) == 0 {
			finding.Owners = unmigrated.Filter(func(e managedfields.Entry) bool { return managedfields.Holds(e.Fields, part) })
			finding.NeedsMigration = len(finding.Owners) > 0
			changed := p.changedField(part[:len(part)-1])
			migrationRemovesIt := finding.NeedsMigration && !isRestored(p.Live, part)
			if changed != nil && !migrationRemovesIt {
				finding.Excludes, finding.NeedsPatch = changed, true
			}
		}
		if finding.Excludes != nil {
			finding.Desired = ownership.ValueAt(p.normalizedManifest.Object, finding.Excludes)
		}
		p.add(finding)
	}
	return after, nil
}

// besideChangedFields returns the fields below parent that the manifest lacks, and whose map has a changedField. An
// example is the defaulted rollingUpdate beside a new type of strategy.
func (p *prediction) besideChangedFields(merged *unstructured.Unstructured, parent fieldpath.Path) (parts []fieldpath.Path) {
	fields, _ := ownership.ValueAt(merged.Object, parent).(map[string]any)
	hasChanged := p.changedField(parent) != nil
	for _, name := range slices.Sorted(maps.Keys(fields)) {
		if path := append(parent.Copy(), fieldpath.FieldNameElement(name)); ownership.ValueAt(p.normalizedManifest.Object, path) != nil {
			parts = append(parts, p.besideChangedFields(merged, path)...)
		} else if hasChanged {
			parts = append(parts, path)
		}
	}
	return parts
}

// changedField returns the scalar by which the manifest selects another variant of a map in the spec: its type, or else
// the only one that changes. It returns nil inside a list, which a merge patch cannot address.
func (p *prediction) changedField(parent fieldpath.Path) fieldpath.Path {
	if len(parent) == 0 || nameOf(parent[:1]) != "spec" || slices.ContainsFunc(parent, func(e fieldpath.PathElement) bool { return e.FieldName == nil }) {
		return nil
	}
	fields, _ := ownership.ValueAt(p.normalizedManifest.Object, parent).(map[string]any)
	var changed []fieldpath.Path
	for name, desired := range fields {
		if path := append(parent.Copy(), fieldpath.FieldNameElement(name)); isScalar(desired) && !equal(desired, ownership.ValueAt(p.Live.Object, path)) {
			if name == "type" {
				return path
			}
			changed = append(changed, path)
		}
	}
	if len(changed) != 1 {
		return nil
	}
	return changed[0]
}

// addedSibling returns the only field that the manifest adds beside a part, such as another handler of a probe, or nil.
func (p *prediction) addedSibling(part fieldpath.Path) fieldpath.Path {
	parent := part[:len(part)-1]
	fields, _ := ownership.ValueAt(p.normalizedManifest.Object, parent).(map[string]any)
	var added []fieldpath.Path
	for name := range fields {
		if path := append(parent.Copy(), fieldpath.FieldNameElement(name)); ownership.ValueAt(p.Live.Object, path) == nil {
			added = append(added, path)
		}
	}
	if len(added) != 1 {
		return nil
	}
	return added[0]
}

// rejected describes the error of a dry run. For a Secret it omits the server's message, which may quote the data.
func (p *prediction) rejected(err error) error {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return err
	}
	if !isSecret(p.Live) {
		return fmt.Errorf("the API server would reject the apply: %w", err)
	}
	summary := []string{fmt.Sprint("status ", status.Status().Code)}
	if details := status.Status().Details; details != nil {
		for _, cause := range details.Causes {
			if cause.Field != "" && cause.Type != metav1.CauseTypeFieldManagerConflict {
				summary = append(summary, "field "+cause.Field)
			}
		}
	}
	return fmt.Errorf("the API server would reject the apply (%s). Its message may quote the Secret: to read it, use kubectl apply --dry-run=server",
		strings.Join(summary, ", "))
}
