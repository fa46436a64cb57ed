package claimview

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/claims"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Preview prints the changes of a plan, and their consequences.
func (p Printer) Preview(plan *claims.Plan) {
	for _, change := range plan.Changes {
		p.PreviewChange(plan, change)
	}
	for _, unblocked := range plan.Unblocked() {
		p.previewUnblocked(unblocked)
	}
	p.warnOfControllers(plan)
	p.warnOfAbsorbedFields(plan)
}

// PreviewChange prints one change of a plan.
func (p Printer) PreviewChange(plan *claims.Plan, change *claims.Change) {
	if to, isMove := change.MovesTo(); isMove {
		p.previewMove(change, to)
		return
	}
	var b strings.Builder
	var fields, beside []claims.FieldChange
	for _, field := range change.Fields {
		if field.OutsideSpec {
			beside = append(beside, field)
		} else {
			fields = append(fields, field)
		}
	}
	for i := range fields[:min(len(fields), maxShown)] {
		p.previewField(&b, change, &fields[i])
	}
	if more := len(fields) - maxShown; more > 0 {
		fmt.Fprintf(&b, "and %d more fields of %s\n", more, change.Child.Reference())
	}
	previewBeside(&b, change, beside)
	previewLeftovers(&b, change)
	if change.Kept != nil {
		p.previewKept(&b, change)
	}
	if change.Verb == claims.VerbTake && change.Child.Intent != nil {
		b.WriteString(p.remainingObstacles(plan, change))
	}
	fmt.Fprint(p.Factory.Out, b.String())
}

// previewMove lists the fields that change their owner. It omits the defaulted fields that move along with them.
func (p Printer) previewMove(change *claims.Change, to managedfields.Manager) {
	out := p.Factory.Out
	fmt.Fprintf(out, "These fields of %s in namespace %s go from %s to %s. No value changes:\n", change.Child.Reference(), change.Child.App.Namespace,
		words.Managers(claims.ManagersLosingClaims(change)), words.Managers([]managedfields.Manager{to}))
	fields := slices.DeleteFunc(slices.Clone(change.Fields), func(f claims.FieldChange) bool { return f.OutsideSpec })
	if len(fields) == 0 {
		fields = change.Fields
	}
	for i := range fields[:min(len(fields), maxShown)] {
		fmt.Fprintf(out, "  %s\n", words.Path(fields[i].Path))
	}
	if more := len(fields) - maxShown; more > 0 {
		fmt.Fprintf(out, "  and %d more\n", more)
	}
}

func (p Printer) previewKept(b *strings.Builder, change *claims.Change) {
	for _, step := range change.Kept.Steps {
		before, after := p.value(step.Path, step.Before), p.value(step.Path, step.After)
		fmt.Fprintf(b, "%s of %s in namespace %s\n  value: %s -> %s\n",
			words.Path(step.Path), change.Child.Reference(), change.Child.App.Namespace, before, after)
	}
	for _, left := range change.Kept.Unresolved {
		command := p.Factory.Target(change.Child.App.Namespace).Kubectl(
			"application", "take", change.Child.App.Name, "--object="+string(left.Object), "--field="+left.Field)
		fmt.Fprintf(b, "%s of the %s still conflicts, because its live value cannot be copied into the spec. Edit the spec if it can express the value, or restore the spec's value:\n  %s\n",
			printable.Text(left.Field), left.Object, command)
	}
}

func (p Printer) previewField(b *strings.Builder, change *claims.Change, field *claims.FieldChange) {
	fmt.Fprintf(b, "%s of %s in namespace %s\n", words.Path(field.Path), change.Child.Reference(), change.Child.App.Namespace)
	before, after := owners(change.Child.Live.GetManagedFields(), field.Path), owners(change.After.Live.GetManagedFields(), field.Path)
	live, then := p.value(field.Path, field.Live), ""
	switch {
	case change.Verb != claims.VerbTake:
	case !change.Child.Object.IsChild():
		after, then = words.Managers([]managedfields.Manager{managedfields.Applier(v1alpha1.FieldManagerStatus)}), "as the operator reports it"
	case change.Child.IsOfOtherVersion(field.Path):
		live, then = "<unknown>", "the spec's, by the operator's next apply"
	default:
		if after == nobody {
			after = words.Managers([]managedfields.Manager{record.Operator}) + ", by its next apply"
		}
		if !reflect.DeepEqual(field.Live, field.Desired) {
			then = p.value(field.Path, field.Desired) + ", by its next apply"
			if p.hides(field.Path) {
				then = "a different value, by its next apply"
			}
		}
	}
	fmt.Fprintf(b, "  owner: %s\n  value: %s\n", describeChange(before, after), describeChange(live, then))
	if change.Verb == claims.VerbTake && slices.ContainsFunc(field.From, managedfields.Manager.IsHorizontalPodAutoscaler) {
		fmt.Fprintf(b, "  %s\n", words.AutoscalerWarning)
	}
}

// previewBeside lists the fields that a former manager loses although the spec does not set them.
func previewBeside(b *strings.Builder, change *claims.Change, fields []claims.FieldChange) {
	if len(fields) == 0 {
		return
	}
	fmt.Fprintf(b, "%q also stops owning these fields of %s in namespace %s. Their values stay:\n",
		fields[0].From[0].Name, change.Child.Reference(), change.Child.App.Namespace)
	for i := range fields[:min(len(fields), maxShown)] {
		fmt.Fprintf(b, "  %s\n", words.Path(fields[i].Path))
	}
	if more := len(fields) - maxShown; more > 0 {
		fmt.Fprintf(b, "  and %d more\n", more)
	}
}

// previewLeftovers lists the fields that stay with a former manager.
func previewLeftovers(b *strings.Builder, change *claims.Change) {
	if len(change.Leftovers) == 0 {
		return
	}
	fmt.Fprintf(b, "These fields of %s are not in the spec, and keep their owner and their values:\n", change.Child.Reference())
	for _, path := range change.Leftovers[:min(len(change.Leftovers), maxShown)] {
		fmt.Fprintf(b, "  %s\n", words.Path(path))
	}
	if more := len(change.Leftovers) - maxShown; more > 0 {
		fmt.Fprintf(b, "  and %d more\n", more)
	}
}

func describeChange(before, after string) string {
	if after == "" || before == after {
		return before + " (stays)"
	}
	return before + " -> " + after
}

const nobody = "nobody"

func owners(entries []metav1.ManagedFieldsEntry, path fieldpath.Path) string {
	managed, err := managedfields.Parse(entries)
	if err != nil {
		return "<unreadable>"
	}
	var all []managedfields.Manager
	for _, owner := range managed.Owners(path) {
		all = append(all, owner.Manager)
	}
	if len(all) == 0 {
		return nobody
	}
	return words.Managers(all)
}
