package minimal

// These tests need the field replicas. Delete this file if your spec has no such field.

import (
	"context"
	"testing"

	autoscalingv1 "k8s.io/api/autoscaling/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestReleaseKeepsTheCountOfAnAutoscaler(t *testing.T) {
	f := newFixture(t, `{"image": "web:1"}`)
	f.reconcile()
	f.reconcile() // by now, the live workload has the default count
	f.scale("autoscaler", 5)

	f.editSpec(`{"image": "web:2"}`)
	f.reconcile()
	f.want(view{Image: "web:2", Synced: "True/Synced"})
	f.wantReplicas(5)
}

func TestZeroIsAppliedAndAnOmittedFieldIsRemoved(t *testing.T) {
	f := newFixture(t, `{"image": "web:1", "replicas": 0}`)
	f.reconcile()
	f.wantReplicas(0)

	f.editSpec(`{"replicas": null}`)
	f.reconcile()
	f.wantReplicas(1) // the API server's default
}

func TestReleaseWaitsUntilTheSpecLeavesTheCountToAnAutoscaler(t *testing.T) {
	f := newFixture(t, `{"image": "web:1", "replicas": 2}`)
	f.reconcile()
	f.scale("autoscaler", 5)

	f.editSpec(`{"image": "web:2"}`)
	f.reconcile()
	f.want(view{Image: "web:1", Synced: "False/FieldConflict", Conflicts: []shownConflict{countConflict("autoscaler")}})
	f.wantReplicas(5)

	f.editSpec(`{"replicas": null}`)
	f.reconcile()
	f.want(view{Image: "web:2", Synced: "True/Synced"})
	f.wantReplicas(5)
}

func TestScaleToZeroBlocksReleasesUntilItIsKeptOrUndone(t *testing.T) {
	for name, end := range map[string]func(*fixture){
		"kept":   func(f *fixture) { f.editSpec(`{"replicas": 0}`) },
		"undone": func(f *fixture) { f.scale("kubectl", 2) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, `{"image": "web:1", "replicas": 2}`)
			f.reconcile()
			f.scale("kubectl", 0)
			f.editSpec(`{"image": "web:2"}`)
			f.reconcile()
			f.want(view{Image: "web:1", Synced: "False/FieldConflict", Conflicts: []shownConflict{countConflict("")}})
			f.wantReplicas(0)

			end(f)
			f.reconcile()
			f.want(view{Image: "web:2", Synced: "True/Synced"})

			f.editSpec(`{"image": "web:3", "replicas": 3}`)
			f.reconcile()
			f.want(view{Image: "web:3", Synced: "True/Synced"})
			f.wantReplicas(3)
		})
	}
}

// scalingClient scales the workload to zero right before an apply, so that the reconciler has read an outdated count.
type scalingClient struct {
	client.Client

	f *fixture
}

func (c scalingClient) Apply(ctx context.Context, desired runtime.ApplyConfiguration, options ...client.ApplyOption) error {
	c.f.scale("kubectl", 0)
	return c.Client.Apply(ctx, desired, options...)
}

func TestOverlappingReconcileKeepsAScaleToZero(t *testing.T) {
	f := newFixture(t, `{"image": "web:1", "replicas": 2}`)
	f.reconcile()
	f.reconciler.Client = scalingClient{Client: admin, f: f}
	if result, err := f.tryReconcile(); err != nil || result.IsZero() {
		t.Errorf("the reconcile returned %+v and the error %v, want a retry and no error", result, err)
	}
	f.wantReplicas(0)
	f.want(view{Image: "web:1", Synced: "True/Synced"})
}

// strippingClient reads as a cache with the transform cache.TransformStripManagedFields does.
type strippingClient struct{ client.Client }

func (c strippingClient) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	defer object.SetManagedFields(nil)
	return c.Client.Get(ctx, key, object, options...)
}

func TestPodsReturnFromZeroIfTheCacheStripsManagedFields(t *testing.T) {
	f := newFixture(t, `{"image": "web:1", "replicas": 2}`)
	f.reconciler.Client = strippingClient{admin}
	f.reconcile()
	f.editSpec(`{"replicas": 0}`)
	f.reconcile()
	f.editSpec(`{"replicas": 2}`)
	f.reconcile()
	f.wantReplicas(2)
}

func TestConflictNamesTheManagerOfAPatchedZero(t *testing.T) {
	f := newFixture(t, `{"image": "web:1", "replicas": 2}`)
	f.reconcile()
	f.patch("kubectl-patch", f.workload(), `{"spec": {"replicas": 0}}`)
	f.reconcile()
	f.want(view{Image: "web:1", Synced: "False/FieldConflict", Conflicts: []shownConflict{countConflict("kubectl-patch")}})
}

func TestStatusListsConflictsInAStableOrder(t *testing.T) {
	f := newFixture(t, `{"image": "web:1", "replicas": 2}`)
	f.reconcile()
	f.setImage("web:hotfix")
	f.scale("kubectl", 5)

	for range 20 { // the API server's order is random
		f.reconcile()
		f.want(view{Image: "web:hotfix", Synced: "False/FieldConflict", Conflicts: []shownConflict{countConflict("kubectl"), imageConflict}})
	}
}

func countConflict(manager string) shownConflict {
	return shownConflict{Kind: "Deployment", Field: ".spec.replicas", Manager: manager}
}

// scale uses the Deployment's scale subresource, as `kubectl scale` and autoscalers do.
func (f *fixture) scale(manager string, replicas int32) {
	f.t.Helper()
	scale := &autoscalingv1.Scale{ObjectMeta: f.objectMeta(), Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
	check(f.t, admin.SubResource("scale").Update(f.t.Context(), f.workload(), client.WithSubResourceBody(scale), client.FieldOwner(manager)))
}

func (f *fixture) wantReplicas(want int32) {
	f.t.Helper()
	if got := *f.workload().Spec.Replicas; got != want {
		f.t.Fatalf("got %d replicas, want %d", got, want)
	}
}
