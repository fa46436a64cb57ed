package desired_test

import (
	"errors"
	"maps"
	"slices"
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
	"mycompany.io/application-operator/applyconfigs/desired/partial"
)

// everyShortField returns an Application that sets the short fields of the main container, the replicas and the Service.
func everyShortField() *v1alpha1.Application {
	probe := &corev1.Probe{TCPSocket: &corev1.TCPSocketAction{Port: intstr.FromInt32(80)}}
	return application(v1alpha1.ApplicationSpec{
		Image: "web:1", ImagePullPolicy: corev1.PullAlways, Command: []string{"serve"}, Args: []string{"--all"},
		Env:           []v1alpha1.EnvVar{{Name: "A", Value: new("a")}},
		EnvFrom:       []corev1.EnvFromSource{{SecretRef: &corev1.SecretEnvSource{Name: "s"}}},
		Resources:     &corev1.ResourceRequirements{Limits: corev1.ResourceList{"cpu": resource.MustParse("1")}},
		LivenessProbe: probe, ReadinessProbe: probe, StartupProbe: probe,
		Replicas: new(int32(3)), Port: new(int32(8080)), Expose: v1alpha1.ExposeClusterIP,
	})
}

func withPartials(t *testing.T, app *v1alpha1.Application, deployment, service string) *v1alpha1.Application {
	t.Helper()
	if deployment != "" {
		app.Spec.Deployment = rawPartial(t, deployment)
	}
	if service != "" {
		app.Spec.Service = rawPartial(t, service)
	}
	return app
}

func rawPartial(t *testing.T, manifest string) *runtime.RawExtension {
	t.Helper()
	raw, err := yaml.YAMLToJSON([]byte(manifest))
	if err != nil {
		t.Fatalf("parsing %s: %v", manifest, err)
	}
	return &runtime.RawExtension{Raw: raw}
}

// A partial object must not set a field that a short field sets. The error names both.
func TestFieldSetTwiceIsRejected(t *testing.T) {
	const (
		container = `spec.deployment.spec.template.spec.containers[name="app"].`
		both      = " sets this field as well: keep one of the two"
		needed    = " sets this field as well: remove it here"
	)
	for _, c := range []struct{ name, deployment, service, want string }{
		{name: "replicas", deployment: "{spec: {replicas: 3}}", want: "spec.deployment.spec.replicas: spec.replicas" + both},
		{name: "image", deployment: inContainer("image: web:1"), want: container + "image: spec.image" + needed},
		{
			name:       "imagePullPolicy",
			deployment: inContainer("imagePullPolicy: Never"),
			want:       container + "imagePullPolicy: spec.imagePullPolicy" + both,
		},
		{name: "command", deployment: inContainer("command: [a]"), want: container + "command: spec.command" + both},
		{name: "args", deployment: inContainer("args: [a]"), want: container + "args: spec.args" + both},
		{
			name:       "value of a variable",
			deployment: inContainer("env: [{name: A, value: b}]"),
			want:       container + `env[name="A"].value: spec.env` + both,
		},
		{
			name:       "envFrom",
			deployment: inContainer("envFrom: [{configMapRef: {name: c}}]"),
			want:       container + "envFrom: spec.envFrom" + both,
		},
		{
			name:       "resource limit",
			deployment: inContainer("resources: {limits: {cpu: 2}}"),
			want:       container + "resources.limits.cpu: spec.resources" + both,
		},
		{
			name:       "livenessProbe",
			deployment: inContainer("livenessProbe: {tcpSocket: {port: 81}}"),
			want:       container + "livenessProbe.tcpSocket.port: spec.livenessProbe" + needed,
		},
		{
			name:       "readinessProbe",
			deployment: inContainer("readinessProbe: {tcpSocket: {port: 81}}"),
			want:       container + "readinessProbe.tcpSocket.port: spec.readinessProbe" + needed,
		},
		{
			name:       "startupProbe",
			deployment: inContainer("startupProbe: {tcpSocket: {port: 81}}"),
			want:       container + "startupProbe.tcpSocket.port: spec.startupProbe" + needed,
		},
		{
			name:       "port name",
			deployment: inContainer("ports: [{containerPort: 8080, name: http}]"),
			want:       container + `ports[containerPort=8080,protocol="TCP"].name: spec.portName` + needed,
		},
		{name: "Service type", service: "{spec: {type: NodePort}}", want: "spec.service.spec.type: spec.expose" + needed},
	} {
		t.Run(c.name, func(t *testing.T) {
			app := withPartials(t, everyShortField(), c.deployment, c.service)
			app.Spec.PortName = new("web")
			expectOnlyProblem(t, app, c.want)
		})
	}
}

