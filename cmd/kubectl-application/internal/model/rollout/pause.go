package rollout

import (
	"cmp"
	"fmt"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// awaitResume postpones the failure of a rollout while another tool has paused the Deployment. A tool such as Reloader
// ends its pause by itself, and the release would then go out unwatched. A pause by the spec or by kubectl needs a user.
func (t *Tracker) awaitResume(v Verdict, o observation) Verdict {
	if !t.PodsFirst || o.deployment == nil || !o.deployment.Spec.Paused {
		return v
	}
	if !v.isPaused && !v.isAboutPods {
		return v
	}
	var managers []managedfields.Manager
	for _, owner := range managedfields.Recorded(o.deployment).Owners(fieldpath.MakePathOrDie("spec", "paused")) {
		if owner.Name == v1alpha1.FieldManager || strings.HasPrefix(owner.Name, "kubectl") {
			return v
		}
		managers = append(managers, owner.Manager)
	}

	// The progress deadline begins again after the pause, as it does in the Deployment controller.
	t.advance = advance{}
	names := cmp.Or(words.Managers(managers), "an unknown manager")
	message := fmt.Sprintf("Deployment %s is paused by %s: waiting until it is resumed", o.app.Name, names)
	return Verdict{Message: message, Next: resume(o)}
}
