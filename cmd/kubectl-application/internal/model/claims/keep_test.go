package claims

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/test/support/fieldserver"
)

// TestKeepOfStatus: no spec follows the status, so the conflict stays. That is no success.
func TestKeepOfStatus(t *testing.T) {
	app := newWorld(t).application("{image: ours}")
	app.Status.Conflicts = []v1alpha1.FieldConflict{{Kind: v1alpha1.Kind, Name: "web", Field: ".status.phase", Manager: "liar", Operation: "Update", Subresource: "status"}}
	app.ManagedFields = []metav1.ManagedFieldsEntry{{
		Manager: "liar", Operation: "Update", Subresource: "status", APIVersion: v1alpha1.SchemeGroupVersion.String(),
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:status":{"f:phase":{}}}`),
	}}
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(app)
	if err != nil {
		t.Fatal(err)
	}
	change, err := Keep(&state.State{App: app, Application: &unstructured.Unstructured{Object: content}}, &children.Selection{}, spec.How{})
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	(&transfer{options: &options{factory: cli.NewFactory(genericiooptions.IOStreams{Out: &out})}}).announce(change)
	const want = "\n  kubectl application take web --object=status --field=.status.phase --namespace=shop\n"
	if whetherSettled([]*Change{change}) == nil || !strings.HasSuffix(out.String(), want) {
		t.Errorf("printed as if it were settled: %s", out.String())
	}
}

// TestUnsetOfShared: what leaves the spec stays in the Deployment, or is refused.
func TestUnsetOfShared(t *testing.T) {
	const wanted = `{image: ours, replicas: 3, args: [ours], env: [{name: A, value: ours}], resources: {limits: {cpu: "1"}}}`
	for name, tc := range map[string]struct {
		field string
		owner string
		lost  string
	}{
		"the operator's alone":          {field: app + ".resources.limits.cpu", lost: app + ".resources.limits.cpu"},
		"shared":                        {field: app + ".args", owner: "spec: {template: {spec: {containers: [{name: app, args: [ours]}]}}}"},
		"an item, shared":               {field: app + `.env[name="A"]`, owner: "spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: ours}]}]}}}"},
		"an item of which a key is":     {field: app + `.env[name="A"]`, owner: "spec: {template: {spec: {containers: [{name: app, env: [{name: A}]}]}}}", lost: variable},
		"a count, which is handed over": {field: replicas},
		"shared with its former self":   {field: app + ".args", owner: v1alpha1.FieldManager, lost: app + ".args"},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.reconcile(wanted)
			switch tc.owner {
			case "":
			case v1alpha1.FieldManager:
				w.update(tc.owner, func(content map[string]any) {
					containers, _, _ := unstructured.NestedSlice(content, "spec", "template", "spec", "containers")
					containers[0].(map[string]any)["args"] = []any{"other"}
					_ = unstructured.SetNestedSlice(content, containers, "spec", "template", "spec", "containers")
				})
				w.update(tc.owner, func(content map[string]any) {
					containers, _, _ := unstructured.NestedSlice(content, "spec", "template", "spec", "containers")
					containers[0].(map[string]any)["args"] = []any{"ours"}
					_ = unstructured.SetNestedSlice(content, containers, "spec", "template", "spec", "containers")
				})
			default:
				w.force("helm", tc.owner)
			}
			child := w.child(wanted)
			content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(child.App)
			if err != nil {
				t.Fatal(err)
			}
			s := &state.State{App: child.App, Application: &unstructured.Unstructured{Object: content}, Children: []*children.Child{child}}
			change, err := Keep(s, of(tc.field), spec.How{Unset: true})
			switch {
			case tc.lost != "":
				if err == nil || !strings.HasPrefix(err.Error(), "only the operator owns "+tc.lost+" of deployment/web") {
					t.Errorf("not refused: %v", err)
				}
			case err != nil || len(change.Kept.Steps) != 1:
				t.Errorf("not removed from the spec: %+v, %v", change, err)
			}
		})
	}
}

