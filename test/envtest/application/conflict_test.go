// Package application tests the operator's use of Server-Side Apply on a real API server. This file needs no other test
// code, so it can be copied whole. KUBEBUILDER_ASSETS must name a directory with etcd and kube-apiserver.
package application

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/envtest"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers"
)

func TestOperatorSharesItsDeploymentWithOtherManagers(t *testing.T) {
	ctx, writes := t.Context(), &atomic.Int64{}
	c := startOperator(t, writes)
	app := &v1alpha1.Application{
		ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "web"},
		Spec:       v1alpha1.ApplicationSpec{Image: "web:1", Replicas: new(int32(2))},
	}
	deployment := &appsv1.Deployment{}
	patch := func(manager string, object client.Object, body string) {
		t.Helper()
		check(t, c.Patch(ctx, object, client.RawPatch(types.MergePatchType, []byte(body)), client.FieldOwner(manager)))
	}
	// envtest starts no pods, so the Application never becomes Ready. Synced says whether the spec was applied.
	waitForSynced := func(reason string) {
		t.Helper()
		eventually(t, "Synced has the reason "+reason, func() bool {
			check(t, c.Get(ctx, client.ObjectKeyFromObject(app), app))
			synced := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
			return synced != nil && synced.ObservedGeneration == app.Generation && synced.Reason == reason
		})
		check(t, c.Get(ctx, client.ObjectKeyFromObject(app), deployment))
	}
	image := func() string { return deployment.Spec.Template.Spec.Containers[0].Image }

	t.Log("The operator owns only its own fields, and none of the API server's defaults.")
	check(t, c.Create(ctx, app))
	waitForSynced(v1alpha1.ReasonSynced)
	owned, err := appsv1ac.ExtractDeployment(deployment, "application-operator")
	check(t, err)
	container := owned.Spec.Template.Spec.Containers[0]
	if owned.Spec.Replicas == nil || container.Image == nil || owned.Spec.Strategy != nil || container.ImagePullPolicy != nil {
		t.Fatalf("want the replicas and the image to be owned, but neither the strategy nor the pull policy: %v", deployment.ManagedFields)
	}

	t.Log("The status has its own manager.")
	if !slices.ContainsFunc(app.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == "application-operator-status" && entry.Subresource == "status" && entry.Operation == "Apply"
	}) {
		t.Fatalf("application-operator-status has not applied the status: %v", app.ManagedFields)
	}

	t.Log("A reconcile without a change sends no write.")
	before := writes.Load()
	for _, value := range []string{"1", "2"} { // the first reconcile that ends may have begun earlier
		count := reconciles(t)
		patch("user", app, `{"metadata": {"annotations": {"wake-up": "`+value+`"}}}`)
		eventually(t, "a reconcile has ended", func() bool { return reconciles(t) > count })
	}
	if after := writes.Load(); before == 0 || after != before {
		t.Fatalf("the operator had sent %d writes, and now has sent %d", before, after)
	}

	t.Log("Another manager's field survives the next apply.")
	patch("backup-tool", deployment, `{"metadata": {"annotations": {"backup": "daily"}}}`)
	patch("user", app, `{"spec": {"image": "web:2"}}`)
	waitForSynced(v1alpha1.ReasonSynced)
	if image() != "web:2" || deployment.Annotations["backup"] != "daily" {
		t.Fatalf("got the image %s and the annotations %v", image(), deployment.Annotations)
	}

	t.Log("Another manager's replicas cause a reported conflict, and stay.")
	patch("autoscaler", deployment, `{"spec": {"replicas": 5}}`)
	patch("user", app, `{"spec": {"image": "web:3"}}`)
	waitForSynced(v1alpha1.ReasonFieldConflict)
	if conflicts := app.Status.Conflicts; len(conflicts) != 1 || conflicts[0].Field != ".spec.replicas" || conflicts[0].Manager != "autoscaler" {
		t.Fatalf("got the conflicts %v", conflicts)
	}
	if *deployment.Spec.Replicas != 5 || image() != "web:2" {
		t.Fatalf("the Deployment was updated to %d replicas of %s", *deployment.Spec.Replicas, image())
	}

	t.Log("Once the spec leaves the replicas to the other manager, the release goes out.")
	patch("user", app, `{"spec": {"replicas": null}}`)
	waitForSynced(v1alpha1.ReasonSynced)
	if *deployment.Spec.Replicas != 5 || image() != "web:3" {
		t.Fatalf("got %d replicas of %s", *deployment.Spec.Replicas, image())
	}
}

// startOperator starts an API server and the operator, whose writes it counts. It returns a client without a cache.
func startOperator(t *testing.T, writes *atomic.Int64) client.Client {
	t.Helper()
	ctrl.SetLogger(logr.Discard())
	check(t, v1alpha1.AddToScheme(scheme.Scheme))
	env := &envtest.Environment{
		CRDInstallOptions:  envtest.CRDInstallOptions{Paths: []string{"../../../deploy/crd"}, ErrorIfPathMissing: true, MaxTime: timeout},
		UseExistingCluster: new(false), ControlPlaneStartTimeout: timeout, ControlPlaneStopTimeout: timeout,
	}
	config, err := env.Start()
	check(t, err)
	t.Cleanup(func() { check(t, env.Stop()) })

	counted := rest.CopyConfig(config)
	counted.Wrap(func(next http.RoundTripper) http.RoundTripper { return writeCounter{next, writes} })
	mgr, err := ctrl.NewManager(counted, ctrl.Options{
		Cache: cache.Options{ByObject: controllers.CacheByObject()}, Client: controllers.ClientOptions(), Metrics: metricsserver.Options{BindAddress: "0"},
	})
	check(t, err)
	check(t, controllers.SetupWithManager(mgr, controllers.Options{}))
	stopped := make(chan error)
	go func() { stopped <- mgr.Start(t.Context()) }()
	t.Cleanup(func() { check(t, <-stopped) })

	c, err := client.New(config, client.Options{})
	check(t, err)
	return c
}

// writeCounter counts the requests that write. It leaves out Events, which are sent in the background after their reconcile.
type writeCounter struct {
	next   http.RoundTripper
	writes *atomic.Int64
}

func (w writeCounter) RoundTrip(request *http.Request) (*http.Response, error) {
	if request.Method != http.MethodGet && !strings.Contains(request.URL.Path, "/events") {
		w.writes.Add(1)
	}
	return w.next.RoundTrip(request)
}

// reconciles returns the number of reconciles that have ended, from controller-runtime's metrics.
func reconciles(t *testing.T) (total float64) {
	t.Helper()
	families, err := metrics.Registry.Gather()
	check(t, err)
	for _, family := range families {
		if family.GetName() == "controller_runtime_reconcile_total" {
			for _, metric := range family.GetMetric() {
				total += metric.GetCounter().GetValue()
			}
		}
	}
	return total
}

const timeout = 2 * time.Minute

func eventually(t *testing.T, description string, holds func() bool) {
	t.Helper()
	if wait.PollUntilContextTimeout(t.Context(), 50*time.Millisecond, timeout, true, func(context.Context) (bool, error) { return holds(), nil }) != nil {
		t.Fatalf("timed out waiting until %s", description)
	}
}

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
