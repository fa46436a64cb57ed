package desired_test

import (
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/partial"
)

// everyShortField returns an Application that sets the short fields of the main container, the replicas and the Service.
func everyShortField() *v1alpha1.Application {
	probe := &corev1.Probe{ProbeHandler: corev1.ProbeHandler{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(80)}}}
	return application(v1alpha1.ApplicationSpec{
		Image: "web:1", ImagePullPolicy: corev1.PullAlways, Command: []string{"serve"}, Args: []string{"--all"},
		Env:           []v1alpha1.EnvVar{{Name: "A", Value: new("a")}},
		EnvFrom:       []corev1.EnvFromSource{{SecretRef: &corev1.SecretEnvSource{LocalObjectReference: corev1.LocalObjectReference{Name: "s"}}}},
		Resources:     &corev1.ResourceRequirements{Limits: corev1.ResourceList{"cpu": resource.MustParse("1")}},
		LivenessProbe: probe, ReadinessProbe: probe, StartupProbe: probe,
		Replicas: new(int32(3)), Port: new(int32(8080)), Expose: v1alpha1.ExposeClusterIP,
	})
}

func withPartials(t *testing.T, app *v1alpha1.Application, deployment, service string) *v1alpha1.Application {
	t.Helper()
	for manifest, field := range map[string]**runtime.RawExtension{deployment: &app.Spec.Deployment, service: &app.Spec.Service} {
		if manifest == "" {
			continue
		}
		raw, err := yaml.YAMLToJSON([]byte(manifest))
		if err != nil {
			t.Fatal(err)
		}
		*field = &runtime.RawExtension{Raw: raw}
	}
	return app
}

// TestFieldSetTwiceIsRejected checks that a partial object must not set a field that a short field sets, and that the error
// names both.
func TestFieldSetTwiceIsRejected(t *testing.T) {
	const (
		container = `spec.deployment.spec.template.spec.containers[name="app"].`
		both      = " sets this field as well: keep one of the two"
		needed    = " sets this field as well: remove it here"
	)
	app := func(field string) string {
		return "{spec: {template: {spec: {containers: [{name: app, " + field + "}]}}}}"
	}
	for _, c := range []struct{ deployment, service, problem string }{
		{"{spec: {replicas: 3}}", "", "spec.deployment.spec.replicas: spec.replicas" + both},
		{app("image: web:1"), "", container + "image: spec.image" + needed},
		{app("imagePullPolicy: Never"), "", container + "imagePullPolicy: spec.imagePullPolicy" + both},
		{app("command: [a]"), "", container + "command: spec.command" + both},
		{app("args: [a]"), "", container + "args: spec.args" + both},
		{app("env: [{name: A, value: b}]"), "", container + `env[name="A"].value: spec.env` + both},
		{app("envFrom: [{configMapRef: {name: c}}]"), "", container + "envFrom: spec.envFrom" + both},
		{app("resources: {limits: {cpu: 2}}"), "", container + "resources.limits.cpu: spec.resources" + both},
		{app("livenessProbe: {tcpSocket: {port: 81}}"), "", container + "livenessProbe.tcpSocket.port: spec.livenessProbe" + needed},
		{app("readinessProbe: {tcpSocket: {port: 81}}"), "", container + "readinessProbe.tcpSocket.port: spec.readinessProbe" + needed},
		{app("startupProbe: {tcpSocket: {port: 81}}"), "", container + "startupProbe.tcpSocket.port: spec.startupProbe" + needed},
		{app("ports: [{containerPort: 8080, name: http}]"), "", container + `ports[containerPort=8080,protocol="TCP"].name: spec.portName` + needed},
		{"", "{spec: {type: NodePort}}", "spec.service.spec.type: spec.expose" + needed},
	} {
		spec := everyShortField()
		spec.Spec.PortName = new("web")
		problems := problemsOf(withPartials(t, spec, c.deployment, c.service))
		if len(problems) != 1 || problems[0].Error() != c.problem {
			t.Errorf("%s%s: got %v, want %s", c.deployment, c.service, problems, c.problem)
		}
	}
}

