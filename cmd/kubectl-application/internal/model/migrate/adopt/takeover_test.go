package adopt

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
)

func TestTakeoverMovesOnlyClaimsOnDesiredValuesAndDefaults(t *testing.T) {
	deployment := func(container string) *unstructured.Unstructured {
		object := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, annotations: {`+v1alpha1.AnnotationAdopt+`: web}},
			spec: {selector: {matchLabels: {app: web, owner: application-operator}},
			template: {spec: {containers: [{name: app, image: a, imagePullPolicy: Always, `+container+`}]}}}}`), object); err != nil {
			t.Fatal(err)
		}
		return object
	}
	inContainer := func(fields string) string {
		return `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{` + fields + `}}}}}}`
	}
	const key, foreign = `".":{},"f:name":{},`, `"f:env":{"k:{\"name\":\"FOREIGN\"}":{".":{},"f:name":{}}}`
	const emptyForeign = `"f:env":{"k:{\"name\":\"FOREIGN\"}":{".":{},"f:name":{},"f:value":{}}}`
	for name, tc := range map[string]struct{ manager, owned, remaining string }{
		"a desired value":                            {"helm", key + `"f:image":{}`, ""},
		"a server default":                           {"helm", `"f:imagePullPolicy":{}`, ""},
		"an item with only its key":                  {"helm", `"f:env":{"k:{\"name\":\"EMPTY\"}":{".":{},"f:name":{}}}`, ""},
		"a conflicting value":                        {"helm", `"f:args":{},"f:image":{}`, `"f:args":{}`},
		"a field outside the spec":                   {"helm", key + foreign + `,"f:image":{}`, foreign},
		"only the path to a field":                   {"injector", `".":{},` + foreign + `,"f:name":{}`, `".":{},` + foreign + `,"f:name":{}`},
		"an empty value":                             {"helm", `"f:stdin":{}`, ""},
		"a desired value that a hotfix has emptied":  {"ops", `"f:workingDir":{}`, `"f:workingDir":{}`},
		"an empty value in an item outside the spec": {"injector", emptyForeign, emptyForeign},
		"a spared manager":                           {v1alpha1.FieldManagerKept, `"f:image":{}`, `"f:image":{}`},
	} {
		t.Run(name, func(t *testing.T) {
			entry := func(manager, fields string) metav1.ManagedFieldsEntry {
				return metav1.ManagedFieldsEntry{
					Manager: manager, Operation: "Apply", APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(inContainer(fields)),
				}
			}
			live := deployment("args: [hotfix], env: [{name: EMPTY}, {name: FOREIGN}]")
			live.SetManagedFields([]metav1.ManagedFieldsEntry{entry(v1alpha1.FieldManager, key+`"f:image":{}`), entry(tc.manager, tc.owned)})
			child, err := children.New(
				&v1alpha1.Application{Name: "web", Spec: v1alpha1.ApplicationSpec{Image: "a"}},
				appobject.Deployment, live)
			if err != nil {
				t.Fatal(err)
			}
			defaulted := deployment("args: [spec], env: [{name: EMPTY}], workingDir: /srv")
			takeover := Plan(child, defaulted)
			entries, err := takeover.ManagedFields()
			if err != nil {
				t.Fatal(err)
			}
			got, want := "", ""
			if len(entries) > 1 {
				got = string(entries[1].FieldsV1.GetRawBytes())
			}
			if tc.remaining != "" {
				want = inContainer(tc.remaining)
			}
			if diff := cmp.Diff(want, got); diff != "" || entries[0].Manager != v1alpha1.FieldManager {
				t.Errorf("remaining claims (-want +got):\n%s", diff)
			}
		})
	}
}
