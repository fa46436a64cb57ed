package claimview

import (
	"fmt"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/claims"
)

// PreviewTransfer lists the fields that a transfer moves. It shows no values, so it is safe for Secrets.
func (p Printer) PreviewTransfer(reference string, t *claims.Transfer) {
	if t.ManagedFields == nil {
		p.list(fmt.Sprintf("%s: %q has nothing left to transfer.", reference, t.From))
		return
	}
	p.list(fmt.Sprintf("These fields of %s go from %q to %q. No value changes:", reference, t.From, t.To.Name), t.Fields()...)
}

// WarnWithoutManifest warns that the recipient's next apply may delete transferred fields. Call it after
// PreviewTransfer if the recipient's manifest is unknown.
func (p Printer) WarnWithoutManifest(t *claims.Transfer) {
	p.list(fmt.Sprintf("Warning: the next apply of %q deletes each of these fields that it omits. "+
		"To list those fields, pass the object's manifest with --filename.", t.To.Name))
}

// WarnOfOmitted lists the transferred fields that the recipient's manifest omits. Call it after PreviewTransfer.
func (p Printer) WarnOfOmitted(t *claims.Transfer, omitted []string) {
	if len(omitted) == 0 {
		p.list("The manifest has all these fields, so its next apply deletes none.")
		return
	}
	p.list(fmt.Sprintf("Warning: the manifest omits these fields, so the next apply of %q deletes them or resets them to their defaults, "+
		"unless other managers own them too:", t.To.Name), omitted...)
}

func (p Printer) list(title string, fields ...string) {
	fmt.Fprintln(p.Factory.Out, title)
	for _, field := range fields {
		fmt.Fprintln(p.Factory.Out, "  "+field)
	}
}
