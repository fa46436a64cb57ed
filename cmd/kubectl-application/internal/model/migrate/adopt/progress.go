package adopt

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/controllers/childplan/adoption"
)

// Children reads the children that an Application's spec asks for.
func Children(ctx context.Context, c *kube.Client, application *unstructured.Unstructured) ([]*children.Child, error) {
	s, err := snapshot.Load(ctx, c, application)
	if err != nil {
		return nil, err
	}
	for _, child := range s.Children {
		child.Wait = "" // an import gives the Deployment its consent too
	}
	return slices.DeleteFunc(s.Children, func(child *children.Child) bool { return child.Intent == nil }), errors.Join(s.Err(), s.Invalid)
}

// IsUnfinished reports whether a child still has the consent annotation, which the last step of an adoption removes.
func IsUnfinished(s *snapshot.State) bool {
	return slices.ContainsFunc(s.Children, func(child *children.Child) bool {
		return child.Intent != nil && child.Live != nil && adoption.Consents(child.Live, s.App)
	})
}

// WithConsent returns a copy of a live object, which may be nil, with the consent annotation.
func WithConsent(live *unstructured.Unstructured, app *v1alpha1.Application) *unstructured.Unstructured {
	if live == nil {
		return nil
	}
	annotated := live.DeepCopy()
	annotated.SetAnnotations(labels.Merge(live.GetAnnotations(), labels.Set{v1alpha1.AnnotationAdopt: app.Name}))
	return annotated
}

// WhyPending returns the reason to stop waiting for a child, or nil if the operator may still adopt it.
func WhyPending(child *children.Child, timedOut bool) error {
	app := child.App
	synced := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
	failed := synced != nil && synced.ObservedGeneration == app.Generation && synced.Status == metav1.ConditionFalse
	// The operator may not have seen yet that the claim on an empty map is gone.
	hasConflict := slices.ContainsFunc(app.Status.Conflicts, func(c v1alpha1.FieldConflict) bool { return !IsEmptyMap(c.Field) })
	switch {
	case app.Spec.Paused:
		return fmt.Errorf("the operator does not adopt %s while the Application is paused", child.Reference())
	case failed && synced.Reason == v1alpha1.ReasonFieldConflict && hasConflict, failed && synced.Reason == v1alpha1.ReasonInvalid:
		return fmt.Errorf("the operator has not adopted %s: %s", child.Reference(), synced.Message)
	case failed && timedOut:
		return fmt.Errorf("--timeout has passed, and the operator has not adopted %s yet. Its last report: %s", child.Reference(), synced.Message)
	case timedOut:
		return fmt.Errorf("timed out waiting for the operator to adopt %s; check that it is running, or raise --timeout", child.Reference())
	}
	return nil
}

// SameSpec reports whether two versions of a child have the same spec. It ignores a replica count that the Application
// does not set. Comparing generations would not work, because a changed annotation also increments a Deployment's
// generation.
func SameSpec(application, a, b *unstructured.Unstructured) bool {
	if _, sets, _ := unstructured.NestedFieldNoCopy(application.Object, "spec", "replicas"); !sets {
		a, b = a.DeepCopy(), b.DeepCopy()
		unstructured.RemoveNestedField(a.Object, "spec", "replicas")
		unstructured.RemoveNestedField(b.Object, "spec", "replicas")
	}
	return reflect.DeepEqual(a.Object["spec"], b.Object["spec"])
}
