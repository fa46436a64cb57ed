package rollback

import (
	"fmt"
	"slices"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tracker"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

func (o *options) preview(p *plan, conflicts []ownership.FieldConflict) {
	out, app, number := o.factory.Out, p.state.App, revision.Number(p.replicaSet)
	if len(p.Steps) == 0 {
		fmt.Fprintf(out, "The spec of Application %s needs no change for revision %d.\n", app.Name, number)
	} else {
		fmt.Fprintf(out, "Rollback of Application %s to revision %d (ReplicaSet %s, %d available):\n",
			app.Name, number, printable.Text(p.replicaSet.Name), p.replicaSet.Status.AvailableReplicas)
	}
	for _, step := range p.Steps {
		fmt.Fprintf(out, "  %s: %s -> %s\n", words.Path(step.Path), o.value(step, step.Before), o.value(step, step.After))
	}
	if len(p.oneTime) > 0 {
		fmt.Fprintf(out, "The one-time claims of %s on these fields of the Deployment are dropped.\n", words.Managers(p.oneTime))
	}
	if len(p.differences) > 0 {
		fmt.Fprintln(out, "These fields of the Deployment are not restored:")
	}
	for _, d := range p.differences {
		line := fmt.Sprintf("  %s: %s (revision %d: %s)", words.Path(d.Path), o.value(d.Step, d.Before), number, o.value(d.Step, d.After))
		if d.reason != "" {
			line += ", " + d.reason
		}
		fmt.Fprintln(out, line)
	}
	for _, field := range conflicts {
		o.warn("revision %d cannot roll out completely while %s owns %s of the Deployment", number, words.Owners(field), printable.Text(field.Field))
	}
	if tool := tracker.GitOps(app); tool != nil && len(p.Steps) > 0 {
		o.warn("%s tracks Application %s and will undo the rollback at its next sync: revert the change in Git", tool.Name, app.Name)
	}
	if slices.Contains(tracker.Of(app), tracker.Helm) && len(p.Steps) > 0 {
		o.warn("Helm tracks Application %s, and an upgrade by Helm 3 sends only the fields that the chart changes: prefer helm rollback", app.Name)
	}
	if app.Spec.Paused || p.state.Deployment.Spec.Paused {
		o.warn("no pods are replaced while Application %s or its Deployment is paused", app.Name)
	}
}

func (o *options) value(step spec.Step, value any) string {
	return redact.Text(o.redact, step.Path, value, "none")
}

// printNext prints the one command that continues the rollback.
func (o *options) printNext(p *plan, conflicts []ownership.FieldConflict) {
	name := p.state.App.Name
	step, command := "wait for the rollout", o.target.Kubectl("application", "wait", name)
	if len(p.Steps) == 0 {
		step, command = "to choose another revision for --to-revision, list them", o.history(name)
	}
	take, desired, repeat := []string{"application", "take", name, "--object=deployment"}, p.after.Intent.Object(), ""
	for _, field := range conflicts {
		path := field.Conflicts[0].Path
		if !p.differsFromRevision(p.live, path) { // the revision does not say which value is right
			step, command = "resolve the conflicts", o.target.Kubectl("application", "resolve", name)
			break
		}
		if p.differsFromRevision(desired, path) {
			repeat = fmt.Sprintf(", then repeat the rollback with --to-revision=%d", revision.Number(p.replicaSet))
		}
		take = append(take, "--field="+field.Field)
		step, command = "take the conflicting fields"+repeat, o.target.Kubectl(take...)
	}
	fmt.Fprintf(o.factory.Out, "Next, %s:\n  %s\n", step, command)
	if p.keepsHotfix {
		fmt.Fprintf(o.factory.Out, "Then take the fields of the hotfix, which would block the next release:\n  %s\n", o.target.Kubectl("application", "take", name, "--shared"))
	}
}

func (o *options) history(name string) string {
	return o.target.Kubectl("rollout", "history", "deployment/"+name)
}

func (o *options) warn(format string, args ...any) {
	fmt.Fprintf(o.factory.ErrOut, "Warning: "+format+"\n", args...)
}