func TestShortFieldThatContradictsPartialObjectIsRejected(t *testing.T) {
	const container = `spec.deployment.spec.template.spec.containers[name="app"].`
	for _, c := range []struct{ name, deployment, service, want string }{
		{
			name:       "a variable with a value and a source",
			deployment: inContainer("env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]"),
			want:       container + `env[name="A"].valueFrom: it cannot be combined with spec.env[name="A"].value: change or remove one of the two`,
		},
		{
			name:       "a probe with two handlers",
			deployment: inContainer("livenessProbe: {exec: {command: [a]}}"),
			want:       container + "livenessProbe.exec: it cannot be combined with spec.livenessProbe.httpGet: change or remove one of the two",
		},
		{
			name:       "two ports with one name",
			deployment: inContainer("ports: [{name: app, containerPort: 81}]"),
			want:       container + `ports[containerPort=81,protocol="TCP"].name: it cannot be combined with spec.port: change or remove one of the two`,
		},
		{name: "an unnamed Service port, which another manager may name", service: "{spec: {ports: [{port: 81}]}}"},
		{name: "source ranges without a load balancer", service: "{spec: {loadBalancerSourceRanges: [192.0.2.0/24]}}"},
		{
			name:       "the same handler and another variable",
			deployment: inContainer("livenessProbe: {httpGet: {scheme: HTTPS}}, env: [{name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]"),
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			app := everyShortField()
			app.Spec.Env = []v1alpha1.EnvVar{{Name: "A", Value: new("a")}}
			app.Spec.LivenessProbe = &corev1.Probe{HTTPGet: &corev1.HTTPGetAction{Port: intstr.FromInt32(80)}}
			_, err := desired.Build(childTypes, withPartials(t, app, c.deployment, c.service))
			var got string
			if err != nil {
				got = err.Error()
			}
			if got != c.want {
				t.Errorf("error of Intents:\ngot  %q\nwant %q", got, c.want)
			}
		})
	}
}

func TestPartialObjectCannotSetReservedFields(t *testing.T) {
	for name, manifest := range map[string]string{
		"apiVersion":                 "{apiVersion: apps/v1}",
		"kind":                       "{kind: Deployment}",
		"name":                       "{metadata: {name: a}}",
		"generateName":               "{metadata: {generateName: a}}",
		"namespace":                  "{metadata: {namespace: a}}",
		"uid":                        "{metadata: {uid: a}}",
		"ownerReferences":            "{metadata: {ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: a}]}}",
		"resourceVersion":            "{metadata: {resourceVersion: '1'}}",
		"managedFields":              "{metadata: {managedFields: [{manager: a}]}}",
		"creationTimestamp":          "{metadata: {creationTimestamp: '2026-01-01T00:00:00Z'}}",
		"deletionTimestamp":          "{metadata: {deletionTimestamp: '2026-01-01T00:00:00Z'}}",
		"deletionGracePeriodSeconds": "{metadata: {deletionGracePeriodSeconds: 1}}",
		"generation":                 "{metadata: {generation: 1}}",
		"selfLink":                   "{metadata: {selfLink: a}}",
		"finalizers":                 "{metadata: {finalizers: [example.com/a]}}",
		"consent annotation":         "{metadata: {annotations: {application.mycompany.io/adopt: web}}}",
		"owner label":                "{metadata: {labels: {owner: a}}}",
		"status":                     "{status: {conditions: [{type: Available}]}}",
	} {
		for kind, app := range map[string]*v1alpha1.Application{
			"Deployment": withPartials(t, everyShortField(), manifest, ""),
			"Service":    withPartials(t, everyShortField(), "", manifest),
		} {
			t.Run(name+" of the "+kind, func(t *testing.T) {
				problems := problemMessages(app)
				if len(problems) != 1 {
					t.Fatalf("got problems %q, want one", problems)
				}
				if want := ": remove it"; !strings.HasSuffix(problems[0], want) {
					t.Errorf("got problem %q, want one that ends with %q", problems[0], want)
				}
				if strings.Contains(problems[0], "sets this field as well") {
					t.Errorf("got problem %q, want the message for a reserved field, not for a field that is set twice", problems[0])
				}
			})
		}
	}
	for _, label := range []string{"app", "owner"} {
		t.Run("pod label "+label, func(t *testing.T) {
			app := withPartials(t, everyShortField(), "{spec: {template: {metadata: {labels: {"+label+": a}}}}}", "")
			want := "spec.deployment.spec.template.metadata.labels." + label + ": the selector depends on this label's value: remove it, " +
				"or select the pods by other labels in spec.selector, which can be set as long as there is no Deployment"
			expectOnlyProblem(t, app, want)
		})
	}
}

