package rollback

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// HotfixError says that a rollback needs no change of the spec, because other managers have overwritten the spec's values.
// Their change may be a mistake or the user's own rollback, so the error has a command for each case.
type HotfixError struct {
	// Redact hides the values of environment variables. It is set at first, because the error can end up in a job's log.
	Redact bool

	plan      *Plan
	conflicts []Conflict
	target    shell.Target
}

// hotfixError returns a *HotfixError if a plan has no steps only because other managers have overwritten fields of the spec.
func (r *request) hotfixError(p *Plan) error {
	conflicts, err := p.Conflicts(true)
	conflicts = slices.DeleteFunc(conflicts, func(c Conflict) bool { return !c.LiveDiffers })
	if err != nil || len(conflicts) == 0 {
		return err
	}
	return &HotfixError{Redact: true, plan: p, conflicts: conflicts, target: r.target}
}

func (e *HotfixError) Error() string {
	p := e.plan
	name := p.State.App.Name
	var b strings.Builder
	fmt.Fprintf(&b, "cannot roll back Application %s: revision %d needs no change of the spec, but the Deployment has other values:\n", name, p.number)
	for _, conflict := range e.conflicts {
		path := conflict.Conflicts[0].Path
		running := redact.Text(e.Redact, path, p.child.LiveAt(path), "none")
		wanted := redact.Text(e.Redact, path, p.child.DesiredAt(path), "none")
		fmt.Fprintf(&b, "  %s is %s, owned by %s; the spec has %s\n", printable.Text(conflict.Field), running, words.Owners(conflict.FieldConflict), wanted)
	}
	fmt.Fprintf(&b, "If the Deployment's values work, put them into the spec:\n  %s\n", e.keepCommand())

	repeat := ""
	if p.skipsDesired {
		repeat = fmt.Sprintf(", then repeat the rollback with --to-revision=%d", p.number)
	}
	fmt.Fprintf(&b, "To deploy the spec's values instead, take the conflicting fields%s:\n  %s", repeat, TakeCommand(e.target, name, e.conflicts))
	return b.String()
}

// keepCommand returns the command that copies the running values into the spec. Under Yield, a rollback skips the fields
// of other managers.
func (e *HotfixError) keepCommand() string {
	s := e.plan.State
	running := revision.Current(s.Deployment, s.ReplicaSets)
	if running != nil && s.App.Spec.ConflictPolicy != v1alpha1.ConflictYield {
		return e.target.Kubectl("application", "rollback", s.App.Name, "--to-revision="+strconv.FormatInt(revision.Number(running), 10))
	}
	return fieldsCommand(e.target, "keep", s.App.Name, e.conflicts)
}

// KeepYieldedCommand returns the command that copies yielded values of the revision into the spec, or "" if it has them all.
// The rollback skips those fields, so the spec keeps the values of the later release, which a take would deploy again.
func (p *Plan) KeepYieldedCommand(target shell.Target) string {
	apply, err := p.after.Plan()
	if err != nil || apply.Blocked { // Conflicts reports both
		return ""
	}
	var yielded []Conflict
	for _, field := range ownership.GroupByField(apply.Conflicts) {
		first := field.Conflicts[0]
		isOfRevision := p.old.at(first.Path) != nil && !p.differsFromRevision(p.live, first.Path)
		if isOfRevision && first.Owner().IsOneTime() {
			yielded = append(yielded, Conflict{FieldConflict: field})
		}
	}
	if len(yielded) == 0 {
		return ""
	}
	return fieldsCommand(target, "keep", p.State.App.Name, yielded)
}
