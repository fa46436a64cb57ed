package childplan

import (
	"cmp"
	"fmt"
	"slices"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
	"mycompany.io/application-operator/controllers/decode"
)

// namesHotfix reports whether spec.replacesHotfix has the time of the Deployment's hotfix. If the spec has the values of the later of
// two hotfixes, that hotfix ends, and the time moves back. Both times count, so that the result does not depend on when that happens.
func (a *Action) namesHotfix() bool {
	in := &a.in
	if in.App.Spec.ReplacesHotfix == nil || in.Row.ID != desired.DeploymentID || a.Apply == nil || !in.mayEndClaims() {
		return false
	}
	return hotfix.IsNamed(in.App, cmp.Or(in.stored, in.Live)) || hotfix.IsNamed(in.App, a.Apply.Live)
}

// overHotfix returns the action without the claims of the named hotfix. If that is blocked, it has only the remaining conflicts.
// It returns a itself if no such claim may end.
func (a *Action) overHotfix() (*Action, error) {
	in := a.in
	live, claims, err := withoutHotfix(in.App, hotfix.Child{Row: in.Row, Live: a.Apply.Live, Desired: in.Intent})
	if err != nil || len(claims) == 0 {
		return a, err
	}
	in.Live = live
	replacing, err := decide(in)
	if err != nil {
		return nil, err
	}

	// The hotfix stays protected if the apply would not start the spec's pods.
	if isHeld, err := replacing.holdsPodsBack(); err != nil || isHeld {
		return a, err
	}
	replacing.in = a.in
	if replacing.Apply.Blocked || len(replacing.Apply.Steps) > 0 { // otherwise the spec has each value, and the claims are merely stale
		replacing.Replaced = claims
	}
	return replacing, nil
}

// withoutHotfix returns a Deployment as it is once the claims of its hotfix have ended, and those claims.
func withoutHotfix(app *v1alpha1.Application, deployment hotfix.Child) (ownership.Object, managedfields.Entries, error) {
	claims := hotfix.Replaceable(app, deployment)
	if len(claims) == 0 {
		return deployment.Live, nil, nil
	}

	// The operator also gets the fields that the spec lacks, so that its apply removes them.
	entries, err := takeover.Move(deployment.Live, claims, claims.AllFields(), fieldmanager.Operator, desired.DeploymentKind.GroupVersion())
	if err != nil {
		return nil, nil, err
	}
	return takeover.WithEntries(deployment.Live, entries), claims, nil
}

// withPodsOfSpec predicts a Deployment after spec.replacesHotfix has ended its hotfix, without new defaults and without admission.
func withPodsOfSpec(app *v1alpha1.Application, deployment *Child) (*appsv1.Deployment, error) {
	live, _, err := withoutHotfix(app, hotfix.Child{Row: desired.RowOf(desired.DeploymentKind.Kind), Live: deployment.Live, Desired: deployment.Desired})
	if err != nil {
		return nil, err
	}
	intent, err := deployment.Desired.Without(slices.DeleteFunc(slices.Clone(deployment.Conflicts), ownership.Conflict.IsOnPods))
	if err != nil {
		return nil, err
	}
	merged, conflicts, err := intent.Merge(live)
	if err != nil {
		return nil, err
	}
	if len(conflicts) > 0 {
		return nil, fmt.Errorf("a conflict remains on %s", conflicts[0])
	}
	return decode.As[appsv1.Deployment](merged.Object())
}

// holdsPodsBack reports whether an undo, a stop or kubectl rollout pause would outlast the apply.
func (a *Action) holdsPodsBack() (bool, error) {
	if len(a.Undone) > 0 {
		return true, nil
	}
	if a.Apply.Blocked {
		return false, nil // the remaining conflicts protect the hotfix
	}
	if BlocksStart(a.in.App, a.Apply.Conflicts) {
		return true, nil
	}
	merged, err := a.Merged()
	if err != nil {
		return false, err
	}
	isPaused, _, err := unstructured.NestedBool(merged.Object, "spec", "paused")
	return isPaused, err
}
