package page_test

import (
	"bytes"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/net/html"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/status"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/overview/tree"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/release/rollback"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/page"
)

var now = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

// fields returns the field tree of the Deployment in package yamlview's test data.
func fields(t testing.TB) *fieldtree.Tree {
	t.Helper()
	encoded, err := os.ReadFile("../yamlview/testdata/deployment.input.yaml")
	if err != nil {
		t.Fatal(err)
	}
	object := &unstructured.Unstructured{}
	if err := yaml.Unmarshal(encoded, &object.Object); err != nil {
		t.Fatal(err)
	}
	return fieldtree.Build(object.Object, object.GetManagedFields(), appobject.SchemaOf(object.GroupVersionKind()))
}

func example(t testing.TB) page.Page {
	t.Helper()
	shown := fields(t)
	shown.Redact()
	return page.Page{
		Title: "Field owners: Deployment web in namespace shop",
		Objects: []page.Object{{Name: "Deployment web", Namespace: "shop",
			Reference: "deployment/web", Notes: []string{"A note."}, Tree: shown}},
		Applications: []page.Application{application("web", "Deployment", ".spec.replicas", "hpa", "scale")},
		Redacted:     true,
		Now:          now,
	}
}

// application returns an Application with one conflicting field.
func application(name, kind, field, manager, subresource string) page.Application {
	return page.Application{
		Report: &status.Report{
			Name: name, Namespace: "shop", Image: name, Phase: "Running", Ready: "4/4",
			Rollout: health.Available, Synced: "FieldConflict", Since: &metav1.Time{Time: now},
			Cause: name, Problem: name, Severity: health.Failing, SyncedSeverity: health.Failing, RolloutSeverity: health.Healthy,
			LiveImage: name, Waiting: name, Message: name, Pods: []status.PodProblem{{Reason: name, Message: name}},
			Next:   &status.Next{Why: name, Command: name},
			Events: []status.Event{{Last: metav1.Time{Time: now}, Type: "Warning", Reason: name, Object: name, Message: name}},
		},
		ConflictDetails: conflicts.Report{
			Conflicts: []conflicts.Conflict{{
				Namespace: "shop", Kind: kind, Name: "web",
				Field: field, Path: fieldpath.MakePathOrDie("spec", "replicas"), Desired: int64(3), Live: int64(4),
				Owners: []conflicts.Owner{{Manager: manager, Operation: metav1.ManagedFieldsOperationUpdate,
					Subresource: subresource, Since: &metav1.Time{Time: now.Add(-time.Hour)}}},
			}},
			Fix:      &conflicts.Fix{Place: "the spec of your fix", Advice: name, Lines: []string{`replacesHotfix: "2026-01-01T11:00:00Z"`, name}},
			Commands: [][2]string{{"To deploy the spec's values", "kubectl application take web --all"}},
		},
		Tree:      tree.Row{Children: []tree.Row{{Name: "Deployment/" + name, Status: name, Children: []tree.Row{{Name: "ReplicaSet/" + name, Image: name}}}}},
		Revisions: []rollback.Entry{{Number: 1, Image: name, RolledOut: now, Command: name}},
	}
}

func render(t testing.TB, p page.Page) string {
	t.Helper()
	var out bytes.Buffer
	if err := page.Write(&out, p); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func parse(t testing.TB, text string) *html.Node {
	t.Helper()
	document, err := html.Parse(strings.NewReader(text))
	if err != nil {
		t.Fatal(err)
	}
	return document
}

// all returns the elements with the given tag name, in document order. An empty name matches every element.
func all(document *html.Node, name string) []*html.Node {
	var found []*html.Node
	for n := range document.Descendants() {
		if n.Type == html.ElementNode && (name == "" || n.Data == name) {
			found = append(found, n)
		}
	}
	return found
}

func attribute(n *html.Node, name string) string {
	for _, a := range n.Attr {
		if a.Key == name {
			return a.Val
		}
	}
	return ""
}

func hasClass(n *html.Node, class string) bool {
	return slices.Contains(strings.Fields(attribute(n, "class")), class)
}

func text(n *html.Node) string {
	var b strings.Builder
	for d := range n.Descendants() {
		if d.Type == html.TextNode {
			b.WriteString(d.Data)
		}
	}
	return b.String()
}
