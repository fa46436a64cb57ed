package wait

import (
	"cmp"
	"fmt"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// judgePause returns the verdict on a paused rollout.
func judgePause(o observation) Verdict {
	message := fmt.Sprintf("the rollout of Deployment %s is paused, and resuming it rolls out image %s",
		o.app.Name, desired.ImageOf(o.app, &o.deployment.Spec.Template))
	return Verdict{Outcome: Failed, Message: message, Next: nextForPause(o), isPaused: true}
}

// nextForPause returns the command that resumes the Deployment. It returns nil, which suggests the status command, if the pause may be
// holding back a bad release. Without updated pods, the unavailable ones belong to an earlier template.
func nextForPause(o observation) []string {
	if status := &o.deployment.Status; status.UnavailableReplicas > 0 && status.UpdatedReplicas > 0 {
		return nil
	}
	return ResumeDeployment(o.app.Name, o.deployment)
}

// awaitResume postpones the failure of a rollout while another tool has paused the Deployment. A tool such as Reloader
// ends its pause by itself, and the release would then go out unwatched. A pause by the spec or by kubectl needs a user.
func (t *Tracker) awaitResume(v Verdict, o observation) Verdict {
	if !t.PodsFirst || o.deployment == nil || !o.deployment.Spec.Paused {
		return v
	}
	if !v.isPaused && !v.isCausedByPods {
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
	t.lastProgress = lastProgress{}
	names := cmp.Or(words.Managers(managers), "an unknown manager")
	message := fmt.Sprintf("Deployment %s is paused by %s: waiting until it is resumed, which rolls out image %s",
		o.app.Name, names, desired.ImageOf(o.app, &o.deployment.Spec.Template))
	return Verdict{Message: message, Next: nextForPause(o)}
}

// ResumeApplication returns the kubectl arguments that unpause an Application.
func ResumeApplication(name string) []string {
	return []string{"patch", spec.Reference(name), "--type=merge", `--patch={"spec":{"paused":false}}`}
}

// ResumeDeployment returns the kubectl arguments that unpause a Deployment. If spec.deployment sets the pause, they edit the
// Application, because the operator would pause the Deployment again.
func ResumeDeployment(name string, deployment *appsv1.Deployment) []string {
	if managedfields.Recorded(deployment).Fields(managedfields.Applier(v1alpha1.FieldManager)).Has(fieldpath.MakePathOrDie("spec", "paused")) {
		return []string{"patch", spec.Reference(name), "--type=json", `--patch=[{"op":"remove","path":"/spec/deployment/spec/paused"}]`}
	}
	return []string{"rollout", "resume", "deployment/" + name}
}
