// Package gitops tests that GitOps tools assess Applications correctly: Argo CD with the health script in deploy/samples, and
// Flux with its own library. The Applications run on a real control plane with the operator.
package gitops

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/argoproj/gitops-engine/pkg/diff"
	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/fluxcd/pkg/ssa"
	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	lua "github.com/yuin/gopher-lua"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/harness"
)

const (
	healthSample = "deploy/samples/gitops/argocd-cm.yaml"
	healthScript = "resource.customizations.health.application.mycompany.io_Application"
)

// states lists states of an Application, with the health that each tool must report.
var states = []struct {
	name, spec string
	// synced is the reason of the Synced condition once the Application is in this state.
	synced string
	argo   string
	flux   status.Status
}{
	{name: "ready", spec: "{image: a, replicas: 1, deletionPolicy: Orphan}", synced: "Synced", argo: "Healthy", flux: status.CurrentStatus},
	{name: "pending", spec: "{image: a, port: 80, expose: LoadBalancer}", synced: "Synced", argo: "Progressing", flux: status.CurrentStatus},
	{name: "unreachable", spec: "{image: a, port: 80, expose: ClusterIP, service: {spec: {selector: {app: other}}}}", synced: "Synced", argo: "Degraded", flux: status.CurrentStatus},
	{name: "conflicting", spec: "{image: a, replicas: 3}", synced: "FieldConflict", argo: "Degraded", flux: status.FailedStatus},
	{name: "invalid", spec: "{image: a, deployment: {spec: {replica: 1}}}", synced: "Invalid", argo: "Degraded", flux: status.FailedStatus},
	{name: "paused", spec: "{image: a, replicas: 1, paused: true}", synced: "Paused", argo: "Suspended", flux: status.InProgressStatus},
}

