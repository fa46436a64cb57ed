// Package application tests the operator's use of Server-Side Apply on a real API server. This file needs no other test
// code, so it can be copied whole. In its new directory, set the constant checkout and the shell variable CHECKOUT to the
// path of the operator's repository, and run these commands. Omit the first one in an existing module.
//
//	go mod init example.com/conflicts
//	go mod edit -require=mycompany.io/application-operator@v0.0.0 -replace=mycompany.io/application-operator="$CHECKOUT"
//	go mod tidy
//
// The tests use the etcd and kube-apiserver in KUBEBUILDER_ASSETS, or else those that `make test` has put into the checkout.
package application

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"net/http"
	"os"
	"os/signal"
	"slices"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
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

// checkout is the path of the operator's repository, which has the CRD. Adjust it in a copy of this file.
const checkout = "../../.."

func TestOperatorOwnsOnlyItsOwnFields(t *testing.T) {
	f := newFixture(t)
	owned, err := appsv1ac.ExtractDeployment(f.deployment, "application-operator")
	check(t, err)
	container := owned.Spec.Template.Spec.Containers[0]
	if owned.Spec.Replicas == nil || container.Image == nil {
		t.Errorf("the operator does not own the replicas and the image: %v", f.deployment.ManagedFields)
	}
	if owned.Spec.Strategy != nil || container.ImagePullPolicy != nil {
		t.Errorf("the operator owns a default of the API server: %v", f.deployment.ManagedFields)
	}
}

func TestOperatorKeepsTheFieldsOfOtherManagers(t *testing.T) {
	f := newFixture(t)
	f.patch("backup-tool", f.deployment, `{"metadata": {"annotations": {"backup": "daily"}}}`)
	f.patch("user", f.app, `{"spec": {"image": "web:2"}}`)
	f.waitForSynced(v1alpha1.ReasonSynced)
	f.wantDeployment(2, "web:2")
	if f.deployment.Annotations["backup"] != "daily" {
		t.Errorf("got the annotations %v", f.deployment.Annotations)
	}
}

func TestOperatorAppliesTheStatusUnderItsOwnManager(t *testing.T) {
	f := newFixture(t)
	if !slices.ContainsFunc(f.app.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == "application-operator-status" && entry.Subresource == "status" && entry.Operation == "Apply"
	}) {
		t.Errorf("application-operator-status has not applied the status: %v", f.app.ManagedFields)
	}
}

func TestOperatorSendsNoWriteIfNothingHasChanged(t *testing.T) {
	f := newFixture(t)
	before := f.writes.Load()
	for _, value := range []string{"1", "2"} { // the first reconcile that ends may have begun earlier
		count := reconciles(t)
		f.patch("user", f.app, `{"metadata": {"annotations": {"wake-up": "`+value+`"}}}`)
		eventually(t, "a reconcile has ended", func() bool { return reconciles(t) > count })
	}
	if after := f.writes.Load(); before == 0 || after != before {
		t.Errorf("the operator had sent %d writes, and now has sent %d", before, after)
	}
}

func TestOperatorShowsAConflictAndNeverForces(t *testing.T) {
	f := newFixture(t)
	f.patch("autoscaler", f.deployment, `{"spec": {"replicas": 5}}`)
	f.patch("user", f.app, `{"spec": {"image": "web:2"}}`)
	f.waitForSynced(v1alpha1.ReasonFieldConflict)
	conflicts := f.app.Status.Conflicts
	if len(conflicts) != 1 {
		t.Fatalf("got the conflicts %v, want one", conflicts)
	}
	if got, want := conflicts[0].Field, ".spec.replicas"; got != want {
		t.Errorf("the conflict is on %s, want %s", got, want)
	}
	if got, want := conflicts[0].Manager, "autoscaler"; got != want {
		t.Errorf("the conflict is with %s, want %s", got, want)
	}
	f.wantDeployment(5, "web:1")

	// Once the spec leaves the replicas to the other manager, the release goes out.
	f.patch("user", f.app, `{"spec": {"replicas": null}}`)
	f.waitForSynced(v1alpha1.ReasonSynced)
	f.wantDeployment(5, "web:2")
}

