package children_test

import (
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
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
		if got := strings.Join(service.StaleTargets(releases), "; "); (got == "") != (c.want == "") || !strings.Contains(got, c.want) {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}
