package rollback

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/test/support/fieldserver"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func parse(t *testing.T, text string) (content map[string]any) {
	t.Helper()
	must(t, yaml.Unmarshal([]byte(text), &content))
	return content
}

func inPartial(fields string) string {
	return "deployment: {spec: {template: {spec: {containers: [{name: app, " + fields + "}]}}}}"
}

// stateOf returns the state of an Application with the given spec. The operator has applied the spec applied to its
// Deployment, and the manager "other" has applied the container fields foreign.
func stateOf(t *testing.T, spec, applied, foreign string) (*state.State, *children.Child) {
	t.Helper()
	application := func(spec string) *unstructured.Unstructured {
		return &unstructured.Unstructured{Object: parse(t, "{apiVersion: "+v1alpha1.SchemeGroupVersion.String()+", kind: Application, metadata: {name: web, uid: u}, spec: {"+spec+"}}")}
	}
	app, err := kube.AsApplication(application(applied))
	must(t, err)
	intent, err := children.DesiredIntent(app, appobject.Deployment)
	must(t, err)
	encoded, err := intent.Object().MarshalJSON()
	must(t, err)
	server := fieldserver.New(appobject.TypesOf(appobject.Deployment), appobject.Deployment.GroupVersionKind())
	must(t, server.Apply(v1alpha1.FieldManager, string(encoded)))
	if foreign != "" {
		must(t, server.Apply("other", "{metadata: {name: web}, spec: {template: {spec: {containers: [{name: app, "+foreign+"}]}}}}"))
	}
	s, err := state.Of(application(spec), func(object appobject.ID) (*unstructured.Unstructured, error) {
		if object != appobject.Deployment {
			return nil, nil
		}
		return server.Live()
	})
	must(t, err)
	return s, s.Children[0]
}

func replicaSetOf(t *testing.T, s *state.State, number int, containers string) appsv1.ReplicaSet {
	t.Helper()
	rs := appsv1.ReplicaSet{}
	must(t, yaml.Unmarshal([]byte("{spec: {template: {spec: {containers: ["+containers+"]}}}}"), &rs))
	rs.Annotations = map[string]string{"deployment.kubernetes.io/revision": strconv.Itoa(number)}
	rs.Spec.Template.Labels = s.Deployment.Spec.Template.Labels
	return rs
}

