package takeover_test

import (
	"fmt"
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/internal/takeover"
	"mycompany.io/application-operator/test/support/fixture"
)

const (
	pod       = ".spec.template.spec"
	container = pod + `.containers[name="app"]`
	port      = `.spec.ports[port=80,protocol="TCP"]`
)

func TestDefaultsAreRecognizedOnlyWhereTheServerSetsThem(t *testing.T) {
	for name, c := range map[string]struct {
		// value is in YAML.
		path, value, image string
		want               bool
	}{
		"the default threshold":           {path: container + ".livenessProbe.failureThreshold", value: "3", want: true},
		"another threshold":               {path: container + ".livenessProbe.failureThreshold", value: "4"},
		"a field without a default":       {path: container + ".workingDir", value: "/"},
		"a field at the top":              {path: ".path", value: "/"},
		"the path of a probe":             {path: container + ".livenessProbe.httpGet.path", value: "/", want: true},
		"the path of a volume":            {path: pod + `.volumes[name="root"].hostPath.path`, value: "/"},
		"the restart policy of the pod":   {path: pod + ".restartPolicy", value: "Always", want: true},
		"the restart policy of a sidecar": {path: pod + `.initContainers[name="proxy"].restartPolicy`, value: "Always"},
		"a label named like a field":      {path: ".metadata.labels.scheme", value: "HTTP"},
		"the alias of the account":        {path: pod + ".serviceAccount", value: "robot", want: true},
		"an empty map":                    {path: container + ".resources", value: "{}", want: true},
		"a map with an entry":             {path: pod + ".nodeSelector", value: "{disk: ssd}"},
		"a list item":                     {path: container, value: "{}"},
		"a list key":                      {path: port + ".protocol", value: "TCP"},
		"a target that equals the port":   {path: port + ".targetPort", value: "80", want: true},
		"another target":                  {path: port + ".targetPort", value: "4180"},
		"a node port":                     {path: port + ".nodePort", value: "30080"},

		"Never":                           {path: container + ".imagePullPolicy", value: "Never", image: "a:1"},
		"IfNotPresent for a version":      {path: container + ".imagePullPolicy", value: "IfNotPresent", image: "a:1", want: true},
		"Always for a version":            {path: container + ".imagePullPolicy", value: "Always", image: "a:1"},
		"Always for a digest":             {path: container + ".imagePullPolicy", value: "Always", image: "a@sha256:0"},
		"Always for latest":               {path: container + ".imagePullPolicy", value: "Always", image: "a:latest@sha256:0", want: true},
		"Always for a port without a tag": {path: container + ".imagePullPolicy", value: "Always", image: "example:5000/a", want: true},
		"IfNotPresent without a tag":      {path: container + ".imagePullPolicy", value: "IfNotPresent", image: "a"},
	} {
		t.Run(name, func(t *testing.T) {
			values := map[string]any{}
			must(t, yaml.Unmarshal(fmt.Appendf(nil, "{%q: %s, %q: %q}", c.path, c.value, container+".image", c.image), &values))
			got := takeover.HasDefault(fixture.Path(c.path), func(path fieldpath.Path) (any, bool) {
				value, exists := values[path.String()]
				return value, exists
			})
			if got != c.want {
				t.Errorf("got %t, want %t", got, c.want)
			}
		})
	}
}
