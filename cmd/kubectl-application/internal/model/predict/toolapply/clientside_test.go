package toolapply

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/jsonmergepatch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

func TestClientSideMergeOfCustomResourceGivesThePatchOfKubectl(t *testing.T) {
	for name, tc := range map[string]struct{ previous, next, live string }{
		"a changed field":                {"{a: 1}", "{a: 2}", "{a: 1}"},
		"a removed field":                {"{a: 1, b: 1}", "{a: 1}", "{a: 1, b: 2}"},
		"a field of another client":      {"{a: 1}", "{a: 2}", "{a: 1, b: 1}"},
		"a value that has drifted":       {"{a: 1}", "{a: 1}", "{a: 2}"},
		"null":                           {"{a: 1}", "{a: 1, b: null}", "{a: 1, b: 1}"},
		"null in both manifests":         {"{a: 1, b: null}", "{a: 2, b: null}", "{a: 1, b: 1}"},
		"null in the previous manifest":  {"{a: 1, b: null}", "{a: 2}", "{a: 1, b: 1}"},
		"a list":                         {"{a: [1]}", "{a: [1, 2]}", "{a: [1, 3]}"},
		"a removed map with foreign key": {"{a: {b: 1}}", "{}", "{a: {b: 1, c: 1}}"},
		"an emptied map":                 {"{a: {b: 1}}", "{a: {}}", "{a: {b: 1, c: 1}}"},
		"a new empty map":                {"{}", "{a: {}}", "{}"},
		"a map in place of a scalar":     {"{a: 1}", "{a: {b: 1}}", "{a: 1}"},
	} {
		t.Run(name, func(t *testing.T) {
			previous, previousJSON := customResource(t, tc.previous)
			next, nextJSON := customResource(t, tc.next)
			live, liveJSON := customResource(t, tc.live)
			want, err := jsonmergepatch.CreateThreeWayJSONMergePatch(previousJSON, nextJSON, liveJSON)
			if err != nil {
				t.Fatal(err)
			}
			merged, err := mergeClientSide(previous.Object, next, live, true)
			if err != nil {
				t.Fatal(err)
			}
			got, err := client.MergeFrom(live).Data(merged)
			if err != nil {
				t.Fatal(err)
			}
			if diff := cmp.Diff(string(want), string(got)); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestLastAppliedManifestIsEmptyIfItsAnnotationIsMissingOrMalformed(t *testing.T) {
	for annotation, wantError := range map[string]bool{"": false, "null": false, "{": true, "[]": true} {
		live := &unstructured.Unstructured{}
		live.SetAnnotations(map[string]string{corev1.LastAppliedConfigAnnotation: annotation})
		got, _, err := deploytools.LastApplied(live)
		if (err != nil) != wantError {
			t.Errorf("annotation %q: got the error %v, want an error: %t", annotation, err, wantError)
		}
		if got == nil || len(got) > 0 {
			t.Errorf("annotation %q: got %#v, want an empty map that is not nil", annotation, got)
		}
	}
}

func customResource(t *testing.T, spec string) (*unstructured.Unstructured, []byte) {
	t.Helper()
	object := &unstructured.Unstructured{}
	encoded, err := yaml.YAMLToJSON([]byte("{apiVersion: example.com/v1, kind: Store, metadata: {name: web}, spec: " + spec + "}"))
	if err == nil {
		err = object.UnmarshalJSON(encoded)
	}
	if err != nil {
		t.Fatal(err)
	}
	return object, encoded
}
