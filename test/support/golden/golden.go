// Package golden compares output with golden files in testdata. Run the test with -update to rewrite the files.
package golden

import (
	"flag"
	"os"
	"path/filepath"
	"testing"

	"github.com/google/go-cmp/cmp"
)

var update = flag.Bool("update", false, "rewrite the golden files")

// Check fails the test if got differs from the content of testdata/name.
func Check(t testing.TB, name, got string) {
	t.Helper()
	if diff := cmp.Diff(Read(t, name, got), got); diff != "" {
		t.Errorf("%s differs (-want +got):\n%s", filepath.Join("testdata", name), diff)
	}
}

// Read returns the content of testdata/name, for a test that describes the difference itself. Under -update, it first writes got.
func Read(t testing.TB, name, got string) string {
	t.Helper()
	file := filepath.Join("testdata", name)
	if *update {
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(want)
}