// TestShortFieldThatContradictsPartialObjectIsRejected checks that mutually exclusive fields are rejected if one is a
// short field and the other is in a partial object.
func TestShortFieldThatContradictsPartialObjectIsRejected(t *testing.T) {
	const container = `spec.deployment.spec.template.spec.containers[name="app"].`
	for _, c := range []struct{ deployment, service, problem string }{
		{inContainer("env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]"), "",
			container + `env[name="A"].valueFrom: it cannot be combined with spec.env[name="A"].value: change or remove one of the two`},
		{inContainer("livenessProbe: {exec: {command: [a]}}"), "",
			container + "livenessProbe.exec: it cannot be combined with spec.livenessProbe.httpGet: change or remove one of the two"},
		{inContainer("ports: [{name: app, containerPort: 81}]"), "",
			container + `ports[containerPort=81,protocol="TCP"].name: it cannot be combined with spec.port: change or remove one of the two`},
		{"", "{spec: {ports: [{port: 81}]}}", ""}, // valid, because another manager may add the port's name
		{"", "{spec: {loadBalancerSourceRanges: [192.0.2.0/24]}}", ""},
		{inContainer("livenessProbe: {httpGet: {scheme: HTTPS}}, env: [{name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]"), "", ""},
	} {
		app := everyShortField()
		app.Spec.Env = []v1alpha1.EnvVar{{Name: "A", Value: new("a")}}
		app.Spec.LivenessProbe = &corev1.Probe{ProbeHandler: corev1.ProbeHandler{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(80)}}}
		_, err := desired.Intents(childTypes, withPartials(t, app, c.deployment, c.service))
		if (err == nil) != (c.problem == "") || err != nil && err.Error() != c.problem {
			t.Errorf("%s%s: got %v, want %s", c.deployment, c.service, err, c.problem)
		}
	}
}

// TestPartialObjectCannotSetReservedFields checks that a partial object cannot set a child's identity, status or other
// reserved fields.
func TestPartialObjectCannotSetReservedFields(t *testing.T) {
	for _, manifest := range []string{
		"{apiVersion: apps/v1}", "{kind: Deployment}", "{metadata: {name: a}}", "{metadata: {generateName: a}}", "{metadata: {namespace: a}}", "{metadata: {uid: a}}",
		"{metadata: {ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: a}]}}", "{metadata: {resourceVersion: '1'}}",
		"{metadata: {managedFields: [{manager: a}]}}", "{metadata: {creationTimestamp: '2026-01-01T00:00:00Z'}}", "{metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}}",
		"{metadata: {deletionGracePeriodSeconds: 1}}", "{metadata: {generation: 1}}", "{metadata: {selfLink: a}}", "{metadata: {finalizers: [example.com/a]}}",
		"{metadata: {annotations: {application.mycompany.io/adopt: web}}}", "{metadata: {labels: {owner: a}}}",
		"{status: {conditions: [{type: Available}]}}",
	} {
		for _, app := range []*v1alpha1.Application{
			withPartials(t, everyShortField(), manifest, ""), withPartials(t, everyShortField(), "", manifest),
		} {
			problems := problemsOf(app)
			// Expect the specific message for a reserved field, not the generic one for a field that is set twice.
			if len(problems) != 1 || !strings.HasSuffix(problems[0].Error(), ": remove it") ||
				strings.Contains(problems[0].Error(), "sets this field as well") {
				t.Errorf("%s: got %v", manifest, problems)
			}
		}
	}
	for _, label := range []string{"app", "owner"} {
		app := withPartials(t, everyShortField(), "{spec: {template: {metadata: {labels: {"+label+": a}}}}}", "")
		want := "spec.deployment.spec.template.metadata.labels." + label + ": the selector depends on this label's value: remove it, " +
			"or select the pods by other labels in spec.selector, which can be set as long as there is no Deployment"
		if problems := problemsOf(app); len(problems) != 1 || problems[0].Error() != want {
			t.Errorf("got %v, want %s", problems, want)
		}
	}
}

