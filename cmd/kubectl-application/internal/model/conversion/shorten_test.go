package conversion

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/crd"
	"mycompany.io/application-operator/test/support/golden"
	"mycompany.io/application-operator/test/support/manifests"
)

// inBothForms converts a manifest, and checks that the printed Applications have the same children.
func inBothForms(t *testing.T, schema *crd.Schema, text string) (short, long *v1alpha1.Application) {
	t.Helper()
	convert := func(form Form) (*v1alpha1.Application, []map[string]any) {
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
		var objects []map[string]any
		for _, config := range configs {
			objects = append(objects, config.Object)
		}
		return app, objects
	}
	short, got := convert(ShortForm)
	long, want := convert(LongForm)
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the children differ (-long +short):\n%s", diff)
	}
	return short, long
}

// inLongForm returns the short fields whose value is in spec.deployment. It omits resources, whose claims always are.
func inLongForm(app *v1alpha1.Application) (names []string) {
	for _, field := range desired.ShortFields(app) {
		if field.Copied && field.Name != "resources" && ownership.ValueAt(partialDeployment(app), field.Path) != nil {
			names = append(names, field.Name)
		}
	}
	return names
}

func TestSampleManifestsUseEveryShortField(t *testing.T) {
	var fitShort, fitLong int
	template := fieldpath.MakePathOrDie("spec", "template")
	for name, text := range manifests.All() {
		t.Run(name, func(t *testing.T) {
			short, long := inBothForms(t, manifest.Schema(), text)
			if left := inLongForm(short); len(left) > 0 {
				t.Errorf("spec.deployment still has %v", left)
			}
			if ownership.ValueAt(partialDeployment(short), template) == nil {
				fitShort++
			}
			if ownership.ValueAt(partialDeployment(long), template) == nil {
				fitLong++
			}
			if name == "worker" || name == "release" {
				document, err := (&Result{App: short}).YAML()
				if err != nil {
					t.Fatal(err)
				}
				golden.Check(t, name+".short.yaml", string(document))
			}
		})
	}
	t.Logf("of %d Deployments, %d need no pod template in the short form, and %d in the long form", len(manifests.All()), fitShort, fitLong)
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