func TestOperatorReleasesBesidePodsThatAPersonHasAdded(t *testing.T) {
	f := newFixture(t)
	f.patch("kubectl-patch", f.deployment, `{"spec": {"replicas": 5}}`)
	f.patch("user", f.app, `{"spec": {"image": "web:2"}}`)
	f.waitForSynced(v1alpha1.ReasonFieldsYielded)
	f.wantDeployment(5, "web:2")

	// The count still belongs to kubectl, so its conflict stays listed.
	conflicts := f.app.Status.Conflicts
	if len(conflicts) != 1 || conflicts[0].Field != ".spec.replicas" || conflicts[0].Manager != "kubectl-patch" {
		t.Errorf("got the conflicts %v, want one on .spec.replicas with kubectl-patch", conflicts)
	}
	if !slices.ContainsFunc(f.deployment.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == "kubectl-patch" }) {
		t.Errorf("kubectl-patch no longer owns the replicas: %v", f.deployment.ManagedFields)
	}

	// A release that asks for another count is blocked.
	f.patch("user", f.app, `{"spec": {"image": "web:3", "replicas": 3}}`)
	f.waitForSynced(v1alpha1.ReasonFieldConflict)
	f.wantDeployment(5, "web:2")
}

func TestOperatorAbsorbsASharedFieldOnlyIfTheSpecAsksForIt(t *testing.T) {
	f := newFixture(t)
	f.patch("kubectl-patch", f.deployment, `{"spec": {"replicas": 5}}`)
	f.patch("user", f.app, `{"spec": {"replicas": 5}}`)
	f.waitForSynced(v1alpha1.ReasonSynced)

	// Equal values are shared, and kubectl never gives its share up.
	f.patch("user", f.app, `{"spec": {"replicas": 3}}`)
	f.waitForSynced(v1alpha1.ReasonFieldConflict)
	f.wantDeployment(5, "web:1")

	f.patch("user", f.app, `{"spec": {"hotfixPolicy": "Absorb"}}`)
	f.waitForSynced(v1alpha1.ReasonSynced)
	f.wantDeployment(3, "web:1")
}

func TestOperatorReplacesOnlyTheHotfixThatTheSpecNames(t *testing.T) {
	f := newFixture(t)
	f.patch("kubectl-patch", f.deployment, `{"spec": {"template": {"spec": {"containers": [{"name": "app", "image": "web:hotfix"}]}}}}`)
	f.waitForSynced(v1alpha1.ReasonFieldConflict)
	hotfix := slices.IndexFunc(f.deployment.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == "kubectl-patch" })
	at := f.deployment.ManagedFields[hotfix].Time.UTC()

	// Any other time has no effect, not even a later one.
	f.patch("user", f.app, `{"spec": {"image": "web:2", "replacesHotfix": "`+at.Add(time.Second).Format(time.RFC3339)+`"}}`)
	f.waitForSynced(v1alpha1.ReasonFieldConflict)
	f.wantDeployment(2, "web:hotfix")

	f.patch("user", f.app, `{"spec": {"replacesHotfix": "`+at.Format(time.RFC3339)+`"}}`)
	f.waitForSynced(v1alpha1.ReasonSynced)
	f.wantDeployment(2, "web:2")
}

// fixture is an Application and its Deployment, in a namespace of their own.
type fixture struct {
	t          *testing.T
	namespace  string
	app        *v1alpha1.Application
	deployment *appsv1.Deployment
	// writes counts the operator's writes in the namespace.
	writes atomic.Int64
}

var (
	// admin is a client without a cache.
	admin client.Client
	// current is the fixture of the running test. The tests must not run in parallel, because they also share the count of reconciles.
	current atomic.Pointer[fixture]
)

// newFixture creates an Application with two replicas of web:1, and waits until the operator has applied it.
func newFixture(t *testing.T) *fixture {
	t.Helper()
	recordInputs()
	namespace := &corev1.Namespace{GenerateName: "test-"}
	check(t, admin.Create(t.Context(), namespace))
	f := &fixture{t: t, namespace: namespace.Name, deployment: &appsv1.Deployment{}}
	current.Store(f)

	f.app = &v1alpha1.Application{
		Namespace: f.namespace, Name: "web",
		Spec: v1alpha1.ApplicationSpec{Image: "web:1", Replicas: new(int32(2))},
	}
	check(t, admin.Create(t.Context(), f.app))
	t.Cleanup(func() { check(t, admin.Delete(context.WithoutCancel(t.Context()), f.app)) })
	f.waitForSynced(v1alpha1.ReasonSynced)
	return f
}

func (f *fixture) patch(manager string, object client.Object, body string) {
	f.t.Helper()
	check(f.t, admin.Patch(f.t.Context(), object, client.RawPatch(types.MergePatchType, []byte(body)), client.FieldOwner(manager)))
}

// waitForSynced waits for the condition that says whether the spec was applied, and reads both objects. envtest starts no
// pods, so the Application never becomes Ready.
func (f *fixture) waitForSynced(reason string) {
	f.t.Helper()
	key := client.ObjectKeyFromObject(f.app)
	eventually(f.t, "Synced has the reason "+reason, func() bool {
		check(f.t, admin.Get(f.t.Context(), key, f.app))
		synced := meta.FindStatusCondition(f.app.Status.Conditions, v1alpha1.ConditionSynced)
		return synced != nil && synced.ObservedGeneration == f.app.Generation && synced.Reason == reason
	})
	check(f.t, admin.Get(f.t.Context(), key, f.deployment))
}

