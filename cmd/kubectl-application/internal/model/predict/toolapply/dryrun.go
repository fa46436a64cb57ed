package toolapply

import (
	"context"
	"errors"
	"fmt"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// errReadOnly means that the user may not patch the object, and so cannot send a dry run either.
var errReadOnly = errors.New("a dry run needs the permission to patch")

// dryRun returns the object that the API server would store after a patch. After the first errReadOnly, it sends no
// further request.
func (p *prediction) dryRun(ctx context.Context, patchType types.PatchType, body []byte) (*unstructured.Unstructured, error) {
	if p.isReadOnly {
		return nil, errReadOnly
	}
	response := p.Live.DeepCopy()
	err := p.client.DryRunPatch(ctx, response, client.RawPatch(patchType, body), p.Method.Manager)
	switch {
	case apierrors.IsForbidden(err) && strings.Contains(err.Error(), "cannot patch"):
		p.isReadOnly = true
		p.estimate("a dry run needs the permission to patch, so the API server's defaults, validation and admission are missing")
		return nil, errReadOnly
	case err != nil:
		return nil, err
	}
	p.isStale = p.isStale || response.GetResourceVersion() != p.Live.GetResourceVersion()
	return response, nil
}

// admit returns a locally merged object as the API server would store it: defaulted, validated and admitted. If the
// user may not send a dry run, it returns the object unchanged.
func (p *prediction) admit(ctx context.Context, merged *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	body, err := client.MergeFrom(withoutOwners(p.Live)).Data(merged)
	if err != nil {
		return nil, err
	}
	admitted, err := p.dryRun(ctx, types.MergePatchType, body)
	if errors.Is(err, errReadOnly) {
		return merged, nil
	}
	return admitted, err
}

// describeRejection wraps the error of a dry run. For a Secret it omits the server's message, which may quote the data.
func (p *prediction) describeRejection(err error) error {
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
