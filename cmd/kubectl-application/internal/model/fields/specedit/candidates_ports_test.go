package specedit

import (
	"cmp"
	"os"
	"slices"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/crd"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/test/support/fieldserver"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// hotfixCase is a manual edit of an Application's children, and the spec that FindEdit must return for it.
type hotfixCase struct {
	spec string
	// deployment and service are pairs of old and new text in the child's JSON.
	deployment, service []string
	unset               bool
	// unknown is a field of the spec that the cluster's CRD lacks.
	unknown string
	// want is empty if the conflict must remain.
	want string
}

func withSpec(t *testing.T, fields string) *unstructured.Unstructured {
	t.Helper()
	return object(t, "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web, uid: u}, spec: {image: a, "+fields+"}}")
}

func (h *hotfixCase) children(t *testing.T) (all []*children.Child) {
	t.Helper()
	app, err := kube.AsApplication(withSpec(t, h.spec))
	must(t, err)
	for _, id := range []appobject.ID{appobject.Deployment, appobject.Service} {
		intent, err := children.DesiredOf(app).Intent(id)
		if must(t, err); intent == nil {
			continue
		}
		server := fieldserver.New(appobject.TypesOf(id), id.GroupVersionKind())
		must(t, server.ApplyObject(v1alpha1.FieldManager, intent.Object()))
		must(t, server.Update("kubectl-edit", func(content map[string]any) {
			live := &unstructured.Unstructured{Object: content}
			encoded, err := live.MarshalJSON()
			must(t, err)
			pairs := map[appobject.ID][]string{appobject.Deployment: h.deployment, appobject.Service: h.service}[id]
			edited := object(t, strings.NewReplacer(pairs...).Replace(string(encoded)))
			content["metadata"], content["spec"] = edited.Object["metadata"], edited.Object["spec"]
		}))
		live, err := server.Live()
		must(t, err)
		child, err := children.New(app, id, live)
		must(t, err)
		all = append(all, child)
	}
	return all
}

func checkHotfixes(t *testing.T, cases map[string]hotfixCase) {
	t.Helper()
	content, err := os.ReadFile("../../../cli/manifest/zz_generated.crd.yaml")
	must(t, err)
	definition := &apiextensionsv1.CustomResourceDefinition{}
	must(t, yaml.Unmarshal(content, definition))
	schema, err := crd.New(definition.Spec.Versions[0].Schema.OpenAPIV3Schema)
	must(t, err)
	for name, h := range cases {
		t.Run(name, func(t *testing.T) {
			store := func(edited *unstructured.Unstructured) (*unstructured.Unstructured, error) {
				stored := edited.DeepCopy()
				unstructured.RemoveNestedField(stored.Object, "spec", h.unknown)
				return stored, schema.Validate(stored)
			}
			kept, err := FindEdit(withSpec(t, h.spec), h.children(t), &children.Selection{}, Options{Unset: h.unset, DryRunEdit: store})
			must(t, err)
			if diff := gocmp.Diff(withSpec(t, cmp.Or(h.want, h.spec)), kept.Edited); diff != "" {
				t.Errorf("the Application differs (-want +got):\n%s", diff)
			}
			if (len(kept.Unresolved) > 0) != (h.want == "") {
				t.Errorf("the unresolved conflicts are %v", kept.Unresolved)
			}
			if slices.ContainsFunc(kept.Steps, func(s spec.Step) bool { return gocmp.Equal(s.Before, s.After) }) {
				t.Errorf("one of the steps changes nothing: %v", kept.Steps)
			}
		})
	}
}

func TestKeepingALivePortWritesItsShortFieldAndLeavesTheOtherChildUnchanged(t *testing.T) {
	const (
		main     = "expose: NodePort, port: 8080, "
		grpc     = "name: grpc, port: 9000, servicePort: 90"
		byNumber = ", targetPortsByNumber: true"
	)
	with := func(entry string) string {
		return main + "additionalPorts: [{name: debug, port: 6060}, {" + entry + "}]"
	}
	pairs := func(texts ...string) []string { return texts }
	checkHotfixes(t, map[string]hotfixCase{
		"Service's number of the main port":                       {spec: main, service: pairs("8080", "80"), want: main + "servicePort: 80"},
		"Service's number that equals spec.port":                  {spec: main + "servicePort: 70", service: pairs(":70", ":8080"), want: main},
		"main port without a Service":                             {spec: "port: 8080", deployment: pairs("8080", "81"), want: "port: 81"},
		"main port behind a Service":                              {spec: main, deployment: pairs("8080", "81"), want: "expose: NodePort, port: 81, servicePort: 8080"},
		"main port with spec.servicePort":                         {spec: main + "servicePort: 80", deployment: pairs("8080", "81"), want: "expose: NodePort, port: 81, servicePort: 80"},
		"main port in both children":                              {spec: main, deployment: pairs("8080", "81"), service: pairs("8080", "81"), want: "expose: NodePort, port: 81"},
		"UDP main port":                                           {spec: main + "protocol: UDP", service: pairs("8080", "53"), want: main + "protocol: UDP, servicePort: 53"},
		"name of the main port":                                   {spec: main + "portName: old", deployment: pairs(`"old"`, `"new"`), want: main + "portName: new, servicePortName: old"},
		"name of the main port if a policy drops servicePortName": {spec: main + "portName: old", deployment: pairs(`"old"`, `"new"`), unknown: "servicePortName", want: main + "portName: new"},
		"Service's name of the main port":                         {spec: main + "portName: old", service: pairs(`"name":"old"`, `"name":"new"`), want: main + "portName: old, servicePortName: new"},
		"Service's name if a policy drops servicePortName": {
			spec: main + "portName: old", service: pairs(`"name":"old"`, `"name":"new"`), unknown: "servicePortName",
			want: main + "portName: old, service: {spec: {ports: [{port: 8080, protocol: TCP, name: new}]}}",
		},
		"appProtocol and nodePort of the main port": {
			spec: main + "appProtocol: h2, nodePort: 30001", service: pairs("h2", "h3", "30001", "30002"), want: main + "appProtocol: h3, nodePort: 30002",
		},
		"number of an entry":            {spec: with(grpc), deployment: pairs("9000", "9001"), want: with("name: grpc, port: 9001, servicePort: 90")},
		"Service's number of an entry":  {spec: with(grpc), service: pairs(":90,", ":91,"), want: with("name: grpc, port: 9000, servicePort: 91")},
		"protocol of an entry":          {spec: with("name: a, port: 1, protocol: UDP"), deployment: pairs("UDP", "SCTP"), want: with("name: a, port: 1, protocol: SCTP")},
		"protocol in the Service alone": {spec: with(grpc + ", protocol: UDP"), service: pairs("UDP", "SCTP")},
		"protocol in both children":     {spec: with(grpc + ", protocol: UDP"), deployment: pairs("UDP", "SCTP"), service: pairs("UDP", "SCTP"), want: with(grpc + ", protocol: SCTP")},
		"name of an entry":              {spec: with(grpc), deployment: pairs("grpc", "rpc"), want: with("name: rpc, port: 9000, servicePort: 90, servicePortName: grpc")},
		"name in both children":         {spec: with(grpc), deployment: pairs("grpc", "rpc"), service: pairs("grpc", "rpc"), want: with("name: rpc, port: 9000, servicePort: 90")},
		"unset name of an entry":        {spec: with("name: old, port: 1"), deployment: pairs(`"old"`, `"new"`), unset: true, want: with("port: 1")},
		"Service's name of an entry":    {spec: with(grpc), service: pairs(`"name":"grpc"`, `"name":"rpc"`), want: with(grpc + ", servicePortName: rpc")},
		"appProtocol and nodePort of an entry": {
			spec: with(grpc + ", appProtocol: h2, nodePort: 30001"), service: pairs("h2", "h3", "30001", "30002"), want: with(grpc + ", appProtocol: h3, nodePort: 30002"),
		},
		"unset nodePort":           {spec: with(grpc + ", nodePort: 30001"), service: pairs("30001", "30002"), unset: true, want: with(grpc)},
		"type without a node port": {spec: main + "nodePort: 30001", service: pairs(`"NodePort"`, `"ClusterIP"`, `"nodePort":30001,`, ""), want: "expose: ClusterIP, port: 8080"},
		"entry with an item in spec.service": {
			spec: with(grpc) + ", service: {spec: {ports: [{port: 90, protocol: TCP, appProtocol: h2}]}}", service: pairs(":90,", ":91,"),
			want: with("name: grpc, port: 9000, servicePort: 91") + ", service: {spec: {ports: [{port: 91, protocol: TCP, appProtocol: h2}]}}",
		},
		"all targets as numbers": {spec: with(grpc), service: pairs(`"targetPort":"app"`, `"targetPort":8080`, `"targetPort":"grpc"`, `"targetPort":9000`), want: with(grpc) + byNumber},
		"all targets as names":   {spec: with(grpc) + byNumber, service: pairs(`"targetPort":8080`, `"targetPort":"app"`, "9000", `"grpc"`), want: with(grpc)},
		"one of two targets as a number": {
			spec: with(grpc), service: pairs(`"targetPort":"grpc"`, `"targetPort":9000`),
			want: with(grpc) + ", service: {spec: {ports: [{port: 90, protocol: TCP, targetPort: 9000}]}}",
		},
		"number that the Service still targets": {spec: with(grpc) + byNumber, deployment: pairs("9000", "9001")},
		"number and its target": {
			spec: with(grpc) + byNumber, deployment: pairs("9000", "9001"), service: pairs("9000", "9001"), want: with("name: grpc, port: 9001, servicePort: 90") + byNumber,
		},
	})
}
