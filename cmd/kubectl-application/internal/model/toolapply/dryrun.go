package toolapply

import (
	"context"
	"errors"
	"fmt"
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

// admitOrBlame is like admit. If the object is invalid only because of other managers' fields, it records those as
// findings, and returns the object without them.
func (p *prediction) admitOrBlame(ctx context.Context, merged *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	after, rejection := p.admit(ctx, merged)
	if !apierrors.IsInvalid(rejection) {
		return after, rejection
	}
	// The server's error names no owner, and often not the other field. So remove parts until the object is valid.
	parts := p.foreignParts(merged, func(managedfields.Entry, fieldpath.Path) bool { return true })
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
		if finding.Excludes = p.addedSibling(part); finding.Excludes != nil {
			finding.Desired = ownership.ValueAt(p.stored.Object, finding.Excludes)
		}
		p.add(finding)
	}
	return after, nil
}

// addedSibling returns the only field that the manifest adds beside a part, such as another handler of a probe, or nil.
func (p *prediction) addedSibling(part fieldpath.Path) fieldpath.Path {
	parent := part[:len(part)-1]
	fields, _ := ownership.ValueAt(p.stored.Object, parent).(map[string]any)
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
