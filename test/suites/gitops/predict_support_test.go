package gitops

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os/exec"
	"strings"
	"testing"

	"github.com/fluxcd/pkg/ssa"
	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

// predictionCluster is an API server without controllers or the operator, with the plugin and the deployment tools.
type predictionCluster struct {
	client               client.Client
	helm, helmController *helmCluster
	flux                 *ssa.ResourceManager
	// shell is the start of each script. It defines kubectl, which runs the plugin directly to save a process.
	shell string
	env   []string
}

func startPredictionCluster(t *testing.T) *predictionCluster {
	t.Helper()
	g, ctx := NewWithT(t), t.Context()
	plugin, err := harness.BuildPlugin(ctx)
	g.Expect(err).NotTo(HaveOccurred())
	server, err := cluster.Start(ctx, cluster.Options{
		CRDs:          []string{"testdata/widgets.yaml"},
		AuditPolicy:   "---\n{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: None}]}",
		APIServerArgs: []string{"--service-cluster-ip-range=10.96.0.0/16"},
	})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() { g.Expect(server.Stop()).To(Succeed()) })
	kubectl, err := server.KubectlCommand(ctx)
	g.Expect(err).NotTo(HaveOccurred())
	c := &predictionCluster{
		env:   kubectl.Env,
		shell: fmt.Sprintf(`kubectl() { if [ "$1" = application ]; then shift; '%s' "$@"; else '%s' "$@"; fi; }; `, plugin, kubectl.Path),
	}
	c.helm, err = newHelmCluster(server.Config())
	g.Expect(err).NotTo(HaveOccurred())
	renamed := rest.CopyConfig(server.Config())
	renamed.Wrap(func(next http.RoundTripper) http.RoundTripper { return asHelmController{next} })
	c.helmController, err = newHelmCluster(renamed)
	g.Expect(err).NotTo(HaveOccurred())
	c.client, err = client.New(c.helm.config, client.Options{})
	g.Expect(err).NotTo(HaveOccurred())
	c.flux = ssa.NewResourceManager(c.client, nil, ssa.Owner{Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"})
	g.Eventually(func() string { return c.run(ctx, "kubectl get --raw=/openapi/v3", "").stdout }, harness.Timeout).Should(ContainSubstring("example.com/v1"))
	return c
}

// asHelmController renames the field manager of each request, because Helm's library has one name for the whole process.
type asHelmController struct{ next http.RoundTripper }

func (a asHelmController) RoundTrip(request *http.Request) (*http.Response, error) {
	if query := request.URL.Query(); query.Has("fieldManager") {
		query.Set("fieldManager", fluxHelm.manager)
		request = request.Clone(request.Context())
		request.URL.RawQuery = query.Encode()
	}
	return a.next.RoundTrip(request)
}

type shellResult struct {
	stdout, stderr string
	code           int
}

// run runs a command line as if a user had pasted it.
func (c *predictionCluster) run(ctx context.Context, line, input string) shellResult {
	var stdout, stderr bytes.Buffer
	command := exec.CommandContext(ctx, "sh", "-c", c.shell+line)
	command.Env, command.Stdin, command.Stdout, command.Stderr = c.env, strings.NewReader(input), &stdout, &stderr
	if err := command.Run(); err != nil {
		fmt.Fprintln(&stderr, err)
	}
	return shellResult{stdout: stdout.String(), stderr: stderr.String(), code: command.ProcessState.ExitCode()}
}

// deployer is a way to install and upgrade an object.
type deployer struct {
	name, manager string
	// bornClientSide is set if Helm installs client-side, and switches if the upgrade has --server-side=true.
	bornClientSide, switches bool
	// reverts is set if the upgrade has --server-side=false, unless a remedy switches it.
	reverts bool
}

var (
	helmServerSide = deployer{name: "Helm server-side", manager: "helm"}
	helmClientSide = deployer{name: "Helm client-side", manager: "helm", bornClientSide: true}
	helmSwitching  = deployer{name: "Helm switching to server-side", manager: "helm", bornClientSide: true, switches: true}
	helmReverting  = deployer{name: "Helm switching to client-side", manager: "helm", reverts: true}
	fluxHelm       = deployer{name: "Flux with a HelmRelease", manager: "helm-controller"}
	// Argo CD syncs with the code of kubectl apply.
	argoClientSide = deployer{name: "Argo CD client-side", manager: "argocd-controller", bornClientSide: true}
	argoSwitching  = deployer{name: "Argo CD switching to server-side", manager: "argocd-controller", bornClientSide: true, switches: true}
	fluxKustomize  = deployer{name: "Flux", manager: "kustomize-controller"}
)

func (d deployer) conflictsCommand() string {
	command := "kubectl application conflicts -f - --field-manager=" + d.manager
	if d.switches {
		command += " --server-side"
	} else if d.reverts {
		command += " --server-side=false"
	}
	return command
}

func (d deployer) upgradesClientSide() bool { return (d.bornClientSide || d.reverts) && !d.switches }

// deployed is one object in the namespace default, which is a Helm release of its own if Helm applies it.
type deployed struct {
	deployer
	cluster  *predictionCluster
	release  *helmRelease
	manifest *unstructured.Unstructured
}

func (c *predictionCluster) install(ctx context.Context, by deployer, manifest *unstructured.Unstructured) (d *deployed, err error) {
	d = &deployed{deployer: by, cluster: c, manifest: manifest}
	if by == fluxKustomize {
		return d, d.upgrade(ctx)
	}
	if by.manager == argoClientSide.manager {
		return d, d.sync(ctx, false)
	}
	helm := c.helm
	if by == fluxHelm {
		helm = c.helmController
	}
	if d.release, err = helm.release(metav1.NamespaceDefault, manifest.GetName()); err != nil {
		return nil, err
	}
	return d, d.release.install(ctx, !by.bornClientSide, d.text())
}

func (d *deployed) text() string {
	encoded, _ := json.Marshal(d.manifest.Object)
	return "---\n" + string(encoded) + "\n"
}

func (d *deployed) upgrade(ctx context.Context) error {
	switch {
	case d.manager == argoClientSide.manager:
		return d.sync(ctx, d.switches)
	case d.manager == fluxHelm.manager:
		upgrade := action.NewUpgrade(d.release.config)
		upgrade.ForceConflicts = true
		return d.release.runUpgrade(ctx, upgrade, []string{d.text()})
	case d.switches || d.reverts:
		return d.release.upgradeAs(ctx, d.switches, d.text())
	case d.release != nil:
		return d.release.upgrade(ctx, d.text())
	}
	options := ssa.DefaultApplyOptions()
	options.Cleanup.FieldManagers = []ssa.FieldManager{ // the managers that kustomize-controller absorbs
		{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationApply},
		{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationUpdate},
		{Name: "before-first-apply", OperationType: metav1.ManagedFieldsOperationUpdate},
		{Name: d.manager, OperationType: metav1.ManagedFieldsOperationUpdate},
	}
	_, err := d.cluster.flux.Apply(ctx, d.manifest.DeepCopy(), options)
	return err
}

func (d *deployed) sync(ctx context.Context, serverSide bool) error {
	command := fmt.Sprintf("kubectl apply --validate=false -f - --field-manager=%s --server-side=%t --force-conflicts=%[2]t", d.manager, serverSide)
	if r := d.cluster.run(ctx, command, d.text()); r.code != 0 {
		return errors.New(r.stderr)
	}
	return nil
}

// correctDrift does what helm-controller does: it writes the result of a forced dry-run apply with an Update operation.
func (d *deployed) correctDrift(ctx context.Context) error {
	live, err := d.read(ctx)
	if err != nil {
		return err
	}
	desired := d.manifest.DeepCopy()
	desired.SetAnnotations(live.GetAnnotations())
	desired.SetLabels(labels.Merge(desired.GetLabels(), labels.Set{"app.kubernetes.io/managed-by": "Helm"}))
	owner := client.FieldOwner(d.manager)
	if err := d.cluster.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(desired), owner, client.ForceOwnership, client.DryRunAll); err != nil {
		return err
	}
	desired.SetManagedFields(live.GetManagedFields())
	return d.cluster.client.Update(ctx, desired, owner)
}

