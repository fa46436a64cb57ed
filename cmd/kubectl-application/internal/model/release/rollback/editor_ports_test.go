package rollback

import (
	"os"
	"slices"
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/yaml"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/crd"
)

func TestRollbackRestoresEveryPortAndKeepsItsServiceSettings(t *testing.T) {
	const (
		main     = "expose: NodePort, port: 8080, servicePort: 80, "
		settings = "servicePort: 90, servicePortName: rpc, appProtocol: h2, nodePort: 30001"
		grpc     = "{name: grpc, port: 9000, servicePort: 90}"
		debug    = "{name: debug, port: 6060}"
	)
	content, err := os.ReadFile("../../../cli/manifest/zz_generated.crd.yaml")
	must(t, err)
	definition := &apiextensionsv1.CustomResourceDefinition{}
	must(t, yaml.Unmarshal(content, definition))
	schema, err := crd.New(definition.Spec.Versions[0].Schema.OpenAPIV3Schema)
	must(t, err)

	with := func(entries ...string) string { return "additionalPorts: [" + strings.Join(entries, ", ") + "]" }
	// want defaults to old. target is the targetPort of port 90 in the live Service.
	for name, c := range map[string]struct{ spec, old, target, want, warning, fails string }{
		"number": {spec: main + with("{name: grpc, port: 9001, "+settings+"}"), old: main + with(grpc), want: main + with("{name: grpc, port: 9000, "+settings+"}")},
		"name":   {spec: main + with("{name: new, port: 9000, "+settings+"}"), old: main + with(grpc), want: main + with("{name: grpc, port: 9000, "+settings+"}")},
		"number and name, while the Service targets the old name": {
			spec: main + with("{name: new, port: 9001, servicePort: 90}"), old: main + with(grpc), target: "grpc",
		},
		"number and name, while the Service targets the old number": {
			spec: main + with("{name: new, port: 9001, servicePort: 90}"), old: main + with(grpc), target: "9000",
		},
		"number and name, with the old name in the Service": {
			spec: main + with("{name: new, port: 9001, servicePort: 90, servicePortName: grpc}"), old: main + with(grpc), target: "new",
			want: main + with("{name: grpc, port: 9000, servicePort: 90, servicePortName: grpc}"),
		},
		"number and name, with the old number in the Service": {
			spec: main + with("{name: new, port: 9001, servicePort: 9000}"), old: main + with("{name: grpc, port: 9000, servicePort: 9000}"),
		},
		"protocols": {
			spec: main + "protocol: UDP, " + with("{name: a, port: 1}"), old: main + with("{name: a, port: 1, protocol: UDP}"),
		},
		"number of an unnamed entry": {spec: main + with("{port: 2, "+settings+"}"), old: main + with("{port: 1, "+settings+"}")},
		"one number for two protocols": {
			spec: main + with("{port: 53, protocol: UDP, "+settings+"}", "{port: 53}"), old: main + with("{port: 53}", "{port: 53, protocol: UDP, "+settings+"}"),
		},
		"order":           {spec: main + with(debug, grpc), old: main + with(grpc, debug)},
		"swapped numbers": {spec: "port: 1, " + with("{name: a, port: 2}"), old: "port: 2, " + with("{name: a, port: 1}")},
		"main port whose number an entry has taken": {spec: "port: 2, portName: http, " + with("{name: a, port: 1}"), old: "port: 1", warning: "port a (1/TCP)"},
		"added entry": {spec: main + with(grpc, debug), old: main + with(debug), warning: "the Service loses its port 90"},
		"added entry with an item in spec.service": {
			spec: main + with(grpc) + ", service: {spec: {ports: [{port: 90, appProtocol: h2}]}}", old: main, warning: "the Service loses its port 90",
		},
		"added main port": {spec: main + "nodePort: 30002, " + with(grpc), old: "expose: NodePort, " + with(grpc), warning: "the Service loses its port 80"},
		"removed entry": {
			spec: main + with(debug), old: main + with(grpc, debug), want: main + with("{name: grpc, port: 9000}", debug), warning: "grpc (9000/TCP) is restored in the container only",
		},
		"removed main port": {
			spec: "expose: NodePort, " + with(grpc), old: main + with(grpc), want: "expose: NodePort, " + with("{name: app, port: 8080}", grpc), warning: "in the container only",
		},
		"removed entry with a port on the host": {spec: "port: 1", old: "port: 1, " + inPartial("ports: [{containerPort: 2, protocol: TCP, hostPort: 2}]")},
		"unnamed ports of a Service with several": {
			spec: main + with(grpc), old: "port: 8080, portName: '', " + with("{port: 9000}"),
			want: main + "portName: '', servicePortName: app, " + with("{port: 9000, servicePort: 90, servicePortName: grpc}"),
		},
		"name that another port has in the Service": {
			spec: main + "servicePortName: old, " + with(grpc), old: "port: 8080, " + with("{name: old, port: 9000}"),
			want: main + "servicePortName: old, " + with("{name: old, port: 9000, servicePort: 90, servicePortName: grpc}"),
		},
		"number that another port has in the Service": {
			spec: "expose: NodePort, port: 8080, " + with(grpc), old: "port: 90, " + with("{name: grpc, port: 9000}"),
			want: "expose: NodePort, port: 90, servicePort: 8080, " + with(grpc),
		},
		"main port that was not the first": {
			spec: main + with(grpc), old: with("{name: grpc, port: 9000}", "{name: app, port: 8080}"),
			want: main + with(grpc) + ", " + inPartial("ports: [{containerPort: 9000, protocol: TCP}, {containerPort: 8080, protocol: TCP}]"),
		},
		"fields outside the pod template": {
			spec: "priorityClassName: high, labels: {a: b}, strategy: {type: Recreate}, serviceLabels: {c: d}, " + main, old: "priorityClassName: low, labels: {x: z}, " + main,
			want: "priorityClassName: low, labels: {a: b}, strategy: {type: Recreate}, serviceLabels: {c: d}, " + main,
		},
		"only port of the Service": {spec: "expose: NodePort, " + with(grpc), old: with(debug), target: "grpc", fails: "none of the Service's ports"},
		"port of the route":        {spec: main + with(grpc) + ", route: {parentRefs: [{name: g}]}", old: "expose: NodePort, " + with(grpc), fails: "no port for spec.port"},
	} {
		t.Run(name, func(t *testing.T) {
			r, old := world{spec: "image: a, " + c.spec}.request(t), revisionOf(t, 1, "image: a, "+c.old, "")
			r.state.ReplicaSets = []appsv1.ReplicaSet{*old, *revisionOf(t, 2, "image: a, "+c.spec, "")}
			r.state.ReplicaSets[1].Status.AvailableReplicas = 1
			if c.target != "" {
				port := corev1.ServicePort{Port: 90, Protocol: corev1.ProtocolTCP, TargetPort: intstr.Parse(c.target)}
				r.state.Service = &corev1.Service{Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{port}}}
			}
			p, err := r.restore(candidate{old, 1})
			if c.fails != "" {
				checkError(t, err, c.fails)
				return
			}
			must(t, err)
			if c.want == "" {
				c.want = c.old
			}
			checkPlan(t, p, "image: a, "+c.want, nil)
			must(t, schema.Validate(applicationOf(t, "image: a, "+c.want)))
			if !slices.EqualFunc(p.Warnings, slices.DeleteFunc([]string{c.warning}, func(w string) bool { return w == "" }), strings.Contains) {
				t.Errorf("warnings are %q, want %q", p.Warnings, c.warning)
			}
		})
	}
}