// A pasted live object repeats these values.
func TestPartialObjectMayRepeatFixedValueOfReservedField(t *testing.T) {
	for _, c := range []struct{ name, deployment, want string }{
		{name: "the owner label", deployment: "{metadata: {labels: {owner: application-operator}}}"},
		{
			name:       "the default selector and a pod label",
			deployment: "{spec: {selector: {matchLabels: {app: web, owner: application-operator}}, template: {metadata: {labels: {app: web}}}}}",
		},
		{
			name:       "another selector",
			deployment: "{spec: {selector: {matchLabels: {app: other}}}}",
			want:       "spec.deployment.spec.selector: the selector is set through the Application's spec.selector: remove it",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			expectOnlyProblem(t, withPartials(t, everyShortField(), c.deployment, ""), c.want)
		})
	}
}

// The API server would drop or overwrite these fields, so the operator would apply them again in every reconcile.
func TestFieldsThatTheAPIServerIgnoresAreRejected(t *testing.T) {
	const (
		template = "spec.deployment.spec.template."
		account  = template + "spec.serviceAccount: it is a deprecated alias of serviceAccountName, which has a different value and takes precedence: remove it"
		affinity = "spec.service.spec.sessionAffinityConfig: it has an effect only with sessionAffinity ClientIP: set that as well, or remove it"
	)
	for _, c := range []struct{ name, deployment, service, want string }{
		{name: "serviceAccount alone", deployment: inPod("serviceAccount: a")},
		{name: "serviceAccount equals serviceAccountName", deployment: inPod("serviceAccount: a, serviceAccountName: a")},
		{
			name:       "serviceAccount differs from serviceAccountName",
			deployment: inPod("serviceAccount: a, serviceAccountName: b"),
			want:       account,
		},
		{name: "null serviceAccount", deployment: inPod("serviceAccount: null, serviceAccountName: b")},
		{
			name:       "pull secret without a name",
			deployment: inPod("imagePullSecrets: [{name: ''}]"),
			want:       template + "spec.imagePullSecrets[0]: name is empty: each entry of this list needs one",
		},
		{
			name:    "affinity config without an affinity",
			service: "{spec: {sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}}}",
			want:    affinity,
		},
		{
			name:    "empty affinity config with None",
			service: "{spec: {sessionAffinity: None, sessionAffinityConfig: {}}}",
			want:    affinity,
		},
		{name: "null affinity config with None", service: "{spec: {sessionAffinity: None, sessionAffinityConfig: null}}"},
		{
			name:    "affinity config with ClientIP",
			service: "{spec: {sessionAffinity: ClientIP, sessionAffinityConfig: {clientIP: {timeoutSeconds: 5}}}}",
		},
		{name: "loadBalancerIP", service: "{spec: {loadBalancerIP: 192.0.2.1}}"},
		{name: "externalName", service: "{spec: {externalName: a.example.com}}"},
		{name: "empty loadBalancerIP and externalName", service: "{spec: {loadBalancerIP: '', externalName: ''}}"},
	} {
		t.Run(c.name, func(t *testing.T) {
			expectOnlyProblem(t, withPartials(t, everyShortField(), c.deployment, c.service), c.want)
		})
	}
	for _, field := range []string{
		"creationTimestamp: '2026-01-01T00:00:00.5Z'",
		"deletionGracePeriodSeconds: 1",
		"deletionTimestamp: '2026-01-01T00:00:00Z'",
		"generation: 1",
		"managedFields: [{manager: a}]",
		"ownerReferences: [{apiVersion: v1, kind: Pod, name: a, uid: a}]",
		"resourceVersion: '1'",
		"selfLink: a",
		"uid: a",
	} {
		name, _, _ := strings.Cut(field, ":")
		t.Run(name+" of the pod template", func(t *testing.T) {
			app := withPartials(t, everyShortField(), "{spec: {template: {metadata: {"+field+"}}}}", "")
			expectOnlyProblem(t, app, template+"metadata."+name+": the operator or Kubernetes sets it: remove it")
		})
	}
	t.Run("the null timestamps that kubectl writes", func(t *testing.T) {
		const dumped = "{metadata: {creationTimestamp: null}, spec: {template: {metadata: {creationTimestamp: null}}}}"
		expectOnlyProblem(t, withPartials(t, everyShortField(), dumped, ""), "")
	})
}

