package statuswriter

import (
	"fmt"

	"k8s.io/apimachinery/pkg/api/equality"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/status"
)

// update is the result of comparing a status with the stored one. For example, the operator wants the phase Running, and another
// manager has set it to Failed. The steps then omit the phase, and the reported status names that conflict.
type update struct {
	// reported is the wanted status with the conflicts on its own fields.
	reported *v1alpha1.ApplicationStatus
	// steps are the applies to send. There are none if an apply would change nothing.
	steps []*ownership.Intent
	// leavesDifference is set if there are no steps although the stored status differs from the reported one.
	leavesDifference bool
}

// compare returns the update for a status, given the stored one and the owners of its fields.
func (r *Reporter) compare(app *v1alpha1.Application, wanted *v1alpha1.ApplicationStatus) (update, error) {
	reported, intent, err := r.withOwnConflicts(app, wanted)
	if err != nil {
		return update{}, fmt.Errorf("planning the status of the Application: %w", err)
	}

	// These two fields are always applied, so without another manager, a change of either needs no comparison.
	hasChanged := app.Status.ObservedGeneration != wanted.ObservedGeneration || app.Status.Message != wanted.Message
	if hasChanged && hasStatusAlone(app) {
		return update{reported: reported, steps: []*ownership.Intent{intent}}, nil
	}

	// Yield omits the conflicting fields, so that one of them does not block the whole status.
	compared, err := r.applier().Plan(intent, WithoutSpec(app), ssa.Yield)
	if err != nil {
		return update{}, fmt.Errorf("planning the status of the Application: %w", err)
	}
	leavesDifference := len(compared.Steps) == 0 && !equality.Semantic.DeepEqual(&app.Status, reported)
	return update{reported: reported, steps: compared.Steps, leavesDifference: leavesDifference}, nil
}

// withOwnConflicts adds to a status the conflicts on its own fields, and returns it with its intent.
func (r *Reporter) withOwnConflicts(
	app *v1alpha1.Application, wanted *v1alpha1.ApplicationStatus,
) (*v1alpha1.ApplicationStatus, *ownership.Intent, error) {
	intent, err := r.intentOf(app, wanted)
	if err != nil || hasStatusAlone(app) {
		return wanted, intent, err
	}
	live := WithoutSpec(app)
	conflicts, err := statusConflicts(live, intent)
	if err != nil || len(conflicts) == 0 {
		return wanted, intent, err
	}
	reported := status.WithOwnConflicts(live, wanted, conflicts)
	intent, err = r.intentOf(app, reported)
	return reported, intent, err
}

// statusConflicts returns the fields of the operator's status that other managers own, either with a different value or
// where the operator sets none. The second kind does not block the apply, but is reported because its value is not the
// operator's.
func statusConflicts(app *v1alpha1.Application, intent *ownership.Intent) ([]ownership.Conflict, error) {
	conflicts, err := intent.Conflicts(app)
	if err != nil {
		return nil, err
	}
	foreign, err := intent.Foreign(app, nil)
	if err != nil {
		return nil, err
	}
	for _, entry := range foreign {
		ownStatusFields(entry.Fields).Iterate(func(path fieldpath.Path) {
			if len(path) > 2 && path[2].Key != nil && !intent.Fields().Has(path[:3]) {
				path = path[:3] // a whole condition that the operator does not set
			}
			conflicts = append(conflicts, ownership.NewConflict(path, entry))
		})
	}
	return ownership.SortConflicts(conflicts), nil
}

func (r *Reporter) intentOf(app *v1alpha1.Application, reported *v1alpha1.ApplicationStatus) (*ownership.Intent, error) {
	config, err := desired.Status(app, reported)
	if err != nil {
		return nil, err
	}
	return r.applier().Intent(config)
}
