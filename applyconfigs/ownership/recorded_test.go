package ownership_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// recording is a live object from a real API server, with the conflicts that the server reported for an unforced apply.
type recording struct {
	Manager    managedfields.Manager
	Live       ownership.Object
	Desired    *unstructured.Unstructured
	Conflicts  []ownership.Conflict
	Difference string
}

type recordingFile struct {
	Manager    managedfields.Manager
	Live       map[string]any
	Desired    map[string]any
	Conflicts  []ownership.Conflict
	Difference string
}

const recordings = "testdata/recordings"

func writeRecording(t testing.TB, r recording, name string) {
	t.Helper()
	live := r.Live.(*unstructured.Unstructured).DeepCopy()
	// Replace the values that differ between runs, so that a new recording shows only real changes.
	live.SetUID("11111111-2222-3333-4444-555555555555")
	live.SetResourceVersion("1")
	then := metav1.Date(2026, 1, 1, 0, 0, 0, 0, metav1.Now().UTC().Location())
	live.SetCreationTimestamp(then)
	if spec, ok := live.Object["spec"].(map[string]any); ok && spec["clusterIP"] != nil {
		spec["clusterIP"], spec["clusterIPs"] = "10.96.0.10", []any{"10.96.0.10"}
	}
	managed := live.GetManagedFields()
	for i := range managed {
		managed[i].Time = &then
	}
	live.SetManagedFields(managed)
	encoded, err := yaml.Marshal(recordingFile{r.Manager, live.Object, r.Desired.Object, r.Conflicts, r.Difference})
	if err != nil {
		t.Fatal(err)
	}
	if err := os.MkdirAll(recordings, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(recordings, name+".yaml"), encoded, 0o644); err != nil {
		t.Fatal(err)
	}
}

func readRecordings(t testing.TB) map[string]recording {
	t.Helper()
	files, err := filepath.Glob(recordings + "/*.yaml")
	if err != nil || len(files) == 0 {
		t.Fatalf("no recordings: %v", err)
	}
	all := map[string]recording{}
	for _, path := range files {
		encoded, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		var file recordingFile
		if err := yaml.Unmarshal(encoded, &file); err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		all[strings.TrimSuffix(filepath.Base(path), ".yaml")] = recording{
			Manager:    file.Manager,
			Live:       &unstructured.Unstructured{Object: file.Live},
			Desired:    &unstructured.Unstructured{Object: file.Desired},
			Conflicts:  file.Conflicts,
			Difference: file.Difference,
		}
	}
	return all
}

// TestPredictionsMatchRecordedAPIServerResponses checks the predictions against the responses that
// TestPredictionsMatchRealAPIServer recorded with -update. It needs no API server.
func TestPredictionsMatchRecordedAPIServerResponses(t *testing.T) {
	for name, r := range readRecordings(t) {
		t.Run(name, func(t *testing.T) {
			intent, err := ownership.NewIntent(typesOf(r.Desired.GetKind()), r.Manager, r.Desired)
			if err != nil {
				t.Fatal(err)
			}
			conflicts, diff := examine(t, intent, r.Live)
			wantEqual(t, "conflicts", conflicts, r.Conflicts)
			wantEqual(t, "difference", diff.String(), r.Difference)
		})
	}
}

// The managedFields of a real API server must be unchanged after they are parsed and encoded again.
func TestRecordedManagedFieldsSurviveParsingAndEncoding(t *testing.T) {
	for name, r := range readRecordings(t) {
		t.Run(name, func(t *testing.T) {
			for _, e := range r.Live.GetManagedFields() {
				managed, err := managedfields.Parse([]metav1.ManagedFieldsEntry{e})
				if err != nil {
					t.Fatal(err)
				}
				want := managedfields.Manager{Name: e.Manager, Operation: e.Operation, Subresource: e.Subresource}
				wantEqual(t, "manager", managed[0].Manager, want)
				encoded, err := managed[0].Fields.ToJSON()
				if err != nil {
					t.Fatal(err)
				}
				if !sameJSON(t, encoded, e.FieldsV1.GetRawBytes()) {
					t.Errorf("fields of %s became %s", want, encoded)
				}
				managed[0].Fields.Iterate(func(path fieldpath.Path) {
					wantEqual(t, "number of owners of "+path.String(), len(managed.Owners(path)), 1)
				})
			}
		})
	}
}

func sameJSON(t testing.TB, a, b []byte) bool {
	t.Helper()
	first, err := value.FromJSON(a)
	if err != nil {
		t.Fatal(err)
	}
	second, err := value.FromJSON(b)
	if err != nil {
		t.Fatal(err)
	}
	return value.Equals(first, second)
}