func TestProblemsOfBothPartialsAreReported(t *testing.T) {
	app := withPartials(t, application(v1alpha1.ApplicationSpec{Image: "web:1"}), "{spec: {pausd: true}, status: 1}", "{metadata: {annotations: {a: b}}}")
	want := []string{
		"spec.deployment.spec.pausd: there is no such field; did you mean paused?",
		"spec.deployment.status: it must be an object, not a number",
		"spec.service: without spec.expose there is no Service: set spec.expose, or remove spec.service",
	}
	if diff := cmp.Diff(want, problemMessages(app)); diff != "" {
		t.Errorf("problems (-want +got):\n%s", diff)
	}

	children, err := desired.ForApplication(childTypes, app)
	if !errors.As(err, new(*partial.InvalidError)) {
		t.Errorf("got error %v of type %T, want a *partial.InvalidError", err, err)
	}
	if children != nil {
		t.Errorf("got children %v beside the error, want nil", children)
	}
}

func TestEmptyPartialObjectLeavesChildrenUnchanged(t *testing.T) {
	withoutContent := everyShortField()
	withoutContent.Spec.Service = &runtime.RawExtension{}
	for name, app := range map[string]*v1alpha1.Application{
		"absent":          everyShortField(),
		"empty":           withPartials(t, everyShortField(), "{}", "{}"),
		"with only nulls": withPartials(t, everyShortField(), "{spec: null}", "{metadata: {labels: null}}"),
		"with empty values": withPartials(t, everyShortField(),
			"{status: {}, metadata: {managedFields: [], uid: ''}, spec: {template: {spec: {containers: [{name: app, args: []}]}}}}",
			"{status: {loadBalancer: {}}, spec: {type: ''}}"),
		"RawExtension without content": withoutContent,
	} {
		t.Run(name, func(t *testing.T) {
			children, err := desired.ForApplication(childTypes, app)
			if err != nil {
				t.Fatalf("ForApplication: %v", err)
			}
			if diff := cmp.Diff(deploymentOf(t, app), sent(t, children.Deployment)); diff != "" {
				t.Errorf("Deployment (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(serviceOf(t, app), sent(t, children.Service)); diff != "" {
				t.Errorf("Service (-want +got):\n%s", diff)
			}
			expectOnlyProblem(t, app, "")
		})
	}

	t.Run("without spec.expose", func(t *testing.T) {
		app := everyShortField()
		app.Spec.Expose = ""
		children, err := desired.ForApplication(childTypes, app)
		if err != nil {
			t.Fatalf("ForApplication: %v", err)
		}
		// Callers would take a typed nil for a desired Service.
		if children.Service != nil {
			t.Errorf("got Service %#v, want an untyped nil", children.Service)
		}
	})
}

func TestPartialObjectsAreMergedIntoChildren(t *testing.T) {
	app := withPartials(t, everyShortField(),
		"{spec: {template: {spec: {containers: [{name: app, livenessProbe: {periodSeconds: 5}, resources: {limits: {memory: 1Gi}}}]}}}}",
		"{spec: {ports: [{name: more, port: 9090}]}}")
	children, err := desired.ForApplication(childTypes, app)
	if err != nil {
		t.Fatalf("ForApplication: %v", err)
	}
	container := descend(t, toJSONMap(t, children.Deployment), "spec", "template", "spec")["containers"].([]any)[0].(map[string]any)
	probe := slices.Sorted(maps.Keys(descend(t, container, "livenessProbe")))
	if diff := cmp.Diff([]string{"periodSeconds", "tcpSocket"}, probe); diff != "" {
		t.Errorf("fields of the liveness probe (-want +got):\n%s", diff)
	}
	limits := slices.Sorted(maps.Keys(descend(t, container, "resources", "limits")))
	if diff := cmp.Diff([]string{"cpu", "memory"}, limits); diff != "" {
		t.Errorf("limited resources (-want +got):\n%s", diff)
	}
	if ports := descend(t, toJSONMap(t, children.Service), "spec")["ports"].([]any); len(ports) != 2 {
		t.Errorf("got Service ports %v, want two: one from spec.port and one from spec.service", ports)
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

func problemMessages(app *v1alpha1.Application) []string {
	var messages []string
	for _, problem := range problemsOf(app) {
		messages = append(messages, problem.Error())
	}
	return messages
}

// expectOnlyProblem checks that the spec has exactly one problem, or none if the message is empty.
func expectOnlyProblem(t *testing.T, app *v1alpha1.Application, message string) {
	t.Helper()
	var want []string
	if message != "" {
		want = []string{message}
	}
	if diff := cmp.Diff(want, problemMessages(app)); diff != "" {
		t.Errorf("problems (-want +got):\n%s", diff)
	}
}
