package statuswriter

import (
	"context"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// applier applies to the subresource status, as the field manager application-operator-status and without force.
func (r *Reporter) applier() *ssa.Applier {
	return &ssa.Applier{Client: r.Client, Types: r.Types, FieldManager: fieldmanager.Status.Name, Subresource: fieldmanager.Status.Subresource}
}

// applyAt applies the status to one resourceVersion of the Application, or to any if the version is empty.
func (r *Reporter) applyAt(ctx context.Context, app *v1alpha1.Application, mem *Memory, version string, steps []*ownership.Intent) error {
	live := &metav1.PartialObjectMetadata{UID: app.UID, ResourceVersion: version}
	result, err := r.applier().Execute(ctx, &ssa.Plan{Live: live, Steps: steps}, ssa.Options{AfterWrite: r.CountApply})
	if result.Action == ssa.Configured || outcome.IsStaleVersion(err) {
		mem.outdated.Record(app.ResourceVersion, r.Clock.Now().Add(r.MaxCacheWait))
	}
	return err
}

// send applies the status to the version of the Application that it was derived from. The status subresource ignores the UID, so only the
// resourceVersion protects a later Application with the same name.
func (r *Reporter) send(ctx context.Context, app *v1alpha1.Application, mem *Memory, steps []*ownership.Intent) error {
	err := r.applyAt(ctx, app, mem, app.ResourceVersion, steps)
	if !outcome.IsStaleVersion(err) {
		mem.rejectedVersion = ""
		return err
	}

	// An Application that is edited continuously would never get a status, so the second rejection drops the precondition.
	isSecondRejection := mem.rejectedVersion != "" && mem.rejectedVersion != app.ResourceVersion
	mem.rejectedVersion = app.ResourceVersion
	if isSecondRejection && r.onlySpecHasChanged(ctx, app) {
		return r.applyAt(ctx, app, mem, "", steps)
	}
	return err
}

// onlySpecHasChanged reads the Application from the API server, and reports whether it has a newer spec and the same status.
func (r *Reporter) onlySpecHasChanged(ctx context.Context, app *v1alpha1.Application) bool {
	current := &v1alpha1.Application{}
	if err := r.APIReader.Get(ctx, client.ObjectKeyFromObject(app), current); err != nil {
		return false
	}
	return current.UID == app.UID && current.Generation > app.Generation && equality.Semantic.DeepEqual(current.Status, app.Status)
}
