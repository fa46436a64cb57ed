package claims

import (
	"fmt"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	operatorrecord "mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// warnOfControllers precedes the question. Keeping the value of a manager that goes on writing ends the conflict only until its next write.
func (t *transfer) warnOfControllers(changes []*Change) {
	at := slices.IndexFunc(changes, func(c *Change) bool { return c.Kept != nil && len(c.Patch) > 0 })
	if at < 0 {
		return
	}
	app, managers := changes[at].Child.App, t.stillSharing(changes[at])
	if len(managers) == 0 {
		return
	}
	target := t.factory.Target(app.Namespace)
	fmt.Fprintf(t.factory.Out, "The kept fields stay shared with %s, so the next change on either side conflicts again.\n", words.Managers(managers))
	if app.Spec.ConflictPolicy != v1alpha1.ConflictYield {
		fmt.Fprintf(t.factory.Out, "If that manager keeps writing them, do not keep the values, but yield the fields:\n  %s\n", conflicts.YieldCommand(target, app.Name))
	}
	fmt.Fprintf(t.factory.Out, "If it has stopped writing them, take the fields afterwards:\n  %s\n", target.Kubectl("application", "take", app.Name, "--shared"))
}

// stillSharing returns the managers other than kubectl's that own a field which the keep copies into the spec.
func (t *transfer) stillSharing(kept *Change) (managers []managedfields.Manager) {
	for _, child := range t.children {
		if !child.IsManaged() {
			continue
		}
		after, err := child.After(kept.Kept.Edited)
		if err != nil {
			continue
		}
		was, wasErr := matching(child)
		is, isErr := matching(after)
		if wasErr != nil || isErr != nil {
			continue
		}
		for _, entry := range record(child) {
			if isOther(entry.Manager) && operatorrecord.MayKeepWriting(entry.Manager) && !entry.Fields.Intersection(is.Difference(was)).Empty() {
				managers = append(managers, entry.Manager)
			}
		}
	}
	return managers
}

// printRemainingSteps follows the changes, and prints the commands without which a later release would not go out as written.
func (t *transfer) printRemainingSteps(changes []*Change) {
	if len(changes) == 0 {
		return
	}
	out, app := t.factory.Out, changes[0].Child.App
	target, tool := t.factory.Target(app.Namespace), tools.GitOps(t.application)
	when := "To unblock the next release"
	if tool != nil {
		when = fmt.Sprintf("%s may reset the spec. Once the kept values are in Git, unblock the next release", tool.Name)
	}
	var failed []*Change
	isHeld := false
	for _, change := range changes {
		t.next(change)
		if change.failed {
			failed = append(failed, change)
		}
		isHeld = isHeld || change.followsKeep && !change.failed && change.move.to == operatorrecord.Kept || change.Kept != nil && tool != nil && t.hasKeptClaims()
		if command := t.removal(change); command != "" {
			fmt.Fprintf(out, "%s keeps fields that are not in the spec. If they are not needed, remove them:\n  %s\n", change.Child.Reference(), command)
		}
	}
	if isHeld {
		fmt.Fprintf(out, "%s:\n  %s\n", when, target.Kubectl("application", "take", app.Name, "--shared", "--manager="+v1alpha1.FieldManagerKept))
	}
	var commands []string
	for _, manager := range losers(failed...) {
		commands = append(commands, target.Kubectl("application", "take", app.Name, "--shared", "--manager="+manager.Name))
	}
	for n, command := range slices.Compact(commands) {
		if n == 0 {
			fmt.Fprintf(out, "%s:\n", when)
		}
		fmt.Fprintf(out, "  %s\n", command)
	}
}

func (t *transfer) hasKeptClaims() bool {
	return slices.ContainsFunc(t.children, func(child *children.Child) bool {
		return child.Live != nil && !record(child).Fields(operatorrecord.Kept).Empty()
	})
}

// removal returns the command that removes the fields which a take has left without an owner, if a kubectl command had added them.
func (t *transfer) removal(change *Change) string {
	if change.verb != takeVerb || change.move != nil || !change.Child.IsManaged() {
		return ""
	}
	dropped := fieldpath.NewSet()
	for i := range change.Fields {
		if field := &change.Fields[i]; field.Beside && slices.ContainsFunc(field.From, managedfields.Manager.IsOneTime) {
			dropped.Insert(field.Path)
		}
	}
	parts := change.After.PartsOf(dropped, record(change.After).AllFields())
	if len(parts) == 0 {
		return ""
	}
	return conflicts.RemoveCommand(t.factory.Target(change.Child.App.Namespace), change.Child, parts)
}
