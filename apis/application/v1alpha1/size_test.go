package v1alpha1_test

import (
	"os"
	"testing"

	"k8s.io/apimachinery/pkg/api/validation"
	"sigs.k8s.io/yaml"
)

// A client-side `kubectl apply` stores the whole CRD as JSON in an annotation. A quarter of the limit stays free for the
// annotations of other tools, and for the fields of later Kubernetes versions.
func TestCRDFitsIntoTheLastAppliedAnnotation(t *testing.T) {
	manifest, err := os.ReadFile(crdFile)
	if err != nil {
		t.Fatal(err)
	}
	encoded, err := yaml.YAMLToJSON(manifest)
	if err != nil {
		t.Fatal(err)
	}
	if most := validation.TotalAnnotationSizeLimitB * 3 / 4; len(encoded) > most {
		t.Errorf("the CRD has %d bytes as JSON, want at most %d: strip more descriptions in crdpartial", len(encoded), most)
	}
}
