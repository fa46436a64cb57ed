package report

import (
	"context"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// applier applies to the subresource status, as the field manager application-operator-status and without force.
func (r *Reporter) applier() *ssa.Applier {
	return &ssa.Applier{Client: r.Client, Types: r.Types, FieldManager: record.Status.Name, Subresource: record.Status.Subresource}
}

// send applies the status to the version of the Application that it was derived from. The status subresource ignores the UID, so only the
// resourceVersion protects a later Application with the same name.
//
// With that precondition, an Application that is edited continuously would never get a status. So after the second lost
// race in a row, send reads the Application from the API server and, if only its spec has changed, applies the status
// without a resourceVersion.
func (r *Reporter) send(ctx context.Context, app *v1alpha1.Application, mem *Memory, steps []*ownership.Intent) error {
	applyTo := func(version string) error {
		live := &metav1.PartialObjectMetadata{ObjectMeta: metav1.ObjectMeta{UID: app.UID, ResourceVersion: version}}
		_, err := r.applier().Execute(ctx, &ssa.Plan{Live: live, Steps: steps}, ssa.Options{AfterWrite: r.CountApply})
		return err
	}
	err, lostBefore := applyTo(app.ResourceVersion), mem.lostAt
	if mem.lostAt = ""; !apierrors.IsConflict(err) || !outcome.IsLostRace(err) {
		return err
	}
	mem.lostAt = app.ResourceVersion
	current := &v1alpha1.Application{}
	if lostBefore == "" || lostBefore == app.ResourceVersion || r.APIReader.Get(ctx, client.ObjectKeyFromObject(app), current) != nil ||
		current.UID != app.UID || current.Generation <= app.Generation || !equality.Semantic.DeepEqual(current.Status, app.Status) {
		return err
	}
	return applyTo("")
}