func TestRollbackCopiesContainerFieldsOfEarlierRevisionIntoSpec(t *testing.T) {
	const defaults = "timeoutSeconds: 1, periodSeconds: 10, successThreshold: 1, failureThreshold: 3"
	for name, c := range map[string]struct {
		spec, foreign, container, sidecar, want string
		differences                             []string
	}{
		"changed, added and removed fields": {
			spec: "args: [new], env: [{name: NEW, value: x}]", container: "command: [old], envFrom: [{secretRef: {name: s}}]",
			want: "command: [old], envFrom: [{secretRef: {name: s}}]",
		},
		"equivalent values stay as written": {
			spec:      `resources: {limits: {cpu: 1000m}}, env: [{name: A, value: ""}], livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 10}`,
			container: `resources: {limits: {cpu: "1"}}, env: [{name: A}], livenessProbe: {tcpSocket: {port: 80}, ` + defaults + "}",
		},
		"server defaults are omitted": {
			spec: "livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 5}",
			container: "livenessProbe: {tcpSocket: {port: 80}, " + defaults + "}, startupProbe: {httpGet: {port: 80, path: /, scheme: HTTP}, " + defaults + "}, " +
				"env: [{name: A, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: metadata.name}}}]",
			want: "livenessProbe: {tcpSocket: {port: 80}}, startupProbe: {httpGet: {port: 80}}, env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]",
		},
		"another probe handler": {spec: "livenessProbe: {tcpSocket: {port: 80}}", container: "livenessProbe: {exec: {command: [ok]}}", want: "livenessProbe: {exec: {command: [ok]}}"},
		"order of variables":    {spec: "env: [{name: C}, {name: A}]", container: "env: [{name: A}, {name: B}, {name: C}]", want: "env: [{name: A}, {name: B}, {name: C}]"},
		"repeated variable":     {spec: "env: [{name: A}]", container: "env: [{name: A, value: x}, {name: A, value: z}]", want: "env: [{name: A, value: z}]"},
		"values in spec.deployment": {
			spec:      "env: [{name: A}], " + inPartial("args: [new], env: [{name: B, value: new}], livenessProbe: {tcpSocket: {port: 80}}"),
			container: "args: [old], env: [{name: A}, {name: B, value: old}, {name: C}], livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}",
			want:      "env: [{name: A}], " + inPartial("args: [old], env: [{name: B, value: old}, {name: C}], livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 2}"),
		},
		"resource claims": {spec: "args: [a]", container: "resources: {claims: [{name: gpu}]}", want: inPartial("resources: {claims: [{name: gpu}]}")},
		"fields of other managers": {
			spec: "args: [a]", foreign: "env: [{name: X, value: new}], resources: {limits: {memory: 2Gi}}",
			container: `env: [{name: X, value: old}], resources: {limits: {cpu: "1", memory: 1Gi}}`, want: `resources: {limits: {cpu: "1"}}`,
			differences: []string{`env[name="X"]`, "limits.memory"},
		},
		"removed field that another manager shares": {spec: "args: [a]", foreign: "args: [a]", container: "command: [c]", want: "command: [c]", differences: []string{".args"}},
		"fields that are not restored": {
			spec: "args: [a]", container: "args: [a], workingDir: /old", sidecar: ", {name: proxy, image: p}",
			differences: []string{`containers[name="proxy"]`, ".workingDir"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s, child := stateOf(t, "image: new, "+c.spec, "image: new, "+c.spec, c.foreign)
			rs := replicaSetOf(t, s, 1, "{name: app, image: old, "+c.container+"}"+c.sidecar)
			p, err := restore(s, child, &rs)
			must(t, err)
			must(t, p.findClaims())
			if diff := gocmp.Diff(parse(t, "{image: old, "+cmp.Or(c.want, c.spec)+"}"), p.edited.Object["spec"]); diff != "" {
				t.Errorf("spec differs (-want +got):\n%s", diff)
			}
			if !slices.EqualFunc(p.Differences, c.differences, func(d Difference, suffix string) bool { return strings.HasSuffix(d.Path.String(), suffix) }) {
				t.Errorf("differences are %v, want %v", p.Differences, c.differences)
			}
		})
	}
}

func TestRollbackChoosesRequestedOrPreviousRevision(t *testing.T) {
	for name, c := range map[string]struct {
		// The Deployment has the image v3, which is also revision 3.
		specImage    string
		available    []int32
		number, want int64
	}{
		"previous revision":                   {specImage: "v3", available: []int32{0, 0, 1}, want: 2},
		"earlier revision with pods":          {specImage: "v3", available: []int32{1, 0, 0}, want: 1},
		"newest of several with pods":         {specImage: "v3", available: []int32{5, 1, 1}, want: 2},
		"running revision if spec is blocked": {specImage: "v4", available: []int32{0, 0, 1}, want: 3},
		"explicit revision":                   {specImage: "v3", available: []int32{0, 1, 1}, number: 1, want: 1},
		"unknown revision":                    {specImage: "v3", available: []int32{0, 0, 1}, number: 9},
	} {
		t.Run(name, func(t *testing.T) {
			s, child := stateOf(t, "image: "+c.specImage, "image: v3", "")
			for i, available := range c.available {
				s.ReplicaSets = append(s.ReplicaSets, replicaSetOf(t, s, i+1, "{name: app, image: v"+strconv.Itoa(i+1)+"}"))
				s.ReplicaSets[i].Status.AvailableReplicas = available
			}
			var got int64
			if rs := choose(s.ReplicaSets, currentRevision(s, child), c.number); rs != nil {
				got = revision.Number(rs)
			}
			if got != c.want {
				t.Errorf("got revision %d, want %d", got, c.want)
			}
		})
	}
}

func TestLastAppliedConfigurationGainsNoFieldsOfOtherManagers(t *testing.T) {
	got := mirror(parse(t, "{image: new, args: [a]}"), parse(t, "{image: new, args: [a], resources: {limits: {cpu: 2}}}"),
		parse(t, "{image: old, command: [c], resources: {limits: {cpu: 1}}}"), false)
	if diff := gocmp.Diff(parse(t, "{image: old, command: [c]}"), got); diff != "" {
		t.Errorf("configuration differs (-want +got):\n%s", diff)
	}
}
