package reassignview

import (
	"fmt"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Preview prints the changes of a plan, and their consequences.
func (p Printer) Preview(plan *reassign.Plan) {
	p.previewChanges(plan, plan.Changes...)
	for _, unblocked := range plan.Unblocked() {
		p.previewUnblocked(unblocked)
	}
	p.warnOfControllers(plan)
}

// PreviewChange prints one change of a plan.
func (p Printer) PreviewChange(plan *reassign.Plan, change *reassign.Change) {
	p.previewChanges(plan, change)
}

// previewChanges prints the values first, then the owners, and last the fields and conflicts that stay.
func (p Printer) previewChanges(plan *reassign.Plan, changes ...*reassign.Change) {
	var moved moves
	blocks := 0
	for _, change := range changes {
		if to, isMove := change.MovesTo(); isMove {
			moved.addClaims(change, to)
			continue
		}
		if change.Kept != nil {
			p.previewKept(change)
			blocks += len(change.Kept.Steps)
			continue
		}
		taken := fieldsWhere(change, change.ChangesValue)
		p.previewTaken(plan, change, taken)
		moved.addTaken(change, taken)
		blocks += len(taken)
	}
	moved.print(p.Factory.Screen(), blocks)

	for _, change := range changes {
		if _, isMove := change.MovesTo(); !isMove {
			p.previewOwners(change)
			p.previewRemainder(plan, change)
		}
	}
}

func fieldsWhere(change *reassign.Change, condition func(reassign.FieldChange) bool) []reassign.FieldChange {
	return slices.DeleteFunc(slices.Clone(change.Fields), func(field reassign.FieldChange) bool { return !condition(field) })
}

func pathsOf(fields []reassign.FieldChange) (paths []fieldpath.Path) {
	for i := range fields {
		paths = append(paths, fields[i].Path)
	}
	return paths
}

// previewKept prints the edits of the Application's spec.
func (p Printer) previewKept(change *reassign.Change) {
	if len(change.Kept.Steps) == 0 {
		return
	}
	p.Factory.Screen().Textf("Application %s/%s will change:", change.Child.App.Namespace, change.Child.App.Name)
	for _, step := range change.Kept.Steps {
		p.change(step.Path, step.Before, step.After)
	}
}

// previewTaken prints the fields to which the operator will apply another value.
func (p Printer) previewTaken(plan *reassign.Plan, change *reassign.Change, fields []reassign.FieldChange) {
	if len(fields) == 0 {
		return
	}
	screen := p.Factory.Screen()
	if plan.StaysHeldBack(change.Child) {
		screen.Textf("Once nothing holds it back, the operator will change %s:", inNamespace(change.Child))
	} else {
		screen.Textf("The operator will change %s:", inNamespace(change.Child))
	}
	each(screen, fields, func(field reassign.FieldChange) {
		switch {
		case !change.Child.Object.IsChild():
			screen.Change(field.Path.String(), p.value(field.Path, field.Live), "<the operator's>")
		case change.Child.IsOfOtherVersion(field.Path):
			screen.Change(field.Path.String(), "<unknown>", "<the Application's>")
		default:
			p.change(field.Path, field.Live, field.Desired)
		}
	})
}

// previewOwners prints the fields of which at most the owners change.
func (p Printer) previewOwners(change *reassign.Change) {
	fields := fieldsWhere(change, func(field reassign.FieldChange) bool { return !field.OutsideSpec && !change.ChangesValue(field) })
	if len(fields) == 0 {
		return
	}
	screen := p.Factory.Screen()
	screen.Textf("These fields of %s keep their values:", inNamespace(change.Child))
	each(screen, fields, func(field reassign.FieldChange) {
		before := owners(change.Child, field.Path)
		facts := []cli.Fact{{Label: "Live", Value: p.value(field.Path, field.Live)}, {Label: "Owner", Value: before}}
		if after := ownersAfter(change, field.Path); after != before {
			facts = append(facts, cli.Fact{Label: "New owner", Value: after})
		}
		screen.Field(field.Path.String(), facts...)
	})
}

// previewRemainder prints the fields outside the spec, and the conflicts that a change does not end.
func (p Printer) previewRemainder(plan *reassign.Plan, change *reassign.Change) {
	screen := p.Factory.Screen()
	child := change.Child
	if outside := fieldsWhere(change, func(field reassign.FieldChange) bool { return field.OutsideSpec }); len(outside) > 0 {
		heading := fmt.Sprintf("%q also stops owning these fields of %s. Their values stay:", outside[0].From[0].Name, inNamespace(child))
		listPaths(screen, heading, pathsOf(outside))
	}
	listPaths(screen, "These fields of "+child.Reference()+" are not in the spec, and keep their owner and their values:", change.Leftovers)

	if change.Kept != nil {
		for _, left := range change.Kept.Unresolved {
			purpose := fmt.Sprintf("%s of the %s still conflicts, because its live value cannot be copied into the spec. "+
				"Edit the spec if it can express the value, or restore the spec's value", left.Field, left.Object)
			if advice := change.Kept.ByHand[left]; advice != "" {
				purpose = fmt.Sprintf("%s of the %s still conflicts. %s. To discard the live value instead", left.Field, left.Object, advice)
			}
			screen.Command(purpose, p.Factory.Target(child.App.Namespace).Kubectl(
				"application", "take", child.App.Name, "--object="+string(left.Object), "--field="+left.Field))
		}
	}
	if change.Verb != reassign.VerbTake || child.Intent == nil {
		return
	}
	if slices.ContainsFunc(reassign.ManagersLosingClaims(change), managedfields.Manager.IsHorizontalPodAutoscaler) {
		screen.Paragraphs(words.AutoscalerWarning + ".")
	}
	p.previewObstacles(plan, change)
}
