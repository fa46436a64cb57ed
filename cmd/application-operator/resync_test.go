package main

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"testing"
	"time"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	ctrlmetrics "sigs.k8s.io/controller-runtime/pkg/metrics"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/bench/workload"
	"mycompany.io/application-operator/test/support/faultproxy"
	"mycompany.io/application-operator/test/support/harness"
)

// resyncingOperator runs in the test's process, because no flag shortens the period.
type resyncingOperator struct {
	*WithT
	*harness.Environment

	proxy *faultproxy.Proxy
}

func newGomega(tb testing.TB) *WithT {
	g := NewWithT(tb)
	g.SetDefaultEventuallyTimeout(harness.Timeout)
	g.SetDefaultEventuallyPollingInterval(100 * time.Millisecond)
	return g
}

func startResyncing(tb testing.TB, period time.Duration) resyncingOperator {
	if testing.Short() {
		tb.Skip("needs an API server")
	}
	g := newGomega(tb)
	if (resyncingOperator{WithT: g}).reconciles() > 0 {
		tb.Skip("a process can register the controller only once")
	}
	env, err := harness.Start(tb.Context(), harness.Options{Binary: os.DevNull})
	g.Expect(err).NotTo(HaveOccurred())
	tb.Cleanup(func() { g.Expect(env.Stop()).To(Succeed()) })
	proxy, err := faultproxy.Start(env.Config())
	g.Expect(err).NotTo(HaveOccurred())
	tb.Cleanup(func() { g.Expect(proxy.Close()).To(Succeed()) })

	o, err := parseFlags([]string{"--metrics-bind-address=0", "--health-probe-bind-address=0"}, io.Discard)
	g.Expect(err).NotTo(HaveOccurred())
	o.resyncPeriod = period
	ended := make(chan error, 1)
	go func() { ended <- runManager(tb.Context(), logr.Discard(), &rest.Config{Host: proxy.URL(), QPS: -1}, o) }()
	tb.Cleanup(func() { g.Expect(<-ended).NotTo(HaveOccurred()) })
	return resyncingOperator{WithT: g, Environment: env, proxy: proxy}
}

// metric returns the sum of all series of a counter.
func (o resyncingOperator) metric(name string) (sum float64) {
	families, err := ctrlmetrics.Registry.Gather()
	o.Expect(err).NotTo(HaveOccurred())
	for _, family := range families {
		if family.GetName() != name {
			continue
		}
		for _, series := range family.GetMetric() {
			sum += series.GetCounter().GetValue()
		}
	}
	return sum
}

func (o resyncingOperator) reconciles() float64 {
	return o.metric("controller_runtime_reconcile_total")
}

func (o resyncingOperator) awaitReconciles(count float64) {
	o.Eventually(o.reconciles).Should(BeNumerically(">=", o.reconciles()+count))
}

func (o resyncingOperator) create(ctx context.Context, name string, policy v1alpha1.ConflictPolicy) {
	app := &v1alpha1.Application{ObjectMeta: named(name), Spec: v1alpha1.ApplicationSpec{
		Image: "web:1", Replicas: new(int32(2)), Port: new(int32(80)), Expose: v1alpha1.ExposeClusterIP, ConflictPolicy: policy,
	}}
	o.Expect(o.Client.Create(ctx, app)).To(Succeed())
	o.awaitReason(ctx, name, v1alpha1.ReasonSynced)
}

// rollOut reports the pods of a new Application as available. Until then, the operator reconciles it on a timer, to check its pods.
func (o resyncingOperator) rollOut(ctx context.Context, name string) {
	const status = `{"status": {"observedGeneration": 1, "replicas": 2, "updatedReplicas": 2, "readyReplicas": 2, "availableReplicas": 2}}`
	deployment := &appsv1.Deployment{ObjectMeta: named(name)}
	o.Expect(o.Client.Status().Patch(ctx, deployment, client.RawPatch(types.MergePatchType, []byte(status)))).To(Succeed())
	o.Eventually(func() (bool, error) {
		app := &v1alpha1.Application{ObjectMeta: named(name)}
		err := o.Client.Get(ctx, client.ObjectKeyFromObject(app), app)
		return meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionReady), err
	}).Should(BeTrue())
}