func TestGitOps(t *testing.T) {
	g := NewWithT(t)
	g.SetDefaultEventuallyTimeout(harness.Timeout)
	ctx := t.Context()
	env, err := harness.Start(ctx, harness.Options{Controllers: true, Shipped: true, Output: t.Output()})
	g.Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() {
		env.KillOperator()
		if err := env.Stop(); err != nil {
			t.Error(err)
		}
	})
	namespace, err := env.CreateNamespace(ctx)
	g.Expect(err).NotTo(HaveOccurred())
	flux := ssa.NewResourceManager(env.Client, polling.NewStatusPoller(env.Client, env.Client.RESTMapper(), polling.Options{}),
		ssa.Owner{Field: "kustomize-controller", Group: "kustomize.toolkit.fluxcd.io"})

	manifests := map[string]*unstructured.Unstructured{}
	for _, s := range states {
		manifests[s.name] = manifest(t, namespace, s.name, s.spec)
		_, err := flux.Apply(ctx, manifests[s.name].DeepCopy(), ssa.DefaultApplyOptions())
		g.Expect(err).NotTo(HaveOccurred())
		unseen := live(ctx, g, env.Client, manifests[s.name])
		g.Expect(health(t, unseen)).To(Equal("Progressing"), "the operator has not reconciled the Application yet")
		g.Expect(fluxStatus(g, unseen)).To(Equal(status.InProgressStatus))
	}
	g.Expect(env.StartOperator(ctx)).To(Succeed())
	g.Eventually(func() error {
		_, err := env.Kubectl(ctx, "scale", "deployment/conflicting", "--replicas=2", "--namespace="+namespace)
		return err
	}).Should(Succeed())

	for _, s := range states {
		t.Run("Argo CD and Flux report the health and no diff in state "+s.name, func(t *testing.T) {
			g := NewWithT(t)
			g.SetDefaultEventuallyTimeout(harness.Timeout)
			g.Eventually(func() string { return reason(live(ctx, g, env.Client, manifests[s.name]), "Synced") }).Should(Equal(s.synced))
			g.Eventually(func() string { return health(t, live(ctx, g, env.Client, manifests[s.name])) }).Should(Equal(s.argo))
			g.Eventually(func() status.Status { return fluxStatus(g, live(ctx, g, env.Client, manifests[s.name])) }).Should(Equal(s.flux))
			switch s.flux {
			case status.CurrentStatus:
				g.Expect(waitFor(flux, manifests[s.name])).To(Succeed())
			case status.FailedStatus:
				g.Expect(waitFor(flux, manifests[s.name])).To(MatchError(ContainSubstring("Failed")))
			default: // Flux would wait until its timeout
			}
			// The status, the finalizer and defaults cause no diff, so users need no ignore rules.
			entry, _, _, err := flux.Diff(ctx, manifests[s.name].DeepCopy(), ssa.DefaultDiffOptions())
			g.Expect(err).NotTo(HaveOccurred())
			g.Expect(entry.Action).To(Equal(ssa.UnchangedAction))
			g.Eventually(func(g Gomega) { // the operator may write the status between the read and the dry run
				now := live(ctx, g, env.Client, manifests[s.name])
				for _, serverSide := range []bool{false, true} {
					difference, err := diff.Diff(manifests[s.name].DeepCopy(), now, diff.WithLogr(logr.Discard()),
						diff.WithServerSideDiff(serverSide), diff.WithIgnoreMutationWebhook(false),
						diff.WithManager("argocd-controller"), diff.WithServerSideDryRunner(dryRunner{env}))
					g.Expect(err).NotTo(HaveOccurred())
					g.Expect(difference.Modified).To(BeFalse(), "%s instead of %s", difference.PredictedLive, difference.NormalizedLive)
				}
			}).Should(Succeed())
		})
	}
	t.Run("Flux detects and reverts a manual edit of the spec", func(t *testing.T) {
		g := NewWithT(t)
		g.SetDefaultEventuallyTimeout(harness.Timeout)
		wanted := manifests["ready"]
		image := func() (string, error) {
			return env.Kubectl(ctx, "get", "deployment/ready", "--namespace="+namespace, "--output=jsonpath={.spec.template.spec.containers[0].image}")
		}
		g.Expect(env.MergeYAML(ctx, "kubectl-edit", wanted.DeepCopy(), "{spec: {image: b}}")).To(Succeed())
		g.Eventually(image).Should(Equal("b"))
		entry, _, _, err := flux.Diff(ctx, wanted.DeepCopy(), ssa.DefaultDiffOptions())
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(entry.Action).To(Equal(ssa.ConfiguredAction))
		g.Expect(flux.Apply(ctx, wanted.DeepCopy(), ssa.DefaultApplyOptions())).Error().NotTo(HaveOccurred())
		g.Eventually(image).Should(Equal("a"))
	})
	t.Run("Flux's status follows an Application through creation, edit and deletion", func(t *testing.T) {
		g := NewWithT(t)
		ctx, cancel := context.WithTimeout(ctx, harness.Timeout)
		defer cancel()
		app := manifest(t, namespace, "life", "{image: a, replicas: 1, deletionPolicy: Orphan}")
		watcher, err := client.NewWithWatch(env.Config(), client.Options{})
		g.Expect(err).NotTo(HaveOccurred())
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(app.GroupVersionKind())
		life, err := watcher.Watch(ctx, list, client.InNamespace(namespace), client.MatchingFields{"metadata.name": app.GetName()})
		g.Expect(err).NotTo(HaveOccurred())
		defer life.Stop()
		g.Expect(env.Client.Create(ctx, app.DeepCopy())).To(Succeed())

		var seen []status.Status
		for event := range life.ResultChan() {
			if event.Type == watch.Deleted {
				break
			}
			now := fluxStatus(g, event.Object.(*unstructured.Unstructured))
			if len(seen) > 0 && seen[len(seen)-1] == now {
				continue
			}
			switch seen = append(seen, now); len(seen) {
			case 2:
				g.Expect(env.MergeYAML(ctx, "user", app.DeepCopy(), "{spec: {image: b}}")).To(Succeed())
			case 4:
				g.Expect(env.Client.Delete(ctx, app.DeepCopy())).To(Succeed())
			}
		}
		g.Expect(seen).To(HaveExactElements(
			status.InProgressStatus, status.CurrentStatus, status.InProgressStatus, status.CurrentStatus, status.TerminatingStatus))
	})
	t.Run("Flux does not prune the CRD", func(t *testing.T) {
		g := NewWithT(t)
		_, err := env.Kubectl(ctx, "apply", "--server-side", "-k", filepath.Join("..", "..", "..", "deploy", "crd"))
		g.Expect(err).NotTo(HaveOccurred())
		definition := &unstructured.Unstructured{}
		definition.SetAPIVersion("apiextensions.k8s.io/v1")
		definition.SetKind("CustomResourceDefinition")
		definition.SetName("applications.application.mycompany.io")
		// Delete the CRD as kustomize-controller prunes an object that was removed from Git.
		entry, err := flux.Delete(ctx, definition, ssa.DeleteOptions{Exclusions: map[string]string{"kustomize.toolkit.fluxcd.io/prune": "disabled"}})
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(entry.Action).To(Equal(ssa.SkippedAction), "deleting the CRD would delete all Applications")
	})
}

