package conversion

import (
	"os"
	"reflect"
	"strings"
	"testing"

	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/crd"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
)

// schemaWithout returns the schema of this release without a field of the spec, and without the rules that may refer to it.
func schemaWithout(t *testing.T, path string) *crd.Schema {
	t.Helper()
	definition := &apiextensionsv1.CustomResourceDefinition{}
	content, err := os.ReadFile("../../../cli/manifest/zz_generated.crd.yaml")
	if err == nil {
		err = yaml.Unmarshal(content, definition)
	}
	if err != nil {
		t.Fatal(err)
	}
	spec := definition.Spec.Versions[0].Schema.OpenAPIV3Schema.Properties["spec"]
	spec.XValidations = nil
	parent, names := spec, strings.Split(path, ".")
	for _, name := range names[:len(names)-1] {
		parent = parent.Properties[name]
	}
	delete(parent.Properties, names[len(names)-1])
	schema, err := crd.New(&apiextensionsv1.JSONSchemaProps{Type: "object", Properties: map[string]apiextensionsv1.JSONSchemaProps{"spec": spec}})
	if err != nil {
		t.Fatal(err)
	}
	return schema
}

func TestShortFieldsThatTheCRDLacksMoveToThePartialDeployment(t *testing.T) {
	deployment, _ := parse(t, `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - {name: app, image: a, args: [x], env: [{name: B, value: b}, {name: A, value: a}], livenessProbe: {httpGet: {port: 80, host: h}}}
`)
	deploymentOf := func(app *v1alpha1.Application) any {
		children, err := desired.ForApplication(types, app)
		if err != nil {
			t.Fatal(err)
		}
		built, err := (&converter{types: types}).applied(children.Deployment)
		if err != nil {
			t.Fatal(err)
		}
		return built.Object
	}
	short, err := FromChildren(spec.ShortForm, nil, types, deployment, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range []string{"args", "env", "livenessProbe.httpGet.host"} {
		schema := schemaWithout(t, path)
		if unsupported, _ := Unsupported(schema, short.App); !reflect.DeepEqual(unsupported, []string{"spec." + path}) {
			t.Errorf("%s: the short form has the unsupported fields %q", path, unsupported)
		}
		long, err := FromChildren(spec.ShortForm, schema, types, deployment, nil)
		if err != nil {
			t.Fatalf("%s: %v", path, err)
		}
		if unsupported, err := Unsupported(schema, long.App); err != nil || len(unsupported) > 0 {
			t.Errorf("%s: the result has the unsupported fields %q: %v", path, unsupported, err)
		}
		if got, want := deploymentOf(long.App), deploymentOf(short.App); !reflect.DeepEqual(got, want) {
			t.Errorf("%s: the Deployment is %v, want %v", path, got, want)
		}
	}
}
