package claims

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// maxShown is how many fields are shown of a change.
const maxShown = 30

// announce prints the plan of a change.
func (t *transfer) announce(change *Change) {
	if change.move != nil {
		t.announceMove(change)
		return
	}
	var b strings.Builder
	var fields, beside []FieldChange
	for _, field := range change.Fields {
		if field.Beside {
			beside = append(beside, field)
		} else {
			fields = append(fields, field)
		}
	}
	for i := range fields[:min(len(fields), maxShown)] {
		t.announceField(&b, change, &fields[i])
	}
	if more := len(fields) - maxShown; more > 0 {
		fmt.Fprintf(&b, "and %d more fields of %s\n", more, change.Child.Reference())
	}
	announceBeside(&b, change, beside)
	if change.Kept != nil {
		t.announceKept(&b, change)
	}
	if change.verb == takeVerb && change.Child.Intent != nil {
		b.WriteString(t.prospect(change))
	}
	fmt.Fprint(t.factory.Out, b.String())
}

// announceMove lists the fields that change their owner. The defaults that go with them are not listed.
func (t *transfer) announceMove(change *Change) {
	out := t.factory.Out
	fmt.Fprintf(out, "These fields of %s in namespace %s go from %s to %s. No value changes:\n", change.Child.Reference(), change.Child.App.Namespace,
		words.Managers(losers(change)), words.Managers([]managedfields.Manager{change.move.to}))
	fields := slices.DeleteFunc(slices.Clone(change.Fields), func(f FieldChange) bool { return f.Beside })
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

func (t *transfer) announceKept(b *strings.Builder, change *Change) {
	for _, step := range change.Kept.Steps {
		before, after := t.value(step.Path, step.Before), t.value(step.Path, step.After)
		fmt.Fprintf(b, "%s of %s in namespace %s\n  value: %s -> %s\n", words.Path(step.Path), change.Child.Reference(), change.Child.App.Namespace, before, after)
	}
	for _, left := range change.Kept.Left {
		command := t.factory.Target(change.Child.App.Namespace).Kubectl(
			"application", "take", change.Child.App.Name, "--object="+string(left.Object), "--field="+left.Field)
		fmt.Fprintf(b, "%s of the %s still conflicts, because its live value cannot be copied into the spec. Edit the spec if it can express the value, or restore the spec's value:\n  %s\n",
			printable.Text(left.Field), left.Object, command)
	}
}

func (t *transfer) announceField(b *strings.Builder, change *Change, field *FieldChange) {
	fmt.Fprintf(b, "%s of %s in namespace %s\n", words.Path(field.Path), change.Child.Reference(), change.Child.App.Namespace)
	before, after := owners(change.Child.Live.GetManagedFields(), field.Path), owners(change.After.Live.GetManagedFields(), field.Path)
	live, then := t.value(field.Path, field.Live), ""
	switch {
	case change.verb != takeVerb:
	case !change.Child.Object.IsChild():
		after, then = words.Managers([]managedfields.Manager{managedfields.Applier(v1alpha1.FieldManagerStatus)}), "as the operator reports it"
	default:
		if after == nobody {
			after = words.Managers([]managedfields.Manager{operator}) + ", by its next apply"
		}
		if !reflect.DeepEqual(field.Live, field.Wanted) {
			then = t.value(field.Path, field.Wanted) + ", by its next apply"
			if t.hides(field.Path) {
				then = "another, by its next apply"
			}
		}
	}
	fmt.Fprintf(b, "  owner: %s\n  value: %s\n", becomes(before, after), becomes(live, then))
	if change.verb == takeVerb && slices.Contains(field.From, managedfields.Autoscaler) {
		fmt.Fprintf(b, "  %s\n", words.Rescales)
	}
}

// announceBeside names the fields outside the spec that a former manager loses.
func announceBeside(b *strings.Builder, change *Change, fields []FieldChange) {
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

func becomes(before, after string) string {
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

func (t *transfer) value(path fieldpath.Path, value any) string {
	return redact.Text(t.redact, path, value, "<none>")
}

func (t *transfer) hides(path fieldpath.Path) bool { return t.redact && redact.Hides(path) }

// next prints the user's next step after a change.
func (t *transfer) next(change *Change) {
	if change.Kept != nil && len(change.Patch) > 0 {
		fmt.Fprintln(t.factory.Out, "If the Application comes from a file or from Git, change its spec there, too.")
	}
	if change.verb != releaseVerb {
		return
	}
	for i := range change.Fields {
		t.nextOfRelease(change, &change.Fields[i])
	}
}

// prospect names the conflicts or the pause that remain after all changes, if there are any.
func (t *transfer) prospect(change *Change) string {
	app := change.Child.App
	if app.Spec.Paused {
		return "The Application is paused: the operator applies its values once spec.paused is false.\n"
	}
	after := change.After
	for _, later := range t.changes {
		if later.Kept == nil {
			continue
		}
		if edited, err := after.After(later.Kept.Edited); err == nil && edited.Intent != nil {
			after = edited
		}
	}
	plan, err := after.Plan()
	if err != nil || len(plan.Conflicts) == 0 {
		return ""
	}
	var contested []string
	for _, field := range ownership.GroupByField(plan.Conflicts) {
		contested = append(contested, printable.Text(field.Field))
	}
	effect := "they block its updates"
	if !plan.Blocked {
		effect = "the operator yields them and applies the rest"
	}
	command := t.factory.Target(app.Namespace).Kubectl("application", "conflicts", app.Name)
	return fmt.Sprintf("These fields of %s will still conflict: %s. Under conflictPolicy %s %s. See:\n  %s\n",
		change.Child.Reference(), strings.Join(contested, ", "), words.Policy(app), effect, command)
}

func (t *transfer) nextOfRelease(change *Change, field *FieldChange) {
	out, child := t.factory.Out, change.Child
	if !child.Intent.Fields().Has(field.Path) {
		fmt.Fprintf(out, "The operator has no claim on %s any more, and its value stays.\n", words.Path(field.Path))
		return
	}
	if spec.Unset(t.application, child, field.Path) != nil {
		how := t.factory.Target(child.App.Namespace).Kubectl(
			"application", "keep", child.App.Name, "--unset", "--object="+string(child.Object), "--field="+field.Path.String())
		fmt.Fprintf(out, "%s is shared. Remove it from the Application, and the operator lets go of it; the value stays:\n  %s\n", words.Path(field.Path), how)
		return
	}
	fmt.Fprintf(out, "%s is shared, as long as all want the same value: it cannot be removed from the Application's spec. ", words.Path(field.Path))
	if child.App.Spec.ConflictPolicy == v1alpha1.ConflictYield {
		fmt.Fprintln(out, "Under conflictPolicy Yield the operator leaves it to whoever writes another value.")
		return
	}
	fmt.Fprintln(out, "Under conflictPolicy Abort another value is a conflict; with conflictPolicy Yield the operator leaves the field to whoever writes another value.")
}
