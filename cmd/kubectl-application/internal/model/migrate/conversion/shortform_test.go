package conversion

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/crd"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/test/support/golden"
	"mycompany.io/application-operator/test/support/manifests"
)

// inBothForms converts a manifest, and checks that the printed Applications have the same children, apart from
// the defaults that the short form omits.
func inBothForms(t *testing.T, schema *crd.Schema, text string) (short, long *v1alpha1.Application) {
	t.Helper()
	convert := func(form spec.Form) (*v1alpha1.Application, []map[string]any) {
		deployment, service := parse(t, text)
		result, err := FromChildren(form, schema, types, deployment, service)
		if err != nil {
			t.Fatal(err)
		}
		app := printed(t, result)
		configs, err := children.Configurations(app)
		if err != nil {
			t.Fatal(err)
		}
		c := &converter{deployment: configs[0]}
		if len(configs) > 1 {
			c.service = configs[1]
		}
		c.normalizeDefaults()
		withoutProtocol(append(c.servicePorts(), c.portsOf(app.ContainerName())...))
		var objects []map[string]any
		for _, config := range configs {
			objects = append(objects, config.Object)
		}
		return app, objects
	}
	short, got := convert(spec.ShortForm)
	long, want := convert(spec.LongForm)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the children differ (-long +short):\n%s", diff)
	}
	return short, long
}

// inLongForm returns the short fields whose value is in a partial object. It omits resources, whose claims always are.
func inLongForm(app *v1alpha1.Application) (names []string) {
	for _, field := range desired.ShortFields(app) {
		if field.Copied && field.Name != "resources" && partialsOf(app).valueOf(field) != nil {
			names = append(names, field.Name)
		}
	}
	return names
}

func TestSampleManifestsUseEveryShortField(t *testing.T) {
	for name, text := range manifests.All() {
		t.Run(name, func(t *testing.T) {
			short, _ := inBothForms(t, manifest.Schema(), text)
			if left := inLongForm(short); len(left) > 0 {
				t.Errorf("the partial objects still have %v", left)
			}
			document, err := (&Result{App: short}).YAML()
			if err != nil {
				t.Fatal(err)
			}
			golden.Check(t, name+".short.yaml", string(document))
		})
	}
}

func TestSpecLabelsGetsOnlyTheLabelsThatAllChildrenShare(t *testing.T) {
	deployment, service := parse(t, withPorts("{name: app, containerPort: 80}", "", "ports: [{name: app, port: 80, targetPort: app}]"))
	deployment.SetLabels(map[string]string{"team": "a", "tier": "web", "empty": ""})
	service.SetLabels(map[string]string{"team": "a", "tier": "edge"})
	for name, tc := range map[string]struct {
		service *unstructured.Unstructured
		others  []*unstructured.Unstructured
		want    string
	}{
		"a Deployment alone": {want: "labels: {team: a, tier: web, empty: ''}"},
		"with a Service":     {service: service, want: "labels: {team: a}, serviceLabels: {tier: edge}, deployment: {metadata: {labels: {tier: web, empty: ''}}}"},
		"with a child that has no labels": {
			service: service, others: []*unstructured.Unstructured{{}},
			want: "serviceLabels: {team: a, tier: edge}, deployment: {metadata: {labels: {team: a, tier: web, empty: ''}}}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			result, err := FromChildren(spec.ShortForm, manifest.Schema(), types, deployment, tc.service, tc.others...)
			if err != nil {
				t.Fatal(err)
			}
			expectSpec(t, result.App, "port: 80, "+tc.want)
		})
	}
}

func TestRestatedDefaultsNeedNoPartialObject(t *testing.T) {
	for fields, want := range map[string]string{
		"restartPolicy: Always, dnsPolicy: ClusterFirst, schedulerName: default-scheduler": "",
		"restartPolicy: Always, dnsPolicy: Default":                                        "deployment: {spec: {template: {spec: {dnsPolicy: Default}}}}",
	} {
		deployment, service := parse(t, strings.NewReplacer("containers:", fields+", containers:", "image: a", "image: a, terminationMessagePolicy: File").Replace(
			withPorts("{name: app, containerPort: 80}", "", "sessionAffinity: None, ports: [{name: app, port: 80, targetPort: app}]")))
		result, err := FromChildren(spec.ShortForm, nil, types, deployment, service)
		if err != nil {
			t.Fatal(err)
		}
		expectSpec(t, result.App, "port: 80, "+want)
	}
}

func TestFieldThatTheCRDWouldNotStoreStaysInTheLongForm(t *testing.T) {
	const text = `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {a: b}}, template: {
  metadata: {labels: {a: b}}, spec: {automountServiceAccountToken: false, terminationGracePeriodSeconds: 0, nodeSelector: {disk: ""},
  securityContext: {runAsUser: 0, fsGroup: 1}, volumes: [{name: a, emptyDir: {}}],
  initContainers: [{name: init, image: a, env: [{name: EMPTY, value: ""}], ports: [{containerPort: 1}]}],
  containers: [{name: app, image: a, volumeMounts: [{name: a, mountPath: /a, readOnly: false}]}]}}}}`
	if short, _ := inBothForms(t, manifest.Schema(), text); short.Spec.Deployment != nil {
		t.Errorf("spec.deployment has %s", short.Spec.Deployment.Raw)
	}
	for _, path := range []string{"volumes", "podSecurityContext.fsGroup"} {
		short, _ := inBothForms(t, schemaWithout(t, path), text)
		if want, _, _ := strings.Cut(path, "."); strings.Join(inLongForm(short), " ") != want {
			t.Errorf("without %s, spec.deployment has %v", path, inLongForm(short))
		}
	}
}
