package conflict

import (
	"slices"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/childplan/hotfix"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// adviceOnRewrittenValues says how to end a hotfix whose value admission rewrites. For example, a policy stores shop:1 as
// shop:1@sha256:aaa, so kubectl cannot give the Deployment the spec's value. It is empty without a sign of such a policy.
//
// The operator does not end that claim itself: a person who pins that digest on purpose leaves the same Deployment.
func adviceOnRewrittenValues(app *v1alpha1.Application, deployment *outcome.Result) string {
	isHotfixOfPods := func(c ownership.Conflict) bool { return c.IsHotfix() && c.IsOnPods() }
	if !slices.ContainsFunc(deployment.Conflicts, isHotfixOfPods) {
		return ""
	}
	hasRewrittenImage := deployment.HasConflict(desired.ImagePath(app)) && hotfix.ShowsImage(liveImage(app, deployment), app.Spec.Image)
	return when(hasRewrittenImage || app.Status.MutationDigest != "",
		"If you have given both objects the same value, a webhook or policy may have rewritten it: "+
			"then copy the exact value from the Deployment into the manifest, and deploy that")
}
