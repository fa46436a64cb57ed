package write

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"strings"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children/childtest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/specedit"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/test/support/fieldserver"
)

// applicationOnServer returns the state of an Application that kubectl has applied, with a conflict over its
// Deployment's image. It also returns a client, and the in-memory server behind it. The client calls store to handle
// each patch of the spec.
func applicationOnServer(
	t *testing.T, store func(server *fieldserver.Server, options *client.PatchOptions) error,
) (*snapshot.State, *kube.Client, *fieldserver.Server) {
	t.Helper()
	server := fieldserver.New(appobject.TypesOf(appobject.Application), appobject.Application.GroupVersionKind())
	if err := server.Apply("kubectl", "{metadata: {name: web, namespace: shop, uid: u-1}, spec: {image: ours}}"); err != nil {
		t.Fatal(err)
	}
	respond := func(ctx context.Context, object client.Object) error {
		live, err := server.Live()
		if err == nil {
			live.DeepCopyInto(object.(*unstructured.Unstructured))
		}
		return errors.Join(ctx.Err(), err)
	}
	c := &kube.Client{Namespace: "shop", WithWatch: interceptor.NewClient(nil, interceptor.Funcs{
		Get: func(ctx context.Context, _ client.WithWatch, _ client.ObjectKey, object client.Object, _ ...client.GetOption) error {
			return respond(ctx, object)
		},
		Patch: func(ctx context.Context, _ client.WithWatch, object client.Object, patch client.Patch, options ...client.PatchOption) error {
			if err := ctx.Err(); err != nil {
				return err
			}
			if patch.Type() == types.MergePatchType {
				return errors.Join(store(server, (&client.PatchOptions{}).ApplyOptions(options)), respond(context.WithoutCancel(ctx), object))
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
			return errors.Join(err, server.Rewrite(entries), respond(ctx, object))
		},
		Create: func(ctx context.Context, _ client.WithWatch, _ client.Object, _ ...client.CreateOption) error {
			return ctx.Err()
		},
	})}
	child := childtest.New(t).Overwrite("helm", childtest.Theirs).Child("{image: ours}")
	live, err := server.Live()
	if err != nil {
		t.Fatal(err)
	}
	live.SetResourceVersion("1")
	return &snapshot.State{App: child.App, Application: live, Children: []*children.Child{child}}, c, server
}

// TestKeepCommandReportsAConflictIfTheServerDropsTheChange imitates a policy,
// which makes the API server accept a change without storing it.
func TestKeepCommandReportsAConflictIfTheServerDropsTheChange(t *testing.T) {
	s, c, _ := applicationOnServer(t, func(_ *fieldserver.Server, options *client.PatchOptions) error {
		if len(options.DryRun) == 0 {
			t.Error("the patch was not a dry run")
		}
		return nil
	})
	changes, err := reassign.KeepSelected(t.Context(), c, shell.Target{}, s, childtest.Select(childtest.Image), false)
	if err != nil {
		t.Fatal(err)
	}
	change := changes[0]
	if !change.IsEmpty() {
		t.Errorf("got a change with the steps %v, want an empty change", change.Kept.Steps)
	}
	if len(change.Kept.Unresolved) != 1 {
		t.Errorf("got the unresolved fields %v, want exactly one", change.Kept.Unresolved)
	}
	plan := &reassign.Plan{Changes: changes}
	if !plan.LeavesConflicts() {
		t.Error("LeavesConflicts() = false, want true")
	}
}

// TestInterruptedKeepCommandStillGivesFieldsBack guards against the plugin remaining an owner of the changed fields, which
// would make every later apply conflict.
func TestInterruptedKeepCommandStillGivesFieldsBack(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	s, c, server := applicationOnServer(t, func(server *fieldserver.Server, _ *client.PatchOptions) error {
		interrupt()
		return server.Update(kube.PluginManager, func(content map[string]any) { content["spec"].(map[string]any)["image"] = "theirs" })
	})
	change, err := reassign.Keep(s, childtest.Select(childtest.Image), specedit.Options{})
	if err != nil {
		t.Fatal(err)
	}
	var out bytes.Buffer
	w := New(cli.NewFactory(genericiooptions.IOStreams{Out: &out, ErrOut: &out}), c, cli.WriteOptions{})
	if err := w.send(ctx, patchOf(change), nil); err != nil || out.Len() > 0 {
		t.Errorf("%v, printed: %s", err, out.String())
	}
	if err := server.Apply("kubectl", "{metadata: {name: web, namespace: shop, uid: u-1}, spec: {image: newer}}"); err != nil {
		t.Errorf("a later apply failed: %v", err)
	}
}

// TestPartlyDiscardedPatchFinishesTheJobAndThenFails checks that the steps after the patch still run, because the rest
// of the spec has changed.
func TestPartlyDiscardedPatchFinishesTheJobAndThenFails(t *testing.T) {
	s, c, _ := applicationOnServer(t, func(server *fieldserver.Server, _ *client.PatchOptions) error {
		return server.Update(kube.PluginManager, func(content map[string]any) { content["spec"].(map[string]any)["image"] = "theirs" })
	})
	edited := s.Application.DeepCopy()
	edited.Object["spec"] = map[string]any{"image": "theirs", "replicas": int64(2)}
	w := New(cli.NewFactory(genericiooptions.NewTestIOStreamsDiscard()), c, cli.WriteOptions{Yes: true})
	var sendErr error
	err := w.Run(t.Context(), Flow{Jobs: []*Job{{Send: func(ctx context.Context) error {
		sendErr = w.send(ctx, &patch{live: s.Application, edited: edited}, nil)
		return sendErr
	}}}})
	if sendErr != nil {
		t.Errorf("the patch returned %q, want no error before the job has finished", sendErr)
	}
	const want = "only a part of the change: .spec.replicas of application/web"
	if err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("Run returned %v, want an error with %q", err, want)
	}
}
