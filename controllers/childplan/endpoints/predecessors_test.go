package endpoints

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"
)

func TestNewPortInheritsOnlyTheTargetOfThePortThatItReplaces(t *testing.T) {
	const (
		app     = "{name: app, port: 8080, targetPort: app}"
		metrics = "{name: metrics, port: 9100, targetPort: 9101}"
		http    = "{name: http, port: 9090, targetPort: http}"
	)
	r := rollout{
		oldPods: &Pods{ports: []corev1.ContainerPort{{Name: "app", ContainerPort: 8080}}},
		newPods: &Pods{ports: []corev1.ContainerPort{{Name: "http", ContainerPort: 9090}}},
	}
	service := func(ports string) *corev1.Service {
		s := &corev1.Service{}
		if err := yaml.UnmarshalStrict([]byte("["+ports+"]"), &s.Spec.Ports); err != nil {
			t.Fatal(err)
		}
		return s
	}
	// want is the target for port 9090, or 0 if that port replaces none.
	for name, c := range map[string]struct{ live, next, want string }{
		"the main port changes its number and name": {app, http, "8080"},
		"the main port is not listed first":         {metrics + "," + app, metrics + "," + http, "8080"},
		"another port is removed at the same time":  {app + "," + metrics, http, "8080"},
		"the main port keeps its named target":      {app, "{name: app, port: 9090, targetPort: app}", "app"},
		"a second port keeps its name":              {app + "," + metrics, app + ",{name: metrics, port: 9090, targetPort: 9091}", "9101"},
		"a second port is swapped for another":      {app + "," + metrics, app + ",{name: admin, port: 9090, targetPort: 9091}", "0"},
		"a port is only added":                      {app, app + "," + http, "0"},
		"the protocol changes":                      {"{name: http, port: 53, protocol: UDP}", http, "0"},
	} {
		if got := r.predecessors(service(c.live), service(c.next))[servicePort{9090, corev1.ProtocolTCP}]; got.String() != c.want {
			t.Errorf("%s: got %s, want %s", name, got.String(), c.want)
		}
	}
}
