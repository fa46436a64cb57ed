// Package toolapply predicts the outcome of a deployment tool's next apply, for objects of any kind. It changes nothing.
//
// For each object, it computes the object after the apply, and compares that with the live object and its owners. A dry
// run of the apply gives the result where it can. The plugin never forces, and a dry run cannot migrate managedFields,
// so in the other cases the merge is computed locally, and the API server defaults and validates it in a dry run of a
// plain patch.
package toolapply

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Effect is the predicted outcome for one field.
type Effect string

// The effects. All except NotInManifest are problems.
const (
	// Fails means that the API server rejects the apply because of the field.
	Fails Effect = "Fails"
	// Overwritten means that the apply replaces or deletes another manager's value.
	Overwritten Effect = "Overwritten"
	// Stays means that the field has left the manifest, but remains in the object.
	Stays Effect = "Stays"
	// ReplicasReset means that the replica count falls back to its default, because the manifest does not set it.
	ReplicasReset Effect = "ReplicasReset"
	// NotInManifest means that only other managers own the field, and that the apply leaves it alone.
	NotInManifest Effect = "NotInManifest"
)

// Handover is the field manager that holds a value which the deployment tool would otherwise delete. It never writes.
// Its name does not begin with "kubectl", because Flux absorbs such managers.
const Handover = "handover"

// ReplicasPath is the path of a workload's replica count.
var ReplicasPath = fieldpath.MakePathOrDie("spec", "replicas")

// Finding is the prediction for one field.
type Finding struct {
	Effect Effect
	Path   fieldpath.Path
	Owners managedfields.Entries
	// Desired is the value in the manifest, of Excludes if that is set. For ReplicasReset it is the count afterwards.
	Desired, Live any
	// InManifest is set if the manifest has the field, even with the value null.
	InManifest bool
	// Excludes is the field of the manifest that cannot coexist with this one, if that is known.
	Excludes fieldpath.Path
	// SameValue is set if the API server would store the live value again, so that only the spelling differs.
	SameValue bool
	// NeedsOwner is set if the apply deletes the field unless a manager that the tool does not absorb takes it.
	NeedsOwner bool
}

// Forecast is the prediction for one object.
type Forecast struct {
	Live     *unstructured.Unstructured
	Method   tools.Method
	Findings []Finding
	// Estimates are the reasons why the real outcome may differ. It is empty if dry runs have confirmed the findings.
	Estimates []string
	// Rejection is an error that the API server would return even after the conflicts have ended.
	Rejection error
}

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
	Tool *tools.Tool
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
		if lives[n], results[n].Err = read(ctx, c, manifest); results[n].Err == nil {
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
		wasClientSide := isClientSide[name] || name == "" && r.Tool.AppliedClientSide(live)
		method := r.Tool.MethodFor(manifests[n], live, wasClientSide, r.ServerSide)
		results[n].Forecast, results[n].Err = predictObject(ctx, c, method, manifests[n], live)
	}
	return results
}

func predictObject(ctx context.Context, c *kube.Client, method tools.Method, manifest, live *unstructured.Unstructured) (*Forecast, error) {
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
		if live, err = read(ctx, c, manifest); err != nil {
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
		return nil, &SkipError{Reason: NotFound, Message: "it does not exist yet"}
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
	if n := slices.IndexFunc(served, func(known string) bool { return strings.EqualFold(known, kind.Kind) }); n >= 0 {
		suggestion = "; did you mean " + served[n] + "?"
	}
	return &SkipError{Reason: UnknownKind, Message: fmt.Sprintf("the cluster does not have the kind %s in %s%s", kind.Kind, kind.GroupVersion(), suggestion)}
}
