package claimview

import (
	"fmt"
	"reflect"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/claims"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// remainingObstacles describes the pause or the conflicts that will still affect the child after the whole plan. It
// returns "" if there are none.
func (p Printer) remainingObstacles(plan *claims.Plan, change *claims.Change) string {
	app := change.Child.App
	if app.Spec.Paused {
		return "The Application is paused: the operator applies its values once spec.paused is false.\n"
	}
	remaining, isBlocked := plan.Remaining(change)
	if len(remaining) == 0 {
		return ""
	}
	var fields []string
	for _, field := range remaining {
		fields = append(fields, printable.Text(field.Field))
	}
	effect := "they block its updates"
	if !isBlocked {
		effect = "the operator yields them and applies the rest"
	}
	command := p.Factory.Target(app.Namespace).Kubectl("application", "conflicts", app.Name)
	return fmt.Sprintf("These fields of %s will still conflict: %s. Under conflictPolicy %s %s. See:\n  %s\n",
		change.Child.Reference(), strings.Join(fields, ", "), words.Policy(app), effect, command)
}

func (p Printer) previewUnblocked(unblocked claims.Unblocked) {
	out, child := p.Factory.Out, unblocked.Child
	fmt.Fprintf(out, "The operator then also applies these changes of %s, which the conflict has blocked:\n", child.Reference())
	for _, path := range unblocked.Fields[:min(len(unblocked.Fields), maxShown)] {
		then := p.value(path, child.DesiredAt(path))
		if p.hides(path) && child.DesiredAt(path) != nil {
			then = "a different value"
		}
		fmt.Fprintf(out, "  %s: %s -> %s\n", words.Path(path), p.value(path, child.LiveAt(path)), then)
	}
	if more := len(unblocked.Fields) - maxShown; more > 0 {
		fmt.Fprintf(out, "  and %d more\n", more)
	}
}

// warnOfControllers warns, before the confirmation, if kept fields stay shared with other managers. If such a manager
// keeps writing, the conflict returns with its next write.
func (p Printer) warnOfControllers(plan *claims.Plan) {
	app, managers := plan.State.App, plan.StillSharing()
	if len(managers) == 0 {
		return
	}
	target := p.Factory.Target(app.Namespace)
	fmt.Fprintf(p.Factory.Out, "The kept fields stay shared with %s, so the next change on either side conflicts again.\n", words.Managers(managers))
	if app.Spec.ConflictPolicy != v1alpha1.ConflictYield {
		fmt.Fprintf(p.Factory.Out, "If that manager keeps writing them, do not keep the values, but yield the fields:\n  %s\n",
			conflicts.YieldCommand(target, app.Name))
	}
	fmt.Fprintf(p.Factory.Out, "If it has stopped writing them, take the fields afterwards:\n  %s\n",
		claims.TakeSharedCommand(target, app.Name, managers))
}

// warnOfAbsorbedFields warns, before the confirmation, if the recipient of the give command cannot keep a field.
func (p Printer) warnOfAbsorbedFields(plan *claims.Plan) {
	for _, change := range plan.Changes {
		for _, field := range change.Fields {
			if field.IsTakenBack {
				fmt.Fprintf(p.Factory.ErrOut, "Warning: spec.hotfixPolicy is Absorb, so the operator takes %s back, and the value will be lost "+
					"when the field leaves the spec. To prevent that, use --to-operation=Apply.\n", words.Path(field.Path))
			}
		}
	}
}

// maxNamedValues is the number of changed fields that a summary lists by path.
const maxNamedValues = 3

// Summary describes the plan of the take command in one line.
func (Printer) Summary(plan *claims.Plan) string {
	if plan.IsEmpty() {
		return "nothing to take"
	}
	count := 0
	var values []string
	for _, change := range plan.Changes {
		for i := range change.Fields {
			field := &change.Fields[i]
			count++
			if !field.OutsideSpec && !reflect.DeepEqual(field.Live, field.Desired) {
				values = append(values, words.Path(field.Path))
			}
		}
	}
	if more := len(values) - maxNamedValues; more > 0 {
		values = append(values[:maxNamedValues], fmt.Sprintf("%d more", more))
	}
	if len(plan.Unblocked()) > 0 {
		values = append(values, "the edits that the conflict has blocked")
	}
	effect := "no value changes"
	if len(values) > 0 {
		effect = "the operator then applies " + strings.Join(values, ", ")
	}
	return fmt.Sprintf("take %s from %s; %s", words.Count(count, "field"), words.Managers(claims.ManagersLosingClaims(plan.Changes...)), effect)
}
