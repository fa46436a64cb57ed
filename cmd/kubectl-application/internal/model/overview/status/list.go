package status

import (
	"cmp"
	"errors"
	"slices"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// List collects the reports on Applications. It does not retain their states.
type List struct {
	// Target selects the cluster and the namespace in suggested commands.
	Target func(namespace string) shell.Target
	// Redact hides the values that may be secret, also where a message quotes them, and the text of a denial.
	Redact bool
	// OmitsCautions saves their cost for a screen that prints none, such as a table.
	OmitsCautions bool

	reports []*Report
	failed  error
}

// Add adds the report on an Application.
func (l *List) Add(s *snapshot.State) {
	l.failed = s.JoinErr(l.failed)
	conflicting, plans, err := conflicts.WithPlans(s)
	if err != nil {
		l.failed = errors.Join(l.failed, err)
	}
	if l.Redact {
		conflicts.Redact(conflicting)
		s.HideQuotes()
	}
	s = s.WithoutStranger()
	target := l.Target(s.App.Namespace)
	d := diagnose(target, s, conflicting, plans)
	report := d.report(target, s)
	if !l.OmitsCautions {
		d.addCautions(&report.Screen, target, s)
	}
	l.reports = append(l.reports, report)
}

// Reports returns the reports, problems first. The slice is never nil. The error names the children that could not be
// read or planned.
func (l *List) Reports() ([]*Report, error) {
	reports := append([]*Report{}, l.reports...)
	slices.SortStableFunc(reports, func(a, b *Report) int {
		return cmp.Or(cmp.Compare(b.Severity, a.Severity), cmp.Compare(b.urgency(), a.urgency()))
	})
	return reports, l.failed
}
