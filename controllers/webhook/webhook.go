// Package webhook warns the author of an Application, at admission, of what will not take effect.
package webhook

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/adoption"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/applyconfigs/schemas"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status"
)

// Setup registers the validating webhook with mgr. LegacyManagers are the field managers whose Update entries the operator
// folds into its own.
func Setup(mgr ctrl.Manager, legacyManagers []string) error {
	return ctrl.NewWebhookManagedBy(mgr, &v1alpha1.Application{}).WithValidator(&warner{
		cache:          mgr.GetCache(),
		childTypes:     schemas.NewTypeConverter(mgr.GetScheme()),
		legacyManagers: legacyManagers,
	}).RecoverPanic(false).Complete() // else a panic denies the request; a broken connection is ignored
}

// warner never denies anything. It looks at the cached children alone, so that the answer costs no request and no wait; what
// the cache cannot tell, the status of the Application will. It implements admission.Validator.
type warner struct {
	cache          client.Reader
	childTypes     apimanagedfields.TypeConverter
	legacyManagers []string
}

var _ admission.Validator[*v1alpha1.Application] = &warner{}

// ValidateCreate implements admission.Validator.
func (w *warner) ValidateCreate(ctx context.Context, app *v1alpha1.Application) (admission.Warnings, error) {
	return w.warnings(ctx, app), nil
}

// ValidateUpdate implements admission.Validator.
func (w *warner) ValidateUpdate(ctx context.Context, _, app *v1alpha1.Application) (admission.Warnings, error) {
	return w.warnings(ctx, app), nil
}

// ValidateDelete implements admission.Validator.
func (*warner) ValidateDelete(context.Context, *v1alpha1.Application) (admission.Warnings, error) {
	return nil, nil
}

func (w *warner) warnings(ctx context.Context, app *v1alpha1.Application) admission.Warnings {
	if !app.DeletionTimestamp.IsZero() || app.Spec.Paused {
		return nil
	}
	intents, err := desired.Intents(w.childTypes, app)
	if err != nil {
		// The partial objects are checked here alone: their schema is not in the CRD.
		return admission.Warnings{status.InvalidSpec(err)}
	}
	var warnings admission.Warnings
	var children []*outcome.Result
	for _, kind := range desired.Kinds {
		child := &outcome.Result{Kind: kind.Kind, Name: app.Name, Intent: intents[kind.Kind]}
		about, err := w.warningsAbout(ctx, app, kind, child)
		children = append(children, child)
		if err != nil {
			log.FromContext(ctx).V(outcome.LevelElided).Info("Cannot tell what will not take effect", outcome.KeyChild, kind.Kind, "error", err.Error())
			continue
		}
		warnings = append(warnings, about...)
	}
	return append(warnings, status.Hints(app, children...)...)
}

// warningsAbout returns what of a child will not take effect, and fills in what is known of the child.
func (w *warner) warningsAbout(ctx context.Context, app *v1alpha1.Application, kind *desired.Kind, result *outcome.Result) (admission.Warnings, error) {
	if result.Intent == nil {
		return nil, nil
	}
	live := kind.New()
	if err := w.cache.Get(ctx, client.ObjectKeyFromObject(app), live); err != nil {
		if apierrors.IsNotFound(err) {
			return nil, nil
		}
		return nil, err
	}
	if err := managedfields.CheckSize(live); err != nil {
		return admission.Warnings{status.TooLarge(result, err)}, nil
	}
	switch verdict := adoption.Of(live, app); verdict.Decision {
	case adoption.Wait:
		return nil, nil
	case adoption.Leave:
		return admission.Warnings{result.Describe() + " " + verdict.Reason}, nil
	}
	result.Live = live
	planned, err := plan.For(w.childTypes, result.Intent, live, v1alpha1.ConflictAbort)
	if err != nil {
		return nil, err
	}
	// What an older operator holds is folded before the children are applied.
	former := record.Former(live, w.legacyManagers)
	for _, c := range planned.Conflicts {
		if c.Operation != metav1.ManagedFieldsOperationUpdate || c.Subresource != "" || !former.Has(c.Manager) {
			result.Conflicts = append(result.Conflicts, c)
		}
	}
	return status.Warnings(app, result), nil
}
