package conflicts_test

import (
	"strings"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestCautionsNameTheFieldsThatAHotfixHasAdded(t *testing.T) {
	const added = childtest.Container + `.env[name="SKIP"]`
	setInEachContainer := func(deployment map[string]any) {
		containers, _, _ := unstructured.NestedFieldNoCopy(deployment, "spec", "template", "spec", "containers")
		for _, container := range containers.([]any) {
			container.(map[string]any)["env"] = []any{
				map[string]any{"name": "A", "value": "hotfix"},
				map[string]any{"name": "SKIP", "value": "secret"},
			}
		}
	}
	for name, tc := range map[string]struct {
		manager   string
		createdAt time.Time
		shown     []fieldpath.Path
		want      int
	}{
		"a hotfix":                       {manager: "kubectl-set", want: 1},
		"a controller":                   {manager: "Reloader"},
		"an edit before the adoption":    {manager: "kubectl-set", createdAt: time.Now().Add(time.Hour)},
		"a field that the preview shows": {manager: "kubectl-set", shown: []fieldpath.Path{fixture.Path(added)}},
	} {
		t.Run(name, func(t *testing.T) {
			world := childtest.New(t).Overwrite("injector", "spec: {template: {spec: {containers: [{name: mesh, image: mesh}]}}}")
			child := world.Update(tc.manager, setInEachContainer).Child(childtest.Spec)
			child.App.CreationTimestamp.Time = tc.createdAt
			s := childtest.StateOf(t, child)
			found, err := conflicts.Of(s)
			if err != nil || len(found) != 1 {
				t.Fatalf("got the conflicts %v and the error %v, want one conflict", found, err)
			}
			got := conflicts.Cautions(shell.Target{}, s, found, tc.shown...)
			if len(got) != tc.want {
				t.Fatalf("got the cautions %v, want %d", got, tc.want)
			}
			for _, caution := range got {
				for _, text := range []string{caution.Text, caution.Command} {
					if !strings.Contains(text, added) || strings.Contains(text, "mesh") || strings.Contains(text, "secret") {
						t.Errorf("got %q, want only the path %s", text, added)
					}
				}
			}
		})
	}
}
