package yamlview_test

import (
	"os"
	"testing"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fieldtree"
)

// now is the tests' current time, shortly after the times of the managedFields entries in testdata.
var now = time.Date(2026, 1, 1, 12, 0, 0, 0, time.UTC)

func read(t testing.TB, path string) *fieldtree.Tree {
	t.Helper()
	encoded, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	object := &unstructured.Unstructured{}
	if err := yaml.Unmarshal(encoded, &object.Object); err != nil {
		t.Fatal(err)
	}
	return fieldtree.Build(object.Object, object.GetManagedFields(), appobject.SchemaOf(object.GroupVersionKind()))
}
