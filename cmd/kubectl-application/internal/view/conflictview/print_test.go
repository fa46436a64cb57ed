package conflictview

import (
	"bytes"
	"encoding/json"
	"strings"
	"sync"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts/conflictstest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/fieldserver"
	"mycompany.io/application-operator/test/support/golden"
)

func TestConflictOutputMatchesGoldenFiles(t *testing.T) {
	// One scenario is enough for these formats: YAML has JSON's data, and Table is the first part of Wide.
	extraFormats := map[string][]string{"many": {Table, YAML}}
	redactedFormats := map[string][]string{"env": {Wide, JSON}, "partial": {Wide, JSON}}

	for name, scenario := range conflictstest.Scenarios {
		t.Run(name, func(t *testing.T) {
			found := conflictstest.Find(t, name, scenario)
			for _, format := range append([]string{Wide, JSON}, extraFormats[name]...) {
				golden.Check(t, name+"."+format, render(t, found, format))
			}

			conflicts.Redact(found.Conflicts)
			for _, format := range redactedFormats[name] {
				golden.Check(t, name+".redacted."+format, render(t, found, format))
			}
		})
	}
}

func TestNotesNameTheNamespaceOfSameNamedApplications(t *testing.T) {
	here := conflictstest.Find(t, "scaled", conflictstest.Scenarios["scaled"])
	there := conflictstest.Find(t, "scaled", conflictstest.Scenarios["scaled"])
	there.Conflicts[0].Namespace = "den"
	var b bytes.Buffer
	p := &Printer{Out: &b, Format: Wide, Namespaces: true, Now: fieldserver.Timestamp}
	if err := p.Print([]conflicts.Report{here, there}); err != nil {
		t.Fatalf("Print: %v", err)
	}
	for _, namespace := range []string{"shop", "den"} {
		t.Run(namespace, func(t *testing.T) {
			want := "\n\nApplication web in namespace " + namespace + ":\ndeployment/web: updates are blocked by 1 conflict"
			if !strings.Contains(b.String(), want) {
				t.Errorf("the output lacks %q:\n%s", want, b.String())
			}
		})
	}
}

func TestRedactHidesValuesInEveryFormat(t *testing.T) {
	for _, name := range []string{"env", "partial", "source-for-value"} {
		t.Run(name, func(t *testing.T) {
			found := conflictstest.Find(t, name, conflictstest.Scenarios[name])
			conflicts.Redact(found.Conflicts)
			for _, format := range Formats {
				t.Run(format, func(t *testing.T) { expectRedacted(t, render(t, found, format)) })
			}
		})
	}
}

func expectRedacted(t *testing.T, printed string) {
	t.Helper()
	for _, value := range []string{"secret", "ours"} {
		if strings.Contains(printed, value) {
			t.Errorf("the output shows %q, want it hidden:\n%s", value, printed)
		}
	}
	if !strings.Contains(printed, "***") {
		t.Errorf("the output lacks the placeholder ***:\n%s", printed)
	}
}

func TestStatusConflictsMatchGoldenFiles(t *testing.T) {
	object := conflictstest.Application(t, conflictstest.Spec+`
status:
  phase: Failed
  message: all is well
  conflicts:
  - {kind: Application, name: web, field: .status.phase, manager: liar, operation: Update, subresource: status, apiVersion: application.mycompany.io/v1alpha1}
  - {kind: Application, name: web, field: .status.message, manager: liar, operation: Update, subresource: status, apiVersion: application.mycompany.io/v1alpha1}
  - {kind: Deployment, name: web, field: .spec.replicas, manager: liar, operation: Update, apiVersion: apps/v1}
`)
	object.SetManagedFields([]metav1.ManagedFieldsEntry{
		{
			Manager:    "kubectl",
			Operation:  "Apply",
			APIVersion: "application.mycompany.io/v1alpha1",
			FieldsType: "FieldsV1",
			FieldsV1:   metav1.NewFieldsV1(`{"f:spec":{"f:image":{}}}`),
		},
		{
			Manager:     "liar",
			Operation:   "Update",
			Subresource: "status",
			APIVersion:  "application.mycompany.io/v1alpha1",
			FieldsType:  "FieldsV1",
			FieldsV1:    metav1.NewFieldsV1(`{"f:status":{"f:observedGeneration":{},"f:phase":{}}}`),
			Time:        &metav1.Time{Time: fieldserver.Timestamp},
		},
	})
	found := conflictstest.ConflictsOf(t, object)
	golden.Check(t, "status.wide", render(t, found, Wide))
	golden.Check(t, "status.json", render(t, found, JSON))
}

// FuzzFind checks that no managedFields entry causes a panic, or gets an escape character into the output.
func FuzzFind(f *testing.F) {
	for _, fields := range []string{
		`{"f:spec":{"f:replicas":{}}}`,
		`{"f:spec":{".":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:image":{}}}}}}}`,
		`{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":1}":{"f:image":{}},"v:3":{},"i:7":{}}}}}}`,
		`{`,
		`null`,
		``,
	} {
		f.Add("helm", "Apply", "", "apps/v1", fields)
		f.Add("kubectl\x1b[31m", "Update", "scale", "extensions/v1beta1", fields)
	}
	var once sync.Once
	var scaled *children.Child
	f.Fuzz(func(t *testing.T, manager, operation, subresource, version, fields string) {
		once.Do(func() { scaled = conflictstest.Child(t, "scaled", conflictstest.Scenarios["scaled"]) })
		if !json.Valid([]byte(fields)) {
			return // objects arrive as JSON, so their fields are always valid JSON
		}
		child := scaled.WithManagedFields(scaled.Live.GetManagedFields())
		child.Live.SetManagedFields(append(child.Live.GetManagedFields(), metav1.ManagedFieldsEntry{
			Manager:     manager,
			Operation:   metav1.ManagedFieldsOperationType(operation),
			Subresource: subresource,
			APIVersion:  version,
			FieldsType:  "FieldsV1",
			FieldsV1:    metav1.NewFieldsV1(fields),
		}))

		found, err := conflicts.WithCheckedResolutions(shell.Target{Namespace: child.App.Namespace}, &snapshot.State{
			App:         child.App,
			Application: conflictstest.Application(t, conflictstest.Spec),
			Children:    []*children.Child{child},
		}, conflicts.Advice{ForAll: true, ForEach: true}, nil)
		if err != nil {
			return // a malformed entry may be rejected
		}
		for _, format := range Formats {
			if printed := render(t, found, format); strings.Contains(printed, "\x1b") {
				t.Errorf("the %s output for manager %q has a raw escape character: %q", format, manager, printed)
			}
		}
	})
}

func render(t *testing.T, found conflicts.Report, format string) string {
	t.Helper()
	var b bytes.Buffer
	p := &Printer{Out: &b, Format: format, Namespaces: format == Table, Now: fieldserver.Timestamp.Add(3 * time.Minute)}
	if err := p.Print([]conflicts.Report{found}); err != nil {
		t.Fatalf("Print as %s: %v", format, err)
	}
	return b.String()
}
