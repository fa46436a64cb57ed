package children_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestTargetPortIsStaleOnlyIfAReleaseRemovedItsContainerPort(t *testing.T) {
	const pin, second = "ports: [{port: 80, targetPort: 8080}]", "ports: [{name: b, port: 8080}]"
	const follow, correct = "remove its targetPort", "correct or remove its entry"
	old, udp := corev1.ContainerPort{ContainerPort: 8080}, corev1.ContainerPort{ContainerPort: 8080, Protocol: corev1.ProtocolUDP}
	for name, c := range map[string]struct {
		service, want    string
		earlier, current corev1.ContainerPort
		isIncomplete     bool
	}{
		"a pinned target":                          {service: pin, earlier: old, want: follow},
		"a port without a target":                  {service: second, earlier: old, want: correct},
		"a number that stays only with UDP":        {service: pin, earlier: old, current: udp, want: follow},
		"a number that stays":                      {service: pin, earlier: old, current: old},
		"a number that was never declared":         {service: pin},
		"a pinned target after unknown releases":   {service: pin, isIncomplete: true, want: follow},
		"a further port after unknown releases":    {service: second, isIncomplete: true},
		"a Service that selects other pods":        {service: pin + ", selector: {app: proxy}", earlier: old},
		"a declared target after unknown releases": {service: pin, current: old, isIncomplete: true},
	} {
		app := fixture.App()
		app.Spec = v1alpha1.ApplicationSpec{}
		if err := yaml.UnmarshalStrict([]byte("{image: a, port: 9090, servicePort: 80, expose: ClusterIP, service: {spec: {"+c.service+"}}}"), &app.Spec); err != nil {
			t.Fatal(err)
		}
		pods := func(port corev1.ContainerPort) *corev1.PodTemplateSpec {
			template := &corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Ports: []corev1.ContainerPort{{ContainerPort: 9090}, port}}}}}
			template.Labels = app.Selector().MatchLabels
			return template
		}
		service, err := children.New(app, appobject.Service, nil)
		if err != nil {
			t.Fatal(err)
		}
		releases := children.Releases{Current: pods(c.current), Earlier: []*corev1.PodTemplateSpec{pods(c.earlier)}, IsIncomplete: c.isIncomplete}
		if got := messages(releases.StaleReferences(service, children.Services{})); (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func messages(stale []children.StaleReference) (text string) {
	for _, reference := range stale {
		text += reference.Message + "; "
	}
	return text
}

func TestProbesHooksAndOtherServicesAreStaleIfTheyReferToARemovedPort(t *testing.T) {
	template := func(container string) *corev1.PodTemplateSpec {
		pods := &corev1.PodTemplateSpec{}
		if err := yaml.UnmarshalStrict([]byte("{metadata: {labels: {app: web}}, spec: {containers: [{name: app, "+container+"}]}}"), pods); err != nil {
			t.Fatal(err)
		}
		return pods
	}
	const moved, renamed = "ports: [{name: app, containerPort: 9090}], ", "ports: [{name: http, containerPort: 8080}], "
	const selecting = "selector: {app: web}, "
	for _, c := range []struct{ container, service, want string }{
		{container: moved + "livenessProbe: {httpGet: {port: 8080}}", want: "The livenessProbe of container app uses port 8080"},
		{container: moved + "readinessProbe: {tcpSocket: {port: 8080}}", want: "The readinessProbe"},
		{container: moved + "startupProbe: {grpc: {port: 8080}}", want: "The startupProbe"},
		{container: moved + "lifecycle: {preStop: {httpGet: {port: 8080}}}", want: "The preStop hook"},
		{container: moved + "livenessProbe: {httpGet: {port: app}}, readinessProbe: {httpGet: {port: 7000}}"},
		{container: renamed + "livenessProbe: {httpGet: {port: 8080}}"},
		{container: moved, service: selecting + "ports: [{port: 80, targetPort: 8080}]", want: "Port 80 of service/other targets TCP port 8080"},
		{container: moved, service: selecting + "ports: [{port: 8080}]", want: "targets TCP port 8080"},
		{container: renamed, service: selecting + "ports: [{port: 80, targetPort: app}]", want: "targets TCP port app"},
		{container: moved, service: selecting + "ports: [{port: 80, targetPort: app}]"},
		{container: moved, service: "selector: {app: db}, ports: [{port: 8080}]"},
		{container: moved, service: "ports: [{port: 8080}]"},
	} {
		other := corev1.Service{}
		if err := yaml.UnmarshalStrict([]byte("{metadata: {name: other}, spec: {"+c.service+"}}"), &other); err != nil {
			t.Fatal(err)
		}
		releases := children.Releases{Current: template(c.container), Earlier: []*corev1.PodTemplateSpec{template("ports: [{name: app, containerPort: 8080}]")}}
		got := messages(releases.StaleReferences(nil, children.Services{Items: []corev1.Service{other}}))
		if !releases.HasRemovedPort() || (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s %s: got %q, want %q", c.container, c.service, got, c.want)
		}
	}
}