// applicationOnServer returns the state of an Application that kubectl has applied, with a Deployment whose image is contested, and a
// client for it. Store does what the API server makes of a patch of the spec.
func applicationOnServer(t *testing.T, store func(server *fieldserver.Server, options *client.PatchOptions) error) (*state.State, *kube.Client, *fieldserver.Server) {
	t.Helper()
	server := fieldserver.New(appobject.TypesOf(appobject.Application), appobject.Application.GroupVersionKind())
	if err := server.Apply("kubectl", "{metadata: {name: web, namespace: shop, uid: u-1}, spec: {image: ours}}"); err != nil {
		t.Fatal(err)
	}
	answer := func(ctx context.Context, object client.Object) error {
		live, err := server.Live()
		if err == nil {
			live.DeepCopyInto(object.(*unstructured.Unstructured))
		}
		return errors.Join(ctx.Err(), err)
	}
	c := &kube.Client{Namespace: "shop", WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
		Get: func(ctx context.Context, _ client.WithWatch, _ client.ObjectKey, object client.Object, _ ...client.GetOption) error {
			return answer(ctx, object)
		},
		Patch: func(ctx context.Context, _ client.WithWatch, object client.Object, patch client.Patch, options ...client.PatchOption) error {
			if err := ctx.Err(); err != nil {
				return err
			}
			if patch.Type() == types.MergePatchType {
				return errors.Join(store(server, (&client.PatchOptions{}).ApplyOptions(options)), answer(context.WithoutCancel(ctx), object))
			}
			var operations []struct{ Value json.RawMessage }
			data, err := patch.Data(object)
			if err == nil {
				err = json.Unmarshal(data, &operations)
			}
			var entries []metav1.ManagedFieldsEntry
			if err == nil {
				err = json.Unmarshal(operations[1].Value, &entries)
			}
			return errors.Join(err, server.Rewrite(entries))
		},
		Create: func(ctx context.Context, _ client.WithWatch, _ client.Object, _ ...client.CreateOption) error {
			return ctx.Err()
		},
	})}
	child := newWorld(t).force("helm", theirs).child("{image: ours}")
	live, err := server.Live()
	if err != nil {
		t.Fatal(err)
	}
	live.SetResourceVersion("1")
	return &state.State{App: child.App, Application: live, Children: []*children.Child{child}}, c, server
}

// TestKeepOfDropped: the API server may accept a change and yet drop it, as a policy or an older CustomResourceDefinition does.
func TestKeepOfDropped(t *testing.T) {
	s, c, _ := applicationOnServer(t, func(_ *fieldserver.Server, options *client.PatchOptions) error {
		if len(options.DryRun) == 0 {
			t.Error("the patch was sent")
		}
		return nil
	})
	change, err := Keep(s, of(image), spec.How{Accepts: accepts(t.Context(), c, s.Application)})
	if err != nil {
		t.Fatal(err)
	}
	if len(change.Patch) > 0 || len(change.Kept.Left) != 1 || whetherSettled([]*Change{change}) == nil {
		t.Errorf("taken for settled: %s, left: %v", change.Patch, change.Kept.Left)
	}
}

// TestKeepInterrupted: what has begun is ended. The plugin would own the changed fields else, and each later apply would conflict.
func TestKeepInterrupted(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	s, c, server := applicationOnServer(t, func(server *fieldserver.Server, _ *client.PatchOptions) error {
		interrupt()
		return server.Update(fieldManager, func(content map[string]any) { content["spec"].(map[string]any)["image"] = "theirs" })
	})
	change, err := Keep(s, of(image), spec.How{})
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	run := &transfer{options: &options{factory: cli.NewFactory(genericiooptions.IOStreams{Out: &out, ErrOut: &out}), dryRun: dryRunNone}}
	if err := run.do(ctx, c, change); err != nil {
		t.Errorf("%v, printed: %s", err, out.String())
	}
	if err := server.Apply("kubectl", "{metadata: {name: web, namespace: shop, uid: u-1}, spec: {image: newer}}"); err != nil {
		t.Errorf("a later apply: %v", err)
	}
}
