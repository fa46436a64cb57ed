package desired

import (
	"os"
	"reflect"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
)

// The operator and the plugin rely on these properties of a row, and would otherwise fail without an error.
func TestEachRowIsComplete(t *testing.T) {
	if Table[0].ID != DeploymentID {
		t.Error("the plugin assumes that the Deployment is the first child")
	}
	for _, row := range Table {
		if got := reflect.TypeOf(row.Kind.New()).Elem().Name(); got != row.Kind.Kind {
			t.Errorf("%s: New returned a %s, want a %s", row.ID, got, row.Kind.Kind)
		}
		if first, second := row.Kind.New(), row.Kind.New(); first == second {
			t.Errorf("%s: New returned the same object twice", row.ID)
		}
		if row.partial != nil {
			continue // the rest concerns the optional kinds
		}
		if !row.IsOptional() || row.copied == nil || row.Renamable {
			t.Errorf("%s needs Rights and copied, and cannot be Renamable", row.ID)
		}
		resource, _ := meta.UnsafeGuessKindToResource(row.Kind.GroupVersionKind)
		expectInFile(t, "deploy/samples/roles.yaml", "["+resource.Resource+"]")
		expectInFile(t, "deploy/docs/backup-and-restore.md", `.spec "`+row.Field+`"`)
	}
}

func expectInFile(t *testing.T, path, want string) {
	t.Helper()
	text, err := os.ReadFile("../../" + path)
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(text), want) {
		t.Errorf("%s lacks %s", path, want)
	}
}
