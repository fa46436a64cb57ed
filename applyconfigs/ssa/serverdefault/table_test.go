package serverdefault_test

import (
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/ssa/serverdefault"
	"mycompany.io/application-operator/test/support/fixture"
)

const (
	pod       = ".spec.template.spec"
	container = pod + `.containers[name="app"]`
	port      = `.spec.ports[port=80,protocol="TCP"]`
)

func TestDefaultsAreRecognizedOnlyWhereTheServerSetsThem(t *testing.T) {
	digest := "@sha256:" + strings.Repeat("0", 64)
	deployment, custom := serverdefault.Deployment, schema.GroupKind{Group: "example.com", Kind: "Deployment"}
	for name, c := range map[string]struct {
		// value is in YAML.
		path, value, image string
		kind               schema.GroupKind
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

		"the deadline of a Deployment":         {kind: deployment, path: ".spec.progressDeadlineSeconds", value: "600", want: true},
		"another deadline":                     {kind: deployment, path: ".spec.progressDeadlineSeconds", value: "60"},
		"the deadline of a custom resource":    {kind: custom, path: ".spec.progressDeadlineSeconds", value: "600"},
		"the type of a custom resource":        {kind: custom, path: ".spec.type", value: "ClusterIP"},
		"the pull policy of a custom resource": {kind: custom, path: ".spec.image.pullPolicy", value: "IfNotPresent"},
		"the protocol as the key of a port":    {kind: schema.GroupKind{Kind: "Service"}, path: port + ".protocol", value: "TCP"},

		"Never":                           {path: container + ".imagePullPolicy", value: "Never", image: "a:1"},
		"IfNotPresent for a version":      {path: container + ".imagePullPolicy", value: "IfNotPresent", image: "a:1", want: true},
		"Always for a version":            {path: container + ".imagePullPolicy", value: "Always", image: "a:1"},
		"Always for a digest":             {path: container + ".imagePullPolicy", value: "Always", image: "a" + digest},
		"Always for latest":               {path: container + ".imagePullPolicy", value: "Always", image: "a:latest" + digest, want: true},
		"Always for a port without a tag": {path: container + ".imagePullPolicy", value: "Always", image: "example:5000/a", want: true},
		"IfNotPresent without a tag":      {path: container + ".imagePullPolicy", value: "IfNotPresent", image: "a"},
	} {
		t.Run(name, func(t *testing.T) {
			values := map[string]any{}
			if err := yaml.Unmarshal(fmt.Appendf(nil, "{%q: %s, %q: %q}", c.path, c.value, container+".image", c.image), &values); err != nil {
				t.Fatal(err)
			}
			object := serverdefault.Object{Kind: c.kind, ValueAt: func(path fieldpath.Path) any { return values[path.String()] }}
			if got := object.HasDefault(fixture.Path(c.path)); got != c.want {
				t.Errorf("got %t, want %t", got, c.want)
			}
		})
	}
}
