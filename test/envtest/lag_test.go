package envtest

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

const (
	// lagSeedsVariable names the environment variable with the number of seeds.
	lagSeedsVariable = "SSA_LAG_SEEDS"
	stepsPerSeed     = 80
)

// A seed fixes the lags and the sequence of steps, but not how the operator's requests interleave with them.
func TestOperatorWithALaggingCacheLosesNothing(t *testing.T) {
	seeds, err := strconv.Atoi(cmp.Or(os.Getenv(lagSeedsVariable), "3"))
	if err != nil || seeds < 1 {
		t.Fatalf("%s is %q: set it to the number of seeds", lagSeedsVariable, os.Getenv(lagSeedsVariable))
	}
	for seed := range seeds {
		t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			t.Parallel()
			random, space := rand.New(rand.NewPCG(uint64(seed), 0)), &corev1.Namespace{GenerateName: "lag-"}
			w := &tenancy{t: t, replay: replay{edits: sets.New[string](), deletions: sets.New[types.UID]()}}
			w.must(admin.Create(t.Context(), space))
			w.namespace = space.Name

			// Each kind in turn is the slowest.
			lags := map[string]time.Duration{}
			for i, resource := range []string{"poddisruptionbudgets", "secrets", "configmaps"} {
				lags[resource] = time.Duration([]int{0, 40, 150}[(seed+i)%3]+random.IntN(30)) * time.Millisecond
			}
			defer w.checkHistory(w.record(), fmt.Sprintf("%s=%d go test -run '%s$'", lagSeedsVariable, seed+1, t.Name()))
			defer w.startOperator(lags)()

			names := []string{"a", "b", "c"}
			for range stepsPerSeed {
				w.step(names[random.IntN(len(names))], random.IntN(100), random.IntN(1000))
			}
			for _, name := range names {
				w.settle(name)
			}
		})
	}
}

// startOperator runs a manager whose watch events are delayed, and returns a function that stops it.
func (w *tenancy) startOperator(lags map[string]time.Duration) (stop func()) {
	lagging := rest.CopyConfig(config)
	lagging.Wrap(func(next http.RoundTripper) http.RoundTripper { return laggingTransport{next, lags} })
	mgr, err := ctrl.NewManager(lagging, ctrl.Options{
		Metrics: metricsserver.Options{BindAddress: "0"},
		Cache:   cache.Options{DefaultNamespaces: map[string]cache.Config{w.namespace: {}}},
	})
	w.must(err)
	w.operator = &tenantOperator{
		children: &ssa.Applier{Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), FieldManager: operator},
		status:   &ssa.Applier{Client: mgr.GetClient(), FieldManager: statusManager, Subresource: "status"},
	}
	w.must(ctrl.NewControllerManagedBy(mgr).For(&tenant{}).Owns(&corev1.Secret{}).Owns(&corev1.ConfigMap{}).
		WithOptions(controller.Options{SkipNameValidation: new(true)}).Complete(w.operator))

	ctx, cancel := context.WithCancel(w.t.Context())
	w.t.Cleanup(cancel)
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	if !mgr.GetCache().WaitForCacheSync(ctx) {
		w.t.Fatal("the cache did not start")
	}
	return func() {
		cancel()
		w.must(<-done)
	}
}

// record watches the namespace without a lag. The returned function ends the recording.
func (w *tenancy) record() (finish func() []revision) {
	watcher, err := client.NewWithWatch(config, client.Options{Mapper: admin.RESTMapper()})
	w.must(err)
	lists := []client.ObjectList{&policyv1.PodDisruptionBudgetList{}, &corev1.SecretList{}, &corev1.ConfigMapList{}}
	recorded, complete := make([][]revision, len(lists)), make([]bool, len(lists))
	var watching sync.WaitGroup
	for i, list := range lists {
		events, err := watcher.Watch(w.t.Context(), list, &client.ListOptions{Namespace: w.namespace, Raw: &metav1.ListOptions{ResourceVersion: "0"}})
		w.must(err)
		watching.Go(func() { recorded[i], complete[i] = recordRevisions(events) })
	}
	return func() []revision {
		for _, last := range append(w.fixedChildren(lastObject), &tenant{ObjectMeta: w.meta(lastObject)}) {
			w.must(admin.Create(w.t.Context(), last))
		}
		if watching.Wait(); slices.Contains(complete, false) {
			w.t.Fatal("a watch ended early, so the history has a gap")
		}
		return slices.Concat(recorded...)
	}
}

func (w *tenancy) checkHistory(finish func() []revision, command string) {
	revisions := finish()
	for _, violation := range w.replay.violations(revisions) {
		w.t.Error(violation)
	}
	if w.t.Failed() {
		for _, r := range revisions {
			w.t.Logf("%s byTest=%t", r, w.replay.edits.Has(r.GetResourceVersion()))
		}
		w.t.Log("repeat it with:", command)
	}
}
