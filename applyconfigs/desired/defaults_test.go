package desired_test

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/support/fixture"
)

// TestPartialsOverrideDefaults checks that partial objects override the operator's defaults, and that all their
// problems are reported at once.
func TestPartialsOverrideDefaults(t *testing.T) {
	app := withPartials(t, everyShortField(), `
metadata: {labels: {app.kubernetes.io/name: shop, app.kubernetes.io/managed-by: application-operator, app: shop}}
spec:
  template:
    metadata: {labels: {app.kubernetes.io/name: shop}}
    spec: {containers: [{name: app, ports: [{containerPort: 8080, name: http}]}]}`, `
metadata: {labels: {app.kubernetes.io/name: shop}}
spec: {selector: {app: other}, ports: [{port: 8080, name: web}]}`)
	deployment, service := childrenOf(t, app)
	labels := map[string]any{
		"app": "shop", "owner": "application-operator",
		"app.kubernetes.io/name": "shop", "app.kubernetes.io/instance": "web", "app.kubernetes.io/managed-by": "application-operator",
	}
	for _, c := range []struct {
		name      string
		want, got any
	}{
		{"labels", labels, descend(t, deployment, "metadata")["labels"]},
		{"label of the pods", "shop", descend(t, deployment, "spec", "template", "metadata", "labels")["app.kubernetes.io/name"]},
		{"label of the Service", "shop", descend(t, service, "metadata", "labels")["app.kubernetes.io/name"]},
		{"selector of the Service", map[string]any{"app": "other"}, descend(t, service, "spec")["selector"]},
		{"ports of the Service", []any{map[string]any{"name": "web", "port": 8080.0, "targetPort": "http"}}, descend(t, service, "spec")["ports"]},
	} {
		if diff := cmp.Diff(c.want, c.got); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.name, diff)
		}
	}

	app = withPartials(t, everyShortField(), `
metadata: {labels: {owner: me}}
spec:
  replicas: 2
  paussed: true
  selector: {matchLabels: {app: shop}}
  template: {spec: {serviceAccount: a, serviceAccountName: b, containers: [{name: app, image: 7}, {image: web:1}]}}`, "")
	var got []string
	for _, problem := range problemsOf(app) {
		got = append(got, problem.Error())
	}
	if diff := cmp.Diff([]string{
		"spec.deployment.spec.paussed: there is no such field; did you mean paused?",
		`spec.deployment.spec.template.spec.containers[name="app"].image: it must be a string, not a number: put it in quotes`,
		"spec.deployment.spec.template.spec.containers[1]: name is missing: each entry of this list needs one",
		"spec.deployment.metadata.labels.owner: the operator needs this label to find its objects: remove it",
		"spec.deployment.spec.selector: the selector is set through the Application's spec.selector: remove it",
		"spec.deployment.spec.replicas: spec.replicas sets this field as well: keep one of the two",
		"spec.deployment.spec.template.spec.serviceAccount: it is a deprecated alias of serviceAccountName, which has a different value and takes precedence: remove it",
	}, got); diff != "" {
		t.Errorf("problems (-want +got):\n%s", diff)
	}
}

// TestServicePortsFollowShortFieldsAndPartialService checks the ports of the Service for combinations of
// spec.servicePort, spec.portName and spec.service.
func TestServicePortsFollowShortFieldsAndPartialService(t *testing.T) {
	for _, c := range []struct {
		name    string
		change  func(*v1alpha1.ApplicationSpec)
		service string
		want    []any
	}{
		{
			"servicePort sets the number", func(s *v1alpha1.ApplicationSpec) { s.ServicePort = new(int32(80)) }, "",
			[]any{map[string]any{"name": "app", "port": 80.0, "targetPort": "app"}},
		},
		{
			"portName sets the name", func(s *v1alpha1.ApplicationSpec) { s.ServicePort, s.PortName = new(int32(80)), new("http") }, "",
			[]any{map[string]any{"name": "http", "port": 80.0, "targetPort": "http"}},
		},
		{
			"an empty portName targets the port by number", func(s *v1alpha1.ApplicationSpec) { s.ServicePort, s.PortName = new(int32(80)), new("") }, "",
			[]any{map[string]any{"port": 80.0, "targetPort": 8080.0}},
		},
		{
			"spec.service renames the port and adds another", func(s *v1alpha1.ApplicationSpec) { s.ServicePort = new(int32(80)) },
			"spec: {ports: [{port: 80, name: http, targetPort: 8080}, {port: 443, name: https}]}",
			[]any{map[string]any{"name": "http", "port": 80.0, "targetPort": 8080.0}, map[string]any{"name": "https", "port": 443.0}},
		},
		{
			"only spec.service has ports", func(s *v1alpha1.ApplicationSpec) { s.Port = nil }, "spec: {ports: [{port: 53, protocol: UDP}]}",
			[]any{map[string]any{"port": 53.0, "protocol": "UDP"}},
		},
		{"a headless Service", func(s *v1alpha1.ApplicationSpec) { s.Port = nil }, "spec: {clusterIP: None}", nil},
	} {
		app := everyShortField()
		c.change(&app.Spec)
		_, service := childrenOf(t, withPartials(t, app, "", c.service))
		ports, _ := descend(t, service, "spec")["ports"].([]any)
		if diff := cmp.Diff(c.want, ports); diff != "" {
			t.Errorf("%s (-want +got):\n%s", c.name, diff)
		}
	}

	app := everyShortField()
	app.Spec.Port = nil
	problems := problemsOf(withPartials(t, app, "", "metadata: {annotations: {a: b}}"))
	if len(problems) != 1 || problems[0].Error() != "spec.expose: a Service needs a port: set spec.port, a servicePort in spec.additionalPorts, or ports in spec.service.spec.ports" {
		t.Errorf("a Service without ports: got %v", problems)
	}
}

