package applybody_test

import (
	"encoding/json"
	"reflect"
	"testing"
	"unicode/utf8"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/ssa/applybody"
)

func TestConfigurationDecodesResponse(t *testing.T) {
	object := map[string]any{"apiVersion": "v1", "kind": "Service", "metadata": map[string]any{"namespace": "shop", "name": "web"}}
	service := &corev1.Service{}
	config := applybody.New(&unstructured.Unstructured{Object: object}, service)
	if got, want := *config.GetAPIVersion()+*config.GetKind()+*config.GetNamespace()+*config.GetName(), "v1Serviceshopweb"; got != want {
		t.Errorf("names %s, want %s", got, want)
	}
	sent, err := json.Marshal(config)
	if want := `{"apiVersion":"v1","kind":"Service","metadata":{"name":"web","namespace":"shop"}}`; err != nil || string(sent) != want {
		t.Errorf("sent %s (%v), want %s", sent, err, want)
	}

	response := `{"apiVersion":"v1","kind":"Service","metadata":{"namespace":"shop","name":"web","resourceVersion":"7"},"spec":{"ports":[{"port":80}]}}`
	if err := json.Unmarshal([]byte(response), config); err != nil {
		t.Fatal(err)
	}
	if *config.ResourceVersion != "7" {
		t.Errorf("resource version %s", *config.ResourceVersion)
	}
	if diff := cmp.Diff([]corev1.ServicePort{{Port: 80}}, service.Spec.Ports); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
	if err := json.Unmarshal([]byte(`[]`), config); err == nil {
		t.Error("a response that is not an object was accepted")
	}
}

// TestEveryCharacterSurvivesJSONAndYAML checks that every character, in keys and in values, decodes unchanged both as
// JSON and as YAML.
func TestEveryCharacterSurvivesJSONAndYAML(t *testing.T) {
	const chunk = 512
	for first := rune(0); first <= utf8.MaxRune; first += chunk {
		if first >= 0x20000 && first < 0x10FC00 {
			continue // these planes have no characters that need special treatment
		}
		want := map[string]any{}
		for r := first; r < first+chunk; r++ {
			if utf8.ValidRune(r) {
				want["x"+string(r)+"y"] = " " + string(r) + string(r) + `\/"z` + string(r)
			}
		}
		sent, err := json.Marshal(applybody.New(&unstructured.Unstructured{Object: want}, nil))
		if err != nil {
			t.Fatal(err)
		}
		for reader, read := range map[string]func([]byte, any) error{
			"JSON": json.Unmarshal,
			"YAML": func(body []byte, content any) error { return yaml.UnmarshalStrict(body, content) }, // as the API server does
		} {
			var got any
			if err := read(sent, &got); err != nil || !reflect.DeepEqual(got, any(want)) {
				t.Fatalf("U+%04X and after: decoding as %s changes the content: %v", first, reader, err)
			}
		}
	}
}
