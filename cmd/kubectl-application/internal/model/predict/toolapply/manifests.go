package toolapply

import (
	"context"
	"errors"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// SkipReason says why a manifest was not compared with a live object.
type SkipReason string

// The reasons for not comparing a manifest.
const (
	NotFound    SkipReason = "NotFound"
	UnknownKind SkipReason = "UnknownKind"
	Ignored     SkipReason = "Ignored"
	Failed      SkipReason = "Error"
)

// SkipError reports a manifest that needs no comparison. It is no failure of the prediction.
type SkipError struct {
	Reason  SkipReason
	Message string
}

func (e *SkipError) Error() string { return e.Message }

// Result holds either the forecast for a manifest or an error, which may be a *SkipError.
type Result struct {
	Forecast *Forecast
	Err      error
}

// Request describes the apply to predict.
type Request struct {
	Tool *deploytools.Tool
	// ServerSide chooses the method. If it is nil, the method is inferred from the live objects.
	ServerSide *bool
}

// maxAttempts bounds the predictions for an object that changes between the read and the dry run.
const maxAttempts = 3

// Predict returns one result for each manifest, in the same order.
func (r Request) Predict(ctx context.Context, c *kube.Client, manifests []*unstructured.Unstructured) []Result {
	results, lives := make([]Result, len(manifests)), make([]*unstructured.Unstructured, len(manifests))
	releases := map[string][]*unstructured.Unstructured{}
	for n, manifest := range manifests {
		lives[n], results[n].Err = read(ctx, c, manifest)
		if results[n].Err == nil {
			name := r.Tool.ReleaseOf(lives[n])
			releases[name] = append(releases[name], lives[n])
		}
	}
	isClientSide := map[string]bool{}
	for name, release := range releases {
		isClientSide[name] = name != "" && r.Tool.AppliedClientSide(release...)
	}
	for n, live := range lives {
		if live == nil {
			continue
		}
		name := r.Tool.ReleaseOf(live)
		wasClientSide := isClientSide[name]
		if name == "" { // the object belongs to no release
			wasClientSide = r.Tool.AppliedClientSide(live)
		}
		method := r.Tool.MethodFor(manifests[n], live, wasClientSide, r.ServerSide)
		results[n].Forecast, results[n].Err = predictObject(ctx, c, method, manifests[n], live)
	}
	return results
}

func predictObject(ctx context.Context, c *kube.Client, method deploytools.Method, manifest, live *unstructured.Unstructured) (*Forecast, error) {
	if method.Skips(manifest, live) {
		return nil, &SkipError{Reason: Ignored, Message: "an annotation or label tells " + method.Name + " not to apply it"}
	}
	for attempt := 1; ; attempt++ {
		p, err := newPrediction(c, method, manifest, live)
		if err != nil {
			return nil, err
		}
		if err := p.run(ctx); err != nil {
			return nil, err
		}
		if !p.isStale || attempt == maxAttempts {
			return &p.Forecast, nil
		}
		live, err = read(ctx, c, manifest)
		if err != nil {
			return nil, err
		}
	}
}

// read returns the live object of a manifest. The error is a *SkipError only if the object is known not to exist.
func read(ctx context.Context, c *kube.Client, manifest *unstructured.Unstructured) (*unstructured.Unstructured, error) {
	c, kind := c.InNamespaceOf(manifest), manifest.GroupVersionKind()
	live, err := c.Read(ctx, kube.Reference{Kind: kind, Name: manifest.GetName()})
	switch {
	case kube.IsAbsentKind(err):
		return nil, explainAbsentKind(ctx, c, manifest)
	case apierrors.IsNotFound(err):
		return nil, &SkipError{Reason: NotFound, Message: "it does not exist yet, and was not validated"}
	}
	return live, err
}

func explainAbsentKind(ctx context.Context, c *kube.Client, manifest *unstructured.Unstructured) error {
	kind := manifest.GroupVersionKind()
	served, err := c.ServedKinds(ctx, kind.GroupVersion())
	if err != nil {
		return err
	}
	if slices.Contains(served, kind.Kind) {
		return errors.New("the cluster serves this kind, but its discovery data lacks it: try again")
	}
	if mapping, err := c.RESTMapper().RESTMapping(kind.GroupKind()); err == nil {
		_, err := c.Read(ctx, kube.Reference{Kind: mapping.GroupVersionKind, Name: manifest.GetName()})
		if err == nil {
			return fmt.Errorf("the object exists, but the cluster does not serve this API version: use %s", mapping.GroupVersionKind.GroupVersion())
		} else if !apierrors.IsNotFound(err) {
			return err
		}
	}
	suggestion := words.DidYouMean(kind.Kind, served)
	return &SkipError{Reason: UnknownKind, Message: fmt.Sprintf("the cluster does not have the kind %s in %s%s", kind.Kind, kind.GroupVersion(), suggestion)}
}
