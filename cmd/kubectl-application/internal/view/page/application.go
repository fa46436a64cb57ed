package page

import (
	"errors"
	"strings"
	"time"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/owners"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/status"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// Application is one Application, as status, conflicts and tree show it.
type Application struct {
	*status.Report

	ConflictDetails conflicts.Contested
	Tree            tree.Row
}

// Of returns what there is to tell of an Application.
func Of(target shell.Target, s *state.State, redact bool) (Application, error) {
	details, err := conflicts.Settle(target, s)
	if redact {
		conflicts.Redact(details.Conflicts)
	}
	found := details.Conflicts
	report := status.New(target, s, found)
	if next := report.Next; next != nil && next.Command == target.Kubectl("application", "resolve", s.App.Name) {
		report.Next = nil // the page has commands for what is contested
		if report.Synced == v1alpha1.ReasonFieldConflict {
			report.Message = "" // and a table that says the same
		}
	}
	return Application{Report: report, ConflictDetails: details, Tree: tree.Of(s, found)}, err
}

// Detail returns the page about an Application with its children. After an error, it has the parts that are known.
func Detail(target shell.Target, s *state.State, redact bool, now time.Time) (Page, error) {
	app, err := Of(target, s, redact)
	p := Page{Title: app.Name + " in " + app.Namespace, Applications: []Application{app}, Redacted: redact, Now: now}
	for _, child := range owners.Children(s) {
		if redact {
			child.Tree.Redact()
		}
		p.Objects = append(p.Objects, ObjectOf(child))
	}
	return p, errors.Join(s.Err(), err)
}

// ObjectOf returns the section of a page for one object.
func ObjectOf(s *owners.Subject) Object {
	return Object{
		Name: s.Name(), Namespace: s.Object.GetNamespace(), Reference: strings.ToLower(s.Object.GetKind()) + "/" + s.Object.GetName(),
		Notes: s.Notes, Tree: s.Tree,
	}
}
