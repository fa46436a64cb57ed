package reassignview

import (
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply"
)

// PreviewTransfer lists the fields that a transfer moves. It shows no values, so it is safe for Secrets.
func (p Printer) PreviewTransfer(reference string, t *reassign.Transfer) {
	if t.ManagedFields == nil {
		// A wrong name looks like a repeated transfer, so show the right ones.
		var managers []string
		for _, entry := range t.Live.GetManagedFields() {
			managers = append(managers, entry.Manager)
		}
		slices.Sort(managers)
		p.list(fmt.Sprintf("%s: %q has nothing left to transfer. The object's managers are: %s.",
			reference, t.From, strings.Join(slices.Compact(managers), ", ")))
		return
	}
	p.list(fmt.Sprintf("These fields of %s go from %q to %q. No value changes:", reference, t.From, t.To.Name), t.Fields()...)
}

// WarnWithoutManifest warns that the recipient's next apply may delete or overwrite transferred fields. Call it after
// PreviewTransfer if the recipient's manifest is unknown.
func (p Printer) WarnWithoutManifest(reference string, t *reassign.Transfer) {
	p.list(fmt.Sprintf("Warning: the next apply of %q deletes each transferred field of %s that it omits, and overwrites each that it sets to another value. "+
		"To list those fields, pass the object's manifest with --filename.", t.To.Name, reference))
}

// WarnOfNextApply lists the transferred fields that the recipient's manifests delete or change. Call it after all calls of
// PreviewTransfer, so that the losses stand directly above the question. Replica counts come last.
func (p Printer) WarnOfNextApply(referenceOf func(*unstructured.Unstructured) string, applies []*reassign.NextApply) {
	for _, next := range applies {
		p.warnOfFields(referenceOf(next.Transfer.Live), next)
	}
	for _, next := range applies {
		if next.LostCount != nil {
			p.warnOfCount(referenceOf(next.Transfer.Live), next)
		}
	}
}

func (p Printer) warnOfFields(reference string, next *reassign.NextApply) {
	to := next.Transfer.To.Name
	warn := func(fields []string, format string) {
		if len(fields) > 0 {
			p.Factory.Screen().Blank()
			p.list(fmt.Sprintf(format, reference, to), fields...)
		}
	}
	if len(next.Omitted) == 0 && next.LostCount == nil {
		p.Factory.Screen().Paragraphs(fmt.Sprintf("The next apply of %q deletes none of the transferred fields of %s.", to, reference))
	}
	warn(next.Omitted, "Warning: the manifest omits these fields of %s, so the next apply of %q deletes them or resets them to their defaults, "+
		"unless other managers own them too:")
	warn(next.Erased, "Warning: the manifest has empty values for these fields of %s, so the next apply of %q overwrites and erases the live values. "+
		"To keep them, remove the fields from the manifest instead of transferring them:")
	warn(next.Overwritten, "Warning: the manifest has other values for these fields of %s, so the next apply of %q overwrites the live values:")
}

func (p Printer) warnOfCount(reference string, next *reassign.NextApply) {
	t := next.Transfer
	warning := fmt.Sprintf("Warning: the manifest of %s has no replica count, so the next apply of %q resets the count from %d to its default, usually 1. "+
		"To keep the count, %s before the transfer", reference, t.To.Name, *next.LostCount, stepsToKeepCount(next))
	p.offerHandOver(warning, reference, t, t.From)
}

// RemindOfCounts says how to keep each replica count after its transfer. The command of WarnOfNextApply no longer works by then.
func (p Printer) RemindOfCounts(referenceOf func(*unstructured.Unstructured) string, applies []*reassign.NextApply) {
	for _, next := range applies {
		if next.LostCount == nil {
			continue
		}
		t := next.Transfer
		reference := referenceOf(t.Live)
		advice := fmt.Sprintf("%q now owns the replica count of %s. To keep the count, %s before the next apply", t.To.Name, reference, stepsToKeepCount(next))
		p.offerHandOver(advice, reference, t, t.To.Name)
	}
}

func stepsToKeepCount(next *reassign.NextApply) string {
	if next.HasNullCount {
		return `put it into the manifest, or remove "replicas: null" and run this`
	}
	return "put it into the manifest, or run this"
}

// offerHandOver prints the command that gives the replica count of an owner to the placeholder manager.
func (p Printer) offerHandOver(purpose, reference string, t *reassign.Transfer, owner string) {
	p.Factory.Screen().Offer(purpose, p.Factory.Target(t.Live.GetNamespace()).Kubectl("application", "transfer", reference,
		"--from="+owner, "--to="+deploytools.Handover, "--field="+toolapply.ReplicasPath.String()))
}

func (p Printer) list(title string, fields ...string) {
	screen := p.Factory.Screen()
	screen.Text(title)
	for _, field := range fields {
		screen.Field(field)
	}
}