// awaitReason waits for a reason of the condition Synced.
func (o resyncingOperator) awaitReason(ctx context.Context, name, reason string) {
	o.Eventually(func() (*metav1.Condition, error) {
		app := &v1alpha1.Application{ObjectMeta: named(name)}
		err := o.Client.Get(ctx, client.ObjectKeyFromObject(app), app)
		return meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced), err
	}).Should(HaveValue(HaveField("Reason", reason)), name)
}

func named(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: metav1.NamespaceDefault, Name: name}
}

func TestResync(t *testing.T) {
	o := startResyncing(t, time.Second)
	o.create(t.Context(), "synced", v1alpha1.ConflictAbort)
	t.Run("sends no request at rest", o.testRest)
	t.Run("heals a deletion that no watch has reported", o.testLostDeletion)
}

func (o resyncingOperator) testRest(t *testing.T) {
	ctx := t.Context()
	o.WithT = newGomega(t)
	defer o.proxy.Clear()

	t.Log("resyncing a synced, a conflicting and a yielding Application")
	o.create(ctx, "conflicting", v1alpha1.ConflictAbort)
	o.create(ctx, "yielding", v1alpha1.ConflictYield)
	for name, reason := range map[string]string{"conflicting": v1alpha1.ReasonFieldConflict, "yielding": v1alpha1.ReasonFieldsYielded} {
		o.Expect(o.MergeYAML(ctx, "kubectl", &appsv1.Deployment{ObjectMeta: named(name)}, "spec: {replicas: 1}")).To(Succeed())
		o.awaitReason(ctx, name, reason)
	}
	o.awaitReconciles(9) // Events are sent in the background
	atRest := o.proxy.Add(faultproxy.Match{}, faultproxy.Pass())
	o.awaitReconciles(6)
	o.Expect(atRest.Requests()).To(BeEmpty())
}

func (o resyncingOperator) testLostDeletion(t *testing.T) {
	ctx := t.Context()
	o.WithT = newGomega(t)

	t.Log("creating and deleting a Service while its watches are down")
	informers := faultproxy.Match{Verbs: []string{"list", "watch"}, Resource: "services"}
	o.proxy.Add(informers, faultproxy.Status(http.StatusInternalServerError))
	o.proxy.CutOff(informers)
	o.create(ctx, "unwatched", v1alpha1.ConflictAbort)
	o.rollOut(ctx, "unwatched")
	o.create(ctx, "later", v1alpha1.ConflictAbort) // so that the earlier events are handled before the deletion
	service := &corev1.Service{ObjectMeta: named("unwatched")}
	o.Expect(o.Client.Delete(ctx, service)).To(Succeed())
	o.proxy.Clear()
	o.Eventually(func() error { return o.Client.Get(ctx, client.ObjectKeyFromObject(service), service) }).Should(Succeed())
}

func TestChildrenKeepTheLongResyncPeriod(t *testing.T) {
	for kind, cached := range cacheByObject(&options{}) {
		if cached.SyncPeriod == nil || *cached.SyncPeriod < time.Hour {
			t.Errorf("%T has the period %v, so each resync would reconcile an Application several times", kind, cached.SyncPeriod)
		}
	}
}

// BenchmarkResync measures the CPU time of one resync of 1,000 typical Applications. It includes the polling of the metrics.
func BenchmarkResync(b *testing.B) {
	const count = 1000
	o := startResyncing(b, 5*time.Second)
	b.Chdir("../..")
	for i := range count {
		app, err := workload.Typical(metav1.NamespaceDefault, fmt.Sprint("web-", i))
		o.Expect(err).NotTo(HaveOccurred())
		o.Expect(o.Client.Create(b.Context(), app)).To(Succeed())
	}
	for i := range count {
		o.awaitReason(b.Context(), fmt.Sprint("web-", i), v1alpha1.ReasonSynced)
	}
	o.SetDefaultEventuallyPollingInterval(5 * time.Second) // each poll lists all Applications
	o.awaitReconciles(2 * count)

	const cpu = "process_cpu_seconds_total"
	for b.Loop() {
		seconds, reconciles := o.metric(cpu), o.reconciles()
		o.awaitReconciles(3 * count)
		b.Logf("%.2f CPU seconds for a resync", count*(o.metric(cpu)-seconds)/(o.reconciles()-reconciles))
	}
}