// dryRunner performs the server-side dry run of Argo CD's diff.
type dryRunner struct{ *harness.Environment }

func (r dryRunner) Run(ctx context.Context, object *unstructured.Unstructured, manager string) (string, error) {
	object = object.DeepCopy()
	err := r.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(object), client.FieldOwner(manager), client.ForceOwnership, client.DryRunAll)
	if err != nil {
		return "", err
	}
	encoded, err := object.MarshalJSON()
	return string(encoded), err
}

func manifest(t *testing.T, namespace, name, spec string) *unstructured.Unstructured {
	t.Helper()
	object := &unstructured.Unstructured{}
	text := fmt.Sprintf("{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s, namespace: %s}, spec: %s}",
		name, namespace, spec)
	if err := yaml.Unmarshal([]byte(text), &object.Object); err != nil {
		t.Fatal(err)
	}
	return object
}

func live(ctx context.Context, g Gomega, c client.Client, object *unstructured.Unstructured) *unstructured.Unstructured {
	found := object.DeepCopy()
	g.Expect(c.Get(ctx, client.ObjectKeyFromObject(object), found)).To(Succeed())
	return found
}

func reason(object *unstructured.Unstructured, conditionType string) string {
	conditions, _, _ := unstructured.NestedSlice(object.Object, "status", "conditions")
	for _, c := range conditions {
		if condition, ok := c.(map[string]any); ok && condition["type"] == conditionType {
			return fmt.Sprint(condition["reason"])
		}
	}
	return ""
}

// waitFor waits as Flux does for a Kustomization with spec.wait.
func waitFor(flux *ssa.ResourceManager, object *unstructured.Unstructured) error {
	options := ssa.DefaultWaitOptions()
	options.Interval, options.Timeout, options.FailFast = 100*time.Millisecond, harness.Timeout, true
	return flux.Wait([]*unstructured.Unstructured{object}, options)
}

// fluxStatus returns the kstatus result that Flux computes on each poll.
func fluxStatus(g Gomega, object *unstructured.Unstructured) status.Status {
	result, err := status.Compute(object)
	g.Expect(err).NotTo(HaveOccurred())
	return result.Status
}

// health runs the sample's Lua script on an object.
func health(t *testing.T, object *unstructured.Unstructured) string {
	t.Helper()
	sample, err := os.ReadFile("../../../" + healthSample)
	if err != nil {
		t.Fatal(err)
	}
	config := struct{ Data map[string]string }{}
	if err := yaml.Unmarshal(sample, &config); err != nil || config.Data[healthScript] == "" {
		t.Fatalf("the sample has no script, %v", err)
	}
	return runHealthScript(t, config.Data[healthScript], object)
}

// runHealthScript runs a Lua script as Argo CD does, with the object in the global obj, and returns the result's status.
func runHealthScript(t *testing.T, script string, object *unstructured.Unstructured) string {
	t.Helper()
	state := lua.NewState()
	defer state.Close()
	state.SetGlobal("obj", value(state, object.Object))
	if err := state.DoString(script); err != nil {
		t.Fatal(err)
	}
	answer, ok := state.Get(-1).(*lua.LTable)
	if !ok || answer.RawGetString("message").String() == "" {
		t.Fatalf("the script returned %v", state.Get(-1))
	}
	return answer.RawGetString("status").String()
}

func value(state *lua.LState, of any) lua.LValue {
	switch of := of.(type) {
	case map[string]any:
		table := state.NewTable()
		for key, item := range of {
			table.RawSetString(key, value(state, item))
		}
		return table
	case []any:
		table := state.NewTable()
		for _, item := range of {
			table.Append(value(state, item))
		}
		return table
	case string:
		return lua.LString(of)
	case bool:
		return lua.LBool(of)
	case int64:
		return lua.LNumber(of)
	case float64:
		return lua.LNumber(of)
	default:
		return lua.LNil
	}
}
