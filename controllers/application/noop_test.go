package application

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/child"
	"mycompany.io/application-operator/test/support/fixture"
)

const (
	somePartialDeployment = `{"metadata": {"annotations": {"example.com/team": "shop"}}, "spec": {"strategy": {"rollingUpdate": {"maxSurge": 1}}, "template": {"spec": {
		"containers": [{"name": "app", "securityContext": {"runAsNonRoot": true}, "volumeMounts": [{"name": "data", "mountPath": "/data"}]},
			{"name": "proxy", "image": "proxy:1", "resources": {"limits": {"memory": "64Mi"}}, "readinessProbe": {"tcpSocket": {"port": 15000}}}],
		"volumes": [{"name": "data", "emptyDir": {"sizeLimit": "1Gi"}}], "tolerations": [{"key": "spot", "operator": "Exists"}]}}}}`
	somePartialService = `{"metadata": {"annotations": {"example.com/scheme": "internal"}}, "spec": {"ports": [{"name": "metrics", "port": 9090}]}}`
)

// atRest stores app with a current status and with children that match its spec, each with the operator's entry in
// managedFields.
func atRest(t testing.TB, r *Reconciler, s *server, app *v1alpha1.Application) {
	t.Helper()
	for kind, live := range map[string]client.Object{"Deployment": &appsv1.Deployment{}, "Service": &corev1.Service{}} {
		intent := intentOf(t, app, kind)
		if intent == nil {
			continue
		}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(intent.Object().Object, live); err != nil {
			t.Fatalf("converting the desired %s: %v", kind, err)
		}
		live.SetUID("child-uid")
		live.SetResourceVersion("200")
		recordOwner(t, live, intent)
		s.store(live)
	}
	s.store(app)
	if err := reconcileWeb(t, r); err != nil {
		t.Fatal(err)
	}
	app.Status = s.status
	intent, err := statusIntent(r, app, &app.Status)
	if err != nil {
		t.Fatal(err)
	}
	recordOwner(t, app, intent)
	app.ResourceVersion = "2000" // newer than any response of the fake server
	s.requests = nil
}

func recordOwner(t testing.TB, object client.Object, intent *ownership.Intent) {
	t.Helper()
	fields, err := intent.Fields().ToJSON()
	if err != nil {
		t.Fatal(err)
	}
	object.SetManagedFields(append(object.GetManagedFields(), metav1.ManagedFieldsEntry{
		Manager: intent.Manager().Name, Operation: intent.Manager().Operation, Subresource: intent.Manager().Subresource,
		APIVersion: intent.Object().GetAPIVersion(), FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(string(fields)),
	}))
}

func appAtRest(t testing.TB, partial bool) (*Reconciler, *server) {
	t.Helper()
	r, s, _ := newReconciler(t)
	app := fixture.App()
	if partial {
		app.Spec.Deployment, app.Spec.Service = fixture.RawJSON(somePartialDeployment), fixture.RawJSON(somePartialService)
	}
	atRest(t, r, s, app)
	return r, s
}

// Children that match the spec cause no request, with or without partial objects, even right after a restart.
func TestMatchingChildrenCauseNoRequest(t *testing.T) {
	for name, partial := range map[string]bool{"a plain spec": false, "a spec with partial objects": true} {
		t.Run(name, func(t *testing.T) {
			r, s := appAtRest(t, partial)
			for range 2 {
				if err := reconcileWeb(t, r); err != nil {
					t.Fatal(err)
				}
				r.memories.of = nil
			}
			expectRequests(t, s)
		})
	}
}

// maxNoOpAllocations bounds the allocations of a reconcile that has nothing to do, which is by far the most common
// kind. About 325 are usual. The race detector adds about 50, because it makes sync.Pool drop items at random.
const maxNoOpAllocations = 400

func TestNoOpReconcileStaysWithinAllocationLimit(t *testing.T) {
	r, s := appAtRest(t, false)
	allocated := testing.AllocsPerRun(100, func() {
		if err := reconcileWeb(t, r); err != nil {
			t.Fatal(err)
		}
	})
	expectRequests(t, s)
	if allocated > maxNoOpAllocations {
		t.Errorf("%g allocations", allocated)
	}
}

// BenchmarkNoOp measures a reconcile that has nothing to do, with and without partial objects. The "not-remembered"
// cases show the cost of building the desired state at each reconcile.
func BenchmarkNoOp(b *testing.B) {
	for _, c := range []struct {
		name            string
		partial, forget bool
	}{
		{"plain", false, false},
		{"partial", true, false},
		{"plain-not-remembered", false, true},
		{"partial-not-remembered", true, true},
	} {
		b.Run(c.name, func(b *testing.B) {
			r, s := appAtRest(b, c.partial)
			b.ReportAllocs()
			for b.Loop() {
				if c.forget {
					r.memories.of = nil
				}
				if err := reconcileWeb(b, r); err != nil {
					b.Fatal(err)
				}
			}
			expectRequests(b, s)
		})
	}
}

// memoryFor returns the memory of app, with a full budget.
func memoryFor(r *Reconciler, app *v1alpha1.Application) *memory {
	mem := r.memories.get(app)
	mem.fill(r.WriteBudget, [32]byte{})
	return mem
}

// desiredBy returns the desired state of the children of app.
func desiredBy(t testing.TB, r *Reconciler, app *v1alpha1.Application) *child.Desired {
	t.Helper()
	want, err := r.Intents.Build(app)
	if err != nil {
		t.Fatal(err)
	}
	return want
}

// intentOf returns the intent for the child of the given kind.
func intentOf(t testing.TB, app *v1alpha1.Application, kind string) *ownership.Intent {
	t.Helper()
	intents, err := desired.Build(applyconfigurations.NewTypeConverter(scheme.Scheme), app)
	if err != nil {
		t.Fatal(err)
	}
	return intents[desired.RowOf(kind).ID]
}

// statusIntent returns the intent with which the operator applies a status.
func statusIntent(r *Reconciler, app *v1alpha1.Application, status *v1alpha1.ApplicationStatus) (*ownership.Intent, error) {
	config, err := desired.Status(app, status)
	if err != nil {
		return nil, err
	}
	return ownership.NewIntent(r.Types, fieldmanager.Status, config)
}
