// Package forecast predicts the conflicts and leftovers of a Server-Side Apply of any object. It changes nothing.
package forecast

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/wire"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
)

// Forecast is the prediction for one object.
type Forecast struct {
	Intent *ownership.Intent
	Live   *unstructured.Unstructured
	// Conflicts would make the apply fail. Leftovers are the fields that the manager stops applying, but that stay
	// because other managers own them.
	Conflicts, Leftovers []ownership.Conflict
	// Estimate is set if the user may not send the dry run, so that the conflicts were computed locally.
	Estimate bool
}

// Of returns the forecast for a manifest, or nil if the apply would create its object.
func Of(ctx context.Context, c *kube.Client, manifest *unstructured.Unstructured, manager string) (*Forecast, error) {
	c = c.InNamespaceOf(manifest)
	live, err := c.Read(ctx, kube.Reference{Kind: manifest.GroupVersionKind(), Name: manifest.GetName()})
	if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
		return nil, nil
	} else if err != nil {
		return nil, err
	}
	manifest = manifest.DeepCopy()
	manifest.SetNamespace(live.GetNamespace())
	manifest.SetManagedFields(nil)
	manifest.SetResourceVersion("")
	schemas, err := c.Types(manifest.GroupVersionKind())
	if err != nil {
		return nil, err
	}
	f, err := Estimate(schemas, manifest, live, manager)
	if err != nil {
		return nil, err
	}
	body, err := wire.NewConfiguration(manifest, manifest).MarshalJSON()
	if err != nil {
		return nil, err
	}
	err = c.DryRunPatch(ctx, live.DeepCopy(), client.RawPatch(types.ApplyPatchType, body), manager)
	var rejection apierrors.APIStatus
	switch {
	case err == nil:
		f.Conflicts, f.Estimate = nil, false
	case apierrors.HasStatusCause(err, metav1.CauseTypeFieldManagerConflict) && errors.As(err, &rejection):
		owned := f.Live
		if tools.ByManager(manager).MigratesLate {
			owned = live
		}
		f.Conflicts, f.Estimate = f.conflictsOf(owned, rejection.Status().Details.Causes), false
	case !apierrors.IsForbidden(err) || !strings.Contains(err.Error(), "cannot patch"):
		return nil, fmt.Errorf("the API server would reject the apply: %w", err)
	}
	return f, nil
}

// Estimate computes a forecast with the API server's merge code, but without its defaults and conversions.
func Estimate(schemas apimanagedfields.TypeConverter, manifest, live *unstructured.Unstructured, manager string) (*Forecast, error) {
	intent, err := ownership.NewIntent(schemas, managedfields.Applier(manager), manifest)
	if err != nil {
		return nil, err
	}
	f := &Forecast{Intent: intent, Estimate: true}
	if f.Live, err = tools.Migrated(live, intent.Manager(), tools.ByManager(manager).Migrates); err != nil {
		return nil, err
	}
	if f.Conflicts, err = intent.Conflicts(f.Live); err != nil {
		return nil, err
	}
	f.Leftovers, err = f.leftovers()
	return f, err
}

// conflictsOf maps the causes of a rejected apply to managedFields entries. A cause names its manager only in its
// message.
func (f *Forecast) conflictsOf(live *unstructured.Unstructured, causes []metav1.StatusCause) (conflicts []ownership.Conflict) {
	messages := map[string]string{}
	for _, cause := range causes {
		messages[cause.Field] += cause.Message
	}
	owners, _ := f.Intent.Owners(live) // cannot fail: Estimate has parsed the same object
	for _, owner := range owners {
		owner.Fields.Iterate(func(path fieldpath.Path) {
			if owner.Manager != f.Intent.Manager() && strings.Contains(messages[path.String()], fmt.Sprintf("conflict with %q", owner.Name)) {
				conflicts = append(conflicts, ownership.NewConflict(path, owner))
			}
		})
	}
	return ownership.SortConflicts(conflicts)
}

// leftovers returns the fields that the manager stops applying but other managers keep. A list item that leaves the
// manifest entirely is one leftover. A replica count that was set through the scale subresource is meant to stay, and
// is not reported.
func (f *Forecast) leftovers() (found []ownership.Conflict, err error) {
	managed, self := managedfields.Recorded(f.Live), f.Intent.Manager()
	rest, err := f.Intent.Without(f.Conflicts)
	if err != nil {
		return nil, err
	}
	merged, _, err := rest.Merge(f.Live)
	if merged == nil {
		return nil, err
	}
	own := managed.Fields(self)
	own.Leaves().Iterate(func(path fieldpath.Path) {
		for n := 1; n < len(path); n++ {
			if path[n-1].Key != nil && !managedfields.Holds(f.Intent.Fields(), path[:n]) {
				path = path[:n]
			}
		}
		if managedfields.Holds(f.Intent.Fields(), path) || !managedfields.Holds(merged.Fields(), path) ||
			ownership.IsKey(path) || tools.ByManager(self.Name).Adds(path) {
			return
		}
		for _, owner := range managed {
			isItem := path[len(path)-1].Key != nil
			if owner.Manager != self && owner.Subresource == "" && (isItem && managedfields.Holds(owner.Fields, path) || owner.Fields.Leaves().Has(path)) {
				found = append(found, ownership.NewConflict(path, owner))
			}
		}
	})
	return slices.Clip(ownership.SortConflicts(found)), nil
}