func (d *deployed) read(ctx context.Context) (*unstructured.Unstructured, error) {
	object := d.manifest.DeepCopy()
	return object, d.cluster.client.Get(ctx, client.ObjectKeyFromObject(object), object)
}

// edit changes the object as another manager: by a forced apply if its name is "applier", and otherwise by a patch.
func (d *deployed) edit(ctx context.Context, manager string, content *unstructured.Unstructured) error {
	if manager == "applier" {
		return d.cluster.client.Apply(ctx, client.ApplyConfigurationFromUnstructured(content.DeepCopy()), client.FieldOwner(manager), client.ForceOwnership)
	}
	patchType := types.StrategicMergePatchType
	if content.GetKind() == "Widget" {
		patchType = types.MergePatchType
	}
	body, err := content.MarshalJSON()
	return errors.Join(err, d.cluster.client.Patch(ctx, content.DeepCopy(), client.RawPatch(patchType, body), client.FieldOwner(manager)))
}

// parseNamed parses a manifest, and gives it a name in the namespace default.
func parseNamed(name, text string) *unstructured.Unstructured {
	object := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(strings.ReplaceAll(text, "\t", " ")), object); err != nil {
		panic(fmt.Sprint(err, " in ", text))
	}
	object.SetName(name)
	object.SetNamespace(metav1.NamespaceDefault)
	return object
}
