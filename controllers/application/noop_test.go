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
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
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

// atRest makes the server hold app and children that are just as it wants them, each with a record of owners that says so.
func atRest(t testing.TB, r *Reconciler, s *server, app *v1alpha1.Application) {
	t.Helper()
	for kind, live := range map[string]client.Object{"Deployment": &appsv1.Deployment{}, "Service": &corev1.Service{}} {
		intent := intentOf(t, app, kind)
		if intent == nil {
			continue
		}
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(intent.Object().Object, live); err != nil {
			t.Fatal(err)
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
	app.ResourceVersion = "2000" // later than what the server answered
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

// TestNoOp: what is as wanted needs no request, with and without partial objects, even by an operator that has just
// started.
func TestMatchingChildrenCauseNoRequest(t *testing.T) {
	for _, partial := range []bool{false, true} {
		r, s := appAtRest(t, partial)
		for range 2 {
			if err := reconcileWeb(t, r); err != nil {
				t.Fatal(err)
			}
			r.memories.of = nil
		}
		expectRequests(t, s)
	}
}

// maxNoOpAllocations bounds what a reconcile allocates that finds nothing to do. Nearly all are of that kind. Some 325 are usual;
// the race detector has pools forget things at random, which takes some 50 more.
const maxNoOpAllocations = 400

func TestNoOpAllocations(t *testing.T) {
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

// BenchmarkNoOp measures a reconcile that finds nothing to do, with and without partial objects, and what it would cost to
// work out at each reconcile what is wanted.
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

// desiredBy returns what app wants of its children.
func desiredBy(t testing.TB, r *Reconciler, app *v1alpha1.Application) *child.Desired {
	t.Helper()
	want, err := r.Intents.For(app)
	if err != nil {
		t.Fatal(err)
	}
	return want
}

// intentOf returns what app wants of a child.
func intentOf(t testing.TB, app *v1alpha1.Application, kind string) *ownership.Intent {
	t.Helper()
	intents, err := desired.Intents(applyconfigurations.NewTypeConverter(scheme.Scheme), app)
	if err != nil {
		t.Fatal(err)
	}
	return intents[kind]
}

// statusIntent returns what the operator applies of a status.
func statusIntent(r *Reconciler, app *v1alpha1.Application, status *v1alpha1.ApplicationStatus) (*ownership.Intent, error) {
	config, err := desired.Status(app, status)
	if err != nil {
		return nil, err
	}
	return ownership.NewIntent(r.Types, record.Status, config)
}