// TestPartialObjectMayRepeatFixedValueOfReservedField checks that a partial object may repeat the fixed value of a
// reserved field, as a pasted live object does.
func TestPartialObjectMayRepeatFixedValueOfReservedField(t *testing.T) {
	for _, c := range []struct{ deployment, problem string }{
		{"{metadata: {labels: {owner: application-operator}}}", ""},
		{"{spec: {selector: {matchLabels: {app: web, owner: application-operator}}, template: {metadata: {labels: {app: web}}}}}", ""},
		{"{spec: {selector: {matchLabels: {app: other}}}}", "spec.deployment.spec.selector: the selector is set through the Application's spec.selector: remove it"},
	} {
		problem := ""
		for _, err := range problemsOf(withPartials(t, everyShortField(), c.deployment, "")) {
			problem += err.Error()
		}
		if problem != c.problem {
			t.Errorf("%s: got %q, want %q", c.deployment, problem, c.problem)
		}
	}
}

// TestFieldsThatTheAPIServerIgnoresAreRejected checks that fields that the API server would drop or overwrite are
// rejected. The operator would otherwise apply them again in every reconcile.
func TestFieldsThatTheAPIServerIgnoresAreRejected(t *testing.T) {
	const (
		template = "spec.deployment.spec.template."
		account  = template + "spec.serviceAccount: it is a deprecated alias of serviceAccountName, which has a different value and takes precedence: remove it"
		affinity = "spec.service.spec.sessionAffinityConfig: it has an effect only with sessionAffinity ClientIP: set that as well, or remove it"
	)
	for _, c := range []struct{ deployment, service, problem string }{
		{inPod("serviceAccount: a"), "", ""},
		{inPod("serviceAccount: a, serviceAccountName: a"), "", ""},
		{inPod("serviceAccount: a, serviceAccountName: b"), "", account},
		{inPod("serviceAccount: null, serviceAccountName: b"), "", ""},
		{inPod("imagePullSecrets: [{name: ''}]"), "", template + "spec.imagePullSecrets[0]: name is empty: each entry of this list needs one"},
		{"", "{spec: {sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}}}", affinity},
		{"", "{spec: {sessionAffinity: None, sessionAffinityConfig: {}}}", affinity},
		{"", "{spec: {sessionAffinity: None, sessionAffinityConfig: null}}", ""},
		{"", "{spec: {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}}}", ""},
		{"", "{spec: {loadBalancerIP: 192.0.2.1}}", ""},
		{"", "{spec: {externalName: a.example.com}}", ""},
		{"", "{spec: {loadBalancerIP: '', externalName: ''}}", ""},
	} {
		var problem string
		for _, err := range problemsOf(withPartials(t, everyShortField(), c.deployment, c.service)) {
			problem += err.Error()
		}
		if problem != c.problem {
			t.Errorf("%s%s: got %q, want %q", c.deployment, c.service, problem, c.problem)
		}
	}
	for _, field := range []string{
		"creationTimestamp: '2026-01-01T00:00:00.5Z'", "deletionGracePeriodSeconds: 1", "deletionTimestamp: '2026-01-01T00:00:00Z'", "generation: 1",
		"managedFields: [{manager: a}]", "ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: a}]", "resourceVersion: '1'", "selfLink: a", "uid: a",
	} {
		name, _, _ := strings.Cut(field, ":")
		want := template + "metadata." + name + ": the operator or Kubernetes sets it: remove it"
		problems := problemsOf(withPartials(t, everyShortField(), "{spec: {template: {metadata: {"+field+"}}}}", ""))
		if len(problems) != 1 || problems[0].Error() != want {
			t.Errorf("got %v, want %s", problems, want)
		}
	}
	dumped := withPartials(t, everyShortField(), "{metadata: {creationTimestamp: null}, spec: {template: {metadata: {creationTimestamp: null}}}}", "")
	if problems := problemsOf(dumped); len(problems) > 0 {
		t.Errorf("the null timestamps that kubectl writes are rejected: %v", problems)
	}
}

