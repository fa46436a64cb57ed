package rollback

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// HotfixError says that a rollback needs no change of the spec, because other managers have overwritten the spec's values.
// Their change may be a reaction to a bad release, the user's own rollback or a mistake, so the error has a command for each case.
type HotfixError struct {
	// Redact hides the values that may be secret. It is set at first, because the error can end up in a job's log.
	Redact bool

	plan *Plan
	// previous restores the release before that of the spec. It is nil if there is none to offer.
	previous  *Plan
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
	return &HotfixError{Redact: true, plan: p, previous: r.previousRelease(p), conflicts: conflicts, target: r.target}
}

// previousRelease plans the rollback to the best revision that precedes a hotfix and differs from the spec. The given plan is for
// the revision before that hotfix. The result is nil if there is none, or if the Deployment has returned to an earlier revision already.
func (r *request) previousRelease(beforeHotfix *Plan) *Plan {
	running := revision.Current(r.state.Deployment, r.state.ReplicaSets)
	if running != nil && revision.FirstNumber(running) < beforeHotfix.number {
		return nil
	}
	for _, c := range revision.Rank(r.state) {
		// An undo gives an earlier release a higher number.
		if c.Number > beforeHotfix.number && revision.FirstNumber(c.ReplicaSet) > revision.FirstNumber(beforeHotfix.ReplicaSet) {
			continue
		}
		p, err := r.restoreOverHotfixes(candidate{c.ReplicaSet, c.Number})
		if err != nil {
			return nil // an even older release is the user's decision
		}
		if len(p.Steps) > 0 {
			return p
		}
	}
	return nil
}

// offersAsPrevious reports whether an error is a *HotfixError that offers a revision as the previous release.
func offersAsPrevious(err error, c revision.Ranked) bool {
	hotfix, isHotfix := errors.AsType[*HotfixError](err)
	return isHotfix && hotfix.previous != nil && hotfix.previous.ReplicaSet == c.ReplicaSet
}

func (e *HotfixError) Error() string {
	p := e.plan
	name := p.State.App.Name
	var b strings.Builder
	cause := "needs no change of the spec, but the Deployment has other values"
	if p.skipsConflictingField {
		cause = "differs from the spec only in fields that other managers have changed"
	}
	fmt.Fprintf(&b, "cannot roll back Application %s: revision %d %s:\n", name, p.number, cause)
	for _, conflict := range e.conflicts {
		path := conflict.Conflicts[0].Path
		running, wanted := redact.Texts(e.Redact, path, p.child.LiveAt(path), p.child.DesiredAt(path), "none")
		fmt.Fprintf(&b, "  %s is %s, owned by %s; the spec has %s\n", printable.Text(conflict.Field), running, words.Owners(conflict.FieldConflict), wanted)
	}

	specImage := printable.Text(p.State.App.Spec.Image)
	liveImage := printable.Text(desired.ImageOf(p.State.App, &p.State.Deployment.Spec.Template))
	if e.previous != nil {
		_, previous := e.previous.DescribeReleases(e.Redact)
		fmt.Fprintf(&b, "If release %s is the mistake, return to the previous release, with %s:\n  %s\n",
			specImage, previous, e.previous.Command(e.target))
	}
	fmt.Fprintf(&b, "If the Deployment's values work, put them into the spec, and stay on image %s:\n  %s\n", liveImage, e.keepCommand())

	if loss := reassign.LossByTaking(p.State, selectionOf(e.conflicts)); loss != "" {
		fmt.Fprintf(&b, "The command take refuses to deploy the spec's values: %s", loss)
		return b.String()
	}
	repeat := ""
	if p.skipsConflictingField && e.previous == nil {
		repeat = fmt.Sprintf(", then repeat the rollback with --to-revision=%d", p.number)
	}
	fmt.Fprintf(&b, "If the hotfix is the mistake, take the conflicting fields to deploy the spec's values, with image %s%s:\n  %s",
		specImage, repeat, TakeCommand(e.target, name, e.conflicts))
	return b.String()
}

func selectionOf(conflicts []Conflict) *children.Selection {
	var fields []string
	for _, conflict := range conflicts {
		fields = append(fields, conflict.Field)
	}
	return &children.Selection{Object: appobject.Deployment, Fields: map[appobject.ID][]string{appobject.Deployment: fields}}
}

// keepCommand returns the command that copies the running values into the spec. Under Yield, a rollback skips the fields
// of other managers.
func (e *HotfixError) keepCommand() string {
	s := e.plan.State
	running := revision.Current(s.Deployment, s.ReplicaSets)
	if running != nil && s.App.Spec.ConflictPolicy != v1alpha1.ConflictYield {
		return revisionCommand(e.target, s.App.Name, revision.Number(running))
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
		isOfRevision := p.ofRevision.at(first.Path) != nil && !p.differsFromRevision(p.live, first.Path)
		if isOfRevision && first.Owner().IsOneTime() {
			yielded = append(yielded, Conflict{FieldConflict: field})
		}
	}
	if len(yielded) == 0 {
		return ""
	}
	return fieldsCommand(target, "keep", p.State.App.Name, yielded)
}
