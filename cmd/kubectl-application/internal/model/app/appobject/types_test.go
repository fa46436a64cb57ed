package appobject

import (
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/value"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/corpus"
)

const inApp = `.spec.template.spec.containers[name="app"]`

var samplePaths = []struct {
	text string
	path fieldpath.Path
}{
	{".spec.replicas", fieldpath.MakePathOrDie("spec", "replicas")},
	{inApp + ".image", appPath("image")},
	{inApp + `.env[name="A.B[x=\"y\"]"].value`, appPath("env", fieldpath.KeyByFields("name", `A.B[x="y"]`), "value")},
	{inApp + `.ports[containerPort=53,protocol="UDP"].name`, appPath("ports", fieldpath.KeyByFields("containerPort", 53, "protocol", "UDP"), "name")},
	{inApp + ".resources.limits.nvidia.com/gpu", appPath("resources", "limits", "nvidia.com/gpu")},
	{".metadata.annotations.example.com/a.b[c]/d=\"e\"", fieldpath.MakePathOrDie("metadata", "annotations", `example.com/a.b[c]/d="e"`)},
	{".metadata.annotations.", fieldpath.MakePathOrDie("metadata", "annotations", "")},
	{`.metadata.finalizers[="example.com/a"]`, fieldpath.MakePathOrDie("metadata", "finalizers", value.NewValueInterface("example.com/a"))},
	{`.metadata.ownerReferences[uid="a-b"]`, fieldpath.MakePathOrDie("metadata", "ownerReferences", fieldpath.KeyByFields("uid", "a-b"))},
	{".spec.template.spec.tolerations[0].key", fieldpath.MakePathOrDie("spec", "template", "spec", "tolerations", 0, "key")},
	{".spec.selector.matchLabels.app.kubernetes.io/name", fieldpath.MakePathOrDie("spec", "selector", "matchLabels", "app.kubernetes.io/name")},
}

func appPath(rest ...any) fieldpath.Path {
	start := []any{"spec", "template", "spec", "containers", fieldpath.KeyByFields("name", "app")}
	return fieldpath.MakePathOrDie(append(start, rest...)...)
}

func TestParsePath(t *testing.T) {
	for _, sample := range samplePaths {
		got, err := ParsePath(Deployment, sample.text)
		if err != nil {
			t.Error(err)
			continue
		}
		if !got.Equals(sample.path) {
			t.Errorf("%s was parsed as %v", sample.text, got)
		}
		if got.String() != sample.text {
			t.Errorf("%s was printed as %v", sample.text, got)
		}
	}
}

// Users may write the keys of a list item in any order.
func TestParsePathSortsKeys(t *testing.T) {
	got, err := ParsePath(Deployment, inApp+`.ports[protocol="UDP",containerPort=53]`)
	if err != nil {
		t.Fatal(err)
	}
	if want := inApp + `.ports[containerPort=53,protocol="UDP"]`; got.String() != want {
		t.Errorf("got %v, want %s", got, want)
	}
}

// A shell strips the double quotes from a path unless the user quotes the whole argument.
func TestParsePathAcceptsKeysWithoutQuotes(t *testing.T) {
	for text, want := range map[string]string{
		inApp + ".env[name=1].value":                         inApp + `.env[name="1"].value`,
		inApp + ".ports[containerPort=53,protocol=UDP].name": inApp + `.ports[containerPort=53,protocol="UDP"].name`,
		".spec.template.spec.containers[name=app].image":     inApp + ".image",
		".metadata.finalizers[=example.com/a]":               `.metadata.finalizers[="example.com/a"]`,
	} {
		got, err := ParsePath(Deployment, text)
		if err != nil {
			t.Error(err)
			continue
		}
		if got.String() != want {
			t.Errorf("%s was parsed as %v, want %s", text, got, want)
		}
	}
}

func TestParsePathRejectsInvalidPaths(t *testing.T) {
	for _, text := range []string{
		"", "spec", ".", ".nonsense", ".spec.nonsense", ".spec..replicas", ".spec.replicas.more", ".spec.replicas[0]", ".spec[0]",
		inApp + "image", inApp + `.env[name]`, inApp + `.env[name=]`, inApp + `.env[name="A]`, inApp + `.env[name="A"x].value`,
		inApp + `.env[name="A"`, inApp + `.env[name="A",]`, inApp + `.env[="A",name="B"]`, inApp + `.env[name="A",="B"]`,
		inApp + ".ports[containerPort=NaN]", inApp + ".ports[containerPort=Inf]", inApp + ".ports[", inApp + ".ports[=", inApp + ".ports[containerPort=5x]",
		".spec.template.spec.containers[-1].image",
	} {
		if got, err := ParsePath(Deployment, text); err == nil {
			t.Errorf("%q was parsed as %v, want an error", text, got)
		}
	}
}

// Every path of a Deployment's field set is unchanged after it is printed and parsed.
func TestPathIsUnchangedAfterPrintingAndParsing(t *testing.T) {
	object := &unstructured.Unstructured{}
	content, err := yaml.YAMLToJSON([]byte(`apiVersion: apps/v1
kind: Deployment
metadata:
  labels: {app.kubernetes.io/name: web}
  finalizers: [example.com/a]
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {annotations: {example.com/a.b/c: x, "": z}}
    spec:
      tolerations: [{key: a}]
      volumes: [{name: tmp, emptyDir: {}}]
      topologySpreadConstraints: [{topologyKey: zone, whenUnsatisfiable: DoNotSchedule, maxSkew: 1}]
      containers:
      - {name: app, image: a, args: [a], ports: [{containerPort: 53, protocol: UDP}], env: [{name: A.B, value: x}], volumeMounts: [{name: tmp, mountPath: "/a]b,c=\"d\""}]}
`))
	if err != nil {
		t.Fatal(err)
	}
	if err := object.UnmarshalJSON(content); err != nil {
		t.Fatal(err)
	}
	typed, err := TypesOf(Deployment).ObjectToTyped(object)
	if err != nil {
		t.Fatal(err)
	}
	fields, err := typed.ToFieldSet()
	if err != nil {
		t.Fatal(err)
	}
	seen := 0
	fields.Iterate(func(path fieldpath.Path) {
		seen++
		got, err := ParsePath(Deployment, path.String())
		if err != nil {
			t.Error(err)
		} else if !got.Equals(path) {
			t.Errorf("%v was parsed as %v", path, got)
		}
	})
	if seen < 20 {
		t.Errorf("only %d paths were tried", seen)
	}
}

func FuzzParsePath(f *testing.F) {
	corpus.Add(f)
	for _, sample := range samplePaths {
		f.Add(sample.text)
	}
	f.Add(inApp + `.ports[containerPort=1e3,protocol=null].name`)
	f.Fuzz(func(t *testing.T, text string) {
		path, err := ParsePath(Deployment, text)
		if err != nil {
			return
		}
		again, err := ParsePath(Deployment, path.String())
		if err != nil {
			t.Fatalf("%q was parsed as %v, which cannot be parsed again: %v", text, path, err)
		}
		if !again.Equals(path) {
			t.Errorf("%q was parsed as %v, and then as %v", text, path, again)
		}
	})
}