// TestReferencedPortNameIsNotYieldedToOtherManagers checks that a port's default name gives way to other managers only
// if no probe or hook refers to it.
func TestReferencedPortNameIsNotYieldedToOtherManagers(t *testing.T) {
	for _, c := range []struct {
		name, spec string
		inUse      bool
	}{
		{"no probe or hook refers to the port", "{}", false},
		{"a probe refers to the port by number", "{readinessProbe: {tcpSocket: {port: 8080}}}", false},
		{"a probe refers to another port name", "{readinessProbe: {tcpSocket: {port: admin}}}", false},
		{"a probe refers to the port by name", "{readinessProbe: {tcpSocket: {port: app}}}", true},
		{"a hook refers to the port by name", "{deployment: {spec: {template: {spec: {containers: [{name: app, lifecycle: {preStop: {httpGet: {port: app}}}}]}}}}}", true},
		{"a probe of another container uses the same name", "{deployment: {spec: {template: {spec: {containers: [{name: side, image: a, livenessProbe: {httpGet: {port: app}}}]}}}}}", false},
	} {
		app := &v1alpha1.Application{}
		app.Name = "web"
		if err := yaml.Unmarshal([]byte(c.spec), &app.Spec); err != nil {
			t.Fatal(err)
		}
		app.Spec.Image, app.Spec.Port = "nginx:1", new(int32(8080))
		intents, err := desired.Build(childTypes, app)
		if err != nil {
			t.Fatal(err)
		}
		name := fixture.Path(`.spec.template.spec.containers[name="app"].ports[containerPort=8080,protocol="TCP"].name`)
		if inUse := !intents[desired.DeploymentID].WithoutDefaults(fieldpath.NewSet(name)).Empty(); inUse != c.inUse {
			t.Errorf("%s: in use is %t", c.name, inUse)
		}
	}
}

// childrenOf returns the Deployment and the Service as decoded JSON.
func childrenOf(t *testing.T, app *v1alpha1.Application) (deployment, service map[string]any) {
	t.Helper()
	children, err := desired.ForApplication(childTypes, app)
	if err != nil {
		t.Fatal(err)
	}
	return toJSONMap(t, children.Deployment), toJSONMap(t, children.Service)
}

// TestOperatorDefaultsAreYieldedToOtherManagers checks that other managers may change an operator default, unless the
// spec asks for the field or another field depends on it.
func TestOperatorDefaultsAreYieldedToOtherManagers(t *testing.T) {
	const podLabel, portName = ".spec.template.metadata.labels.", `.spec.ports[port=8080,protocol="TCP"].name`
	byName := &metav1.LabelSelector{MatchLabels: map[string]string{v1alpha1.LabelName: "web"}}
	for _, c := range []struct {
		name, kind, path string
		spec             v1alpha1.ApplicationSpec
		givesWay         bool
	}{
		{"a recommended label", "Deployment", podLabel + v1alpha1.LabelName, v1alpha1.ApplicationSpec{}, true},
		{"a label of the default selector", "Deployment", podLabel + v1alpha1.LabelApp, v1alpha1.ApplicationSpec{}, false},
		{"a label of spec.selector", "Deployment", podLabel + v1alpha1.LabelName, v1alpha1.ApplicationSpec{Selector: byName}, false},
		{"the default name of the port", "Service", portName, v1alpha1.ApplicationSpec{}, true},
		{"spec.portName", "Service", portName, v1alpha1.ApplicationSpec{PortName: new("http")}, false},
	} {
		c.spec.Image, c.spec.Port, c.spec.Expose = "web:1", new(int32(8080)), v1alpha1.ExposeClusterIP
		intents, err := desired.Build(childTypes, application(c.spec))
		if err != nil {
			t.Fatal(err)
		}
		intent, path := intents[desired.RowOf(c.kind).ID], fixture.Path(c.path)
		if !intent.Fields().Has(path) {
			t.Errorf("%s is not applied", c.name)
		}
		if got := intent.WithoutDefaults(fieldpath.NewSet(path)).Empty(); got != c.givesWay {
			t.Errorf("%s gives way: %t", c.name, got)
		}
	}
}

// TestOwnLabelsOmitsLabelsOfSelectorAndSpec checks that OwnLabels omits the labels of the selector and the spec,
// because an orphaned child loses every label that OwnLabels returns.
func TestOwnLabelsOmitsLabelsOfSelectorAndSpec(t *testing.T) {
	app := withPartials(t, everyShortField(), "metadata: {labels: {app.kubernetes.io/name: web}}", "metadata: {labels: {app.kubernetes.io/instance: web}}")
	for kind, want := range map[*desired.Kind]map[string]string{
		desired.DeploymentKind: {v1alpha1.LabelInstance: "web", v1alpha1.LabelManagedBy: v1alpha1.LabelOwnerValue},
		desired.ServiceKind:    {v1alpha1.LabelManagedBy: v1alpha1.LabelOwnerValue},
	} {
		if diff := cmp.Diff(want, desired.OwnLabels(app, kind)); diff != "" {
			t.Errorf("%s (-want +got):\n%s", kind.Kind, diff)
		}
	}
}
