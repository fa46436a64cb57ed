// Package adopt carries out the adoption of a Deployment and a Service by an existing Application: it gives consent, waits for the
// operator, takes the fields from their former owners, and removes the consent. Every step can be repeated. The consent is removed
// last, so it marks an unfinished adoption.
package adopt

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
)

const (
	fieldOwner   = client.FieldOwner("kubectl-application")
	pollInterval = 200 * time.Millisecond
)

// PendingError is the cause of an adoption that somebody else has to unblock: the operator has not adopted a child, or the API server
// denies one of the user's requests.
type PendingError struct{ error }

func (e *PendingError) Unwrap() error { return e.error }

// Run completes an Application's adoption of its children. It gives consent only on the listed objects, which the user has reviewed.
// It checks at least once whether the operator has adopted the children, so several calls can share one deadline.
func Run(ctx context.Context, c *kube.Client, application *unstructured.Unstructured, reviewed []*unstructured.Unstructured, deadline time.Time) error {
	err := run(ctx, c, application, reviewed, deadline)
	if isRejection(err) {
		return &PendingError{err}
	}
	return err
}

func run(ctx context.Context, c *kube.Client, application *unstructured.Unstructured, reviewed []*unstructured.Unstructured, deadline time.Time) error {
	for _, live := range reviewed {
		if _, err := Consent(ctx, c, live, application.GetName()); err != nil {
			return err
		}
	}
	adopted, err := await(ctx, c, application, deadline)
	if err != nil {
		return err
	}
	for _, child := range adopted {
		if err := takeOver(ctx, c, child); err != nil {
			return fmt.Errorf("taking over the fields of %s: %w", child.Reference(), err)
		}
		if !adoption.Consents(child.Live, child.App) {
			continue
		}
		if _, err := annotate(ctx, c, child.Live, nil); err != nil {
			return fmt.Errorf("removing the consent from %s: %w", child.Reference(), err)
		}
	}
	return nil
}

// Consent allows the named Application to adopt an object, and returns the annotated object. It fails if the object was re-created.
func Consent(ctx context.Context, c client.Client, live *unstructured.Unstructured, name string) (*unstructured.Unstructured, error) {
	return annotate(ctx, c, live, &name)
}

// WithConsent returns a copy of a live object, which may be nil, with the consent annotation.
func WithConsent(live *unstructured.Unstructured, app *v1alpha1.Application) *unstructured.Unstructured {
	if live == nil {
		return nil
	}
	annotated := live.DeepCopy()
	annotations := map[string]string{}
	maps.Copy(annotations, live.GetAnnotations())
	annotations[v1alpha1.AnnotationAdopt] = app.Name
	annotated.SetAnnotations(annotations)
	return annotated
}

// annotate sets the consent annotation, or removes it if name is nil.
func annotate(ctx context.Context, c client.Client, live *unstructured.Unstructured, name *string) (*unstructured.Unstructured, error) {
	type metadata struct {
		UID         types.UID          `json:"uid"`
		Annotations map[string]*string `json:"annotations"`
	}
	patch, err := json.Marshal(map[string]metadata{"metadata": {live.GetUID(), map[string]*string{v1alpha1.AnnotationAdopt: name}}})
	if err != nil {
		return nil, err
	}
	annotated := live.DeepCopy()
	return annotated, c.Patch(ctx, annotated, client.RawPatch(types.MergePatchType, patch), fieldOwner)
}

// await returns the desired children once the Application controls them all. It polls, because a watch needs further permissions.
func await(ctx context.Context, c *kube.Client, application *unstructured.Unstructured, deadline time.Time) ([]*children.Child, error) {
	for {
		// A user who may not read the Application can still see the adoption on the children.
		if _, current, err := c.Application(ctx, application.GetName()); err == nil {
			application = current
		} else if !apierrors.IsForbidden(err) {
			return nil, err
		}
		all, err := Children(ctx, c, application)
		if err != nil {
			return nil, err
		}
		n := slices.IndexFunc(all, func(child *children.Child) bool { return !IsAdopted(child) })
		if n < 0 {
			return all, nil
		}
		if err := whyPending(all[n], !time.Now().Before(deadline)); err != nil {
			return nil, &PendingError{err}
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(pollInterval):
		}
	}
}

// Children reads the children that an Application's spec asks for.
func Children(ctx context.Context, c *kube.Client, application *unstructured.Unstructured) ([]*children.Child, error) {
	app, err := kube.AsApplication(application)
	if err != nil {
		return nil, err
	}
	all, err := children.Read(ctx, c, app, application)
	return slices.DeleteFunc(all, func(child *children.Child) bool { return child.Intent == nil }), err
}

// IsAdopted reports whether a child exists and its Application controls it.
func IsAdopted(child *children.Child) bool {
	return child.Live != nil && metav1.IsControlledBy(child.Live, child.App)
}

// whyPending returns the reason to stop waiting for a child, or nil if the operator may still adopt it.
func whyPending(child *children.Child, timedOut bool) error {
	app := child.App
	synced := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
	failed := synced != nil && synced.ObservedGeneration == app.Generation && synced.Status == metav1.ConditionFalse
	switch {
	case app.Spec.Paused:
		return fmt.Errorf("the operator does not adopt %s while the Application is paused", child.Reference())
	case failed && (timedOut || synced.Reason == v1alpha1.ReasonFieldConflict || synced.Reason == v1alpha1.ReasonInvalid):
		return fmt.Errorf("the operator has not adopted %s: %s", child.Reference(), synced.Message)
	case timedOut:
		return fmt.Errorf("timed out waiting for the operator to adopt %s; check that it is running", child.Reference())
	}
	return nil
}

// isRejection reports whether authorization, validation or admission rejected a request.
func isRejection(err error) bool {
	var status apierrors.APIStatus
	return errors.As(err, &status) &&
		slices.Contains([]int32{http.StatusBadRequest, http.StatusForbidden, http.StatusUnprocessableEntity}, status.Status().Code)
}