func (f *fixture) wantDeployment(replicas int32, image string) {
	f.t.Helper()
	spec := f.deployment.Spec
	if got := spec.Template.Spec.Containers[0].Image; *spec.Replicas != replicas || got != image {
		f.t.Fatalf("got %d replicas of %s, want %d of %s", *spec.Replicas, got, replicas, image)
	}
}

func TestMain(m *testing.M) {
	flag.Parse()
	if testing.Short() {
		log.Print("skipping all tests, because they need an API server")
		return
	}
	if err := run(m); err != nil {
		log.Fatal(err)
	}
}

// run starts one API server and one operator for all tests, because a process can register the operator's metrics only once.
func run(m *testing.M) (err error) {
	// Ctrl-C does not reach envtest's processes, so this process must live on to stop them.
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()

	ctrl.SetLogger(logr.Discard())
	crds := checkout + "/deploy/crd"
	if _, err := os.Stat(crds); err != nil {
		return fmt.Errorf("set the constant checkout to the path of the operator's repository: %w", err)
	}
	env := &envtest.Environment{
		BinaryAssetsDirectory:    providedAssets(),
		CRDInstallOptions:        envtest.CRDInstallOptions{Paths: []string{crds}, MaxTime: timeout},
		UseExistingCluster:       new(false),
		ControlPlaneStartTimeout: timeout,
		ControlPlaneStopTimeout:  timeout,
	}
	config, err := env.Start()
	if config != nil {
		defer func() { err = errors.Join(err, env.Stop()) }()
	}
	if err != nil {
		return fmt.Errorf("starting the control plane (run `make test` once, or set KUBEBUILDER_ASSETS): %w", err)
	}

	stopOperator, err := startOperator(ctx, config)
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, stopOperator()) }()

	admin, err = client.New(config, client.Options{})
	if err != nil {
		return err
	}
	return runUntilInterrupted(ctx, m)
}

// providedAssets returns the control plane that make has built or downloaded. envtest prefers KUBEBUILDER_ASSETS to it.
func providedAssets() string {
	built := checkout + "/bin/controlplane"
	if _, err := os.Stat(built + "/kube-apiserver"); err == nil {
		return built
	}
	return built + "-download"
}

// recordInputs makes go test run the tests again after a change of the CRD or of the control plane.
// Its cache notices only the files and variables that a test reads, and not those that TestMain reads.
func recordInputs() {
	_, _ = os.ReadDir(checkout + "/deploy/crd")
	_, _ = os.ReadDir(cmp.Or(os.Getenv("KUBEBUILDER_ASSETS"), providedAssets()))
}

// runUntilInterrupted runs the tests. The test binary exits with their result.
func runUntilInterrupted(ctx context.Context, m *testing.M) error {
	ended := make(chan int, 1)
	go func() { ended <- m.Run() }()
	select {
	case <-ended:
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// startOperator runs the operator in the background, and counts its writes.
func startOperator(ctx context.Context, config *rest.Config) (stop func() error, err error) {
	if err := v1alpha1.AddToScheme(scheme.Scheme); err != nil {
		return nil, err
	}
	counted := rest.CopyConfig(config)
	counted.Wrap(func(next http.RoundTripper) http.RoundTripper { return writeCounter{next} })
	mgr, err := ctrl.NewManager(counted, ctrl.Options{
		Cache:   cache.Options{ByObject: controllers.CacheByObject()},
		Client:  controllers.ClientOptions(),
		Metrics: metricsserver.Options{BindAddress: "0"},
	})
	if err != nil {
		return nil, err
	}
	if err := controllers.SetupWithManager(mgr, controllers.Options{}); err != nil {
		return nil, err
	}

	ctx, cancel := context.WithCancel(ctx)
	stopped := make(chan error)
	go func() { stopped <- mgr.Start(ctx) }()
	return func() error {
		cancel()
		return <-stopped
	}, nil
}

// writeCounter counts the writes in the namespace of the running test. It leaves out Events, which are sent in the background
// after their reconcile.
type writeCounter struct{ next http.RoundTripper }

func (w writeCounter) RoundTrip(request *http.Request) (*http.Response, error) {
	isWrite := request.Method != http.MethodGet && !strings.Contains(request.URL.Path, "/events")
	if f := current.Load(); f != nil && isWrite && strings.Contains(request.URL.Path, "/namespaces/"+f.namespace+"/") {
		f.writes.Add(1)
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