func TestProblemsOfBothPartialsAreReported(t *testing.T) {
	app := withPartials(t, application(v1alpha1.ApplicationSpec{Image: "web:1"}), "{spec: {pausd: true}, status: 1}", "{metadata: {annotations: {a: b}}}")
	want := []string{
		"spec.deployment.spec.pausd: there is no such field; did you mean paused?",
		"spec.deployment.status: it must be an object, not a number",
		"spec.service: without spec.expose there is no Service: set spec.expose, or remove spec.service",
	}
	var got []string
	for _, problem := range problemsOf(app) {
		got = append(got, problem.Error())
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("problems (-want +got):\n%s", diff)
	}
	children, err := desired.ForApplication(childTypes, app)
	if !errors.As(err, new(*partial.InvalidError)) || children != nil {
		t.Errorf("got %v, %v", children, err)
	}
}

// TestEmptyPartialObjectLeavesChildrenUnchanged checks that an absent or empty partial object leaves the generated
// children unchanged.
func TestEmptyPartialObjectLeavesChildrenUnchanged(t *testing.T) {
	for name, app := range map[string]*v1alpha1.Application{
		"absent":          everyShortField(),
		"empty":           withPartials(t, everyShortField(), "{}", "{ }"),
		"with only nulls": withPartials(t, everyShortField(), "{spec: null}", "{metadata: {labels: null}}"),
		"with empty values": withPartials(t, everyShortField(), "{status: {}, metadata: {managedFields: [], uid: ''}, spec: {template: {spec: {containers: [{name: app, args: []}]}}}}",
			"{status: {loadBalancer: {}}, spec: {type: ''}}"),
		"RawExtension without content": func() *v1alpha1.Application {
			app := everyShortField()
			app.Spec.Service = &runtime.RawExtension{}
			return app
		}(),
	} {
		children, err := desired.ForApplication(childTypes, app)
		if err != nil {
			t.Fatal(err)
		}
		if diff := cmp.Diff(deploymentOf(t, app), sent(t, children.Deployment)); diff != "" {
			t.Errorf("%s: Deployment (-want +got):\n%s", name, diff)
		}
		if diff := cmp.Diff(serviceOf(t, app), sent(t, children.Service)); diff != "" {
			t.Errorf("%s: Service (-want +got):\n%s", name, diff)
		}
		if problems := problemsOf(app); len(problems) > 0 {
			t.Errorf("%s: problems %v", name, problems)
		}
	}
	app := everyShortField()
	app.Spec.Expose = ""
	children, err := desired.ForApplication(childTypes, app)
	// Children.Service must be an untyped nil, because callers would take a typed nil for a desired Service.
	if err != nil || children.Service != nil {
		t.Errorf("without spec.expose: got %v, %v, want no Service", children, err)
	}
}

func TestPartialObjectsAreMergedIntoChildren(t *testing.T) {
	app := withPartials(t, everyShortField(),
		"{spec: {template: {spec: {containers: [{name: app, livenessProbe: {periodSeconds: 5}, resources: {limits: {memory: 1Gi}}}]}}}}", "{spec: {ports: [{name: more, port: 9090}]}}")
	children, err := desired.ForApplication(childTypes, app)
	if err != nil {
		t.Fatal(err)
	}
	container := descend(t, toJSONMap(t, children.Deployment), "spec", "template", "spec")["containers"].([]any)[0].(map[string]any)
	if probe := descend(t, container, "livenessProbe"); len(probe) != 2 {
		t.Errorf("probe %v", probe)
	}
	if limits := descend(t, container, "resources", "limits"); len(limits) != 2 {
		t.Errorf("limits %v", limits)
	}
	if ports := descend(t, toJSONMap(t, children.Service), "spec")["ports"].([]any); len(ports) != 2 {
		t.Errorf("ports %v", ports)
	}
}

// problemsOf returns one error, with its path, for each problem that ForApplication finds in the spec.
func problemsOf(app *v1alpha1.Application) []error {
	_, err := desired.ForApplication(childTypes, app)
	invalid := (*partial.InvalidError)(nil)
	if !errors.As(err, &invalid) {
		return nil
	}
	problems := make([]error, 0, len(invalid.Problems))
	for _, problem := range invalid.Problems {
		problems = append(problems, errors.New(problem.String()))
	}
	return problems
}
