package conflict

import "mycompany.io/application-operator/apis/application/v1alpha1"

// adviceOnRewrittenValues says how to end a hotfix whose value admission rewrites. For example, a policy stores shop:1 as
// shop:1@sha256:aaa, so kubectl cannot give the Deployment the spec's value.
//
// The operator does not end that claim itself: a person who pins that digest on purpose leaves the same Deployment.
func adviceOnRewrittenValues(app *v1alpha1.Application, h *hotfixFacts) string {
	if app.Status.MutationDigest == "" || !h.changesPods || h.isPolicyEnough {
		return ""
	}
	return "If the conflict remains, a webhook or policy may have rewritten your value. " +
		"In that case, copy the exact value from the Deployment into the manifest, deploy that, wait until the conflict has ended, " +
		"and then set the value that you want to run"
}
