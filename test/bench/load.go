package main

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"text/tabwriter"
	"time"

	"golang.org/x/sync/errgroup"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/test/bench/compare"
	"mycompany.io/application-operator/test/bench/workload"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

// minutes is the duration of the load test's edit phases together.
var minutes = 10

const (
	// tenth is the divisor for two rates: a tenth of the Applications are edited per minute, and each troubled namespace
	// has a tenth as many Applications as the healthy one.
	tenth = 10
	// hotEditInterval is the interval between edits of the hot Application.
	hotEditInterval = 50 * time.Millisecond
	// idlePeriod is how long the test observes the operator after the last edit.
	idlePeriod = time.Minute
	// loadPolicy is an audit policy that omits the control plane's many own requests.
	loadPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules: [{level: Metadata, users: [admin, '` + harness.OperatorUser + `']}, {level: None}]`
)

// load is a testbed with one namespace of healthy Applications, and further namespaces that put stress on the operator.
type load struct {
	*testbed

	size     int
	troubled []*testbed // namespaces whose Applications cannot be synced
	hot      *testbed   // a namespace with one Application that is edited constantly
}

// measureLoad edits Applications on the full control plane while others keep failing. In the second half, it also edits one
// hot Application constantly.
func measureLoad(ctx context.Context, sizes string) error {
	counts, err := numbers(sizes)
	for _, size := range counts {
		err = errors.Join(err, withTestbed(ctx, harness.Options{Controllers: true, AuditPolicy: loadPolicy}, func(ctx context.Context, b *testbed) error {
			b.ready = metav1.ConditionTrue
			l := &load{testbed: b, size: size}
			if err := l.populate(ctx); err != nil {
				return err
			}
			before, err := l.usage(ctx)
			if err != nil {
				return err
			}
			calm, err := l.edit(ctx, 0, false)
			if err != nil {
				return err
			}
			beside, err := l.edit(ctx, calm.edits, true)
			if err != nil {
				return err
			}
			return l.conclude(ctx, before, calm, beside)
		}))
	}
	return err
}

// populate creates all Applications, and waits until the healthy ones are ready and the troubled ones have failed.
func (l *load) populate(ctx context.Context) (err error) {
	places := make([]testbed, 4)
	for i := range places {
		places[i] = *l.testbed
		if places[i].namespace, err = l.CreateNamespace(ctx); err != nil {
			return err
		}
	}
	failing, full, terminating := &places[0], &places[1], &places[2]
	l.troubled, l.hot = []*testbed{failing, full, terminating}, &places[3]
	if _, err := l.ServeValidating(ctx, failing.namespace, func(*admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
		panic(http.ErrAbortHandler)
	}); err != nil {
		return err
	}
	if err := errors.Join(full.exhaustQuota(ctx), l.StartOperator(ctx), l.apply(ctx, "web", l.size, workload.Ordinary)); err != nil {
		return err
	}
	for _, place := range l.troubled {
		place.ready = metav1.ConditionFalse
		if err := place.apply(ctx, "web", l.size/tenth+1, workload.Ordinary); err != nil {
			return err
		}
	}
	if _, err := l.DenyApplicationDeletion(ctx, terminating.namespace); err != nil {
		return err
	}
	if err := l.Client.Delete(ctx, &corev1.Namespace{Name: terminating.namespace}); err != nil {
		return err
	}
	return l.waitUntilIdle(ctx)
}

// waitUntilIdle waits until the work queue is empty and the Applications in all namespaces have their expected status.
func (l *load) waitUntilIdle(ctx context.Context) error {
	for _, place := range append([]*testbed{l.hot, l.testbed}, l.troubled...) {
		if err := place.waitUntilSettled(ctx); err != nil {
			return err
		}
	}
	return nil
}

// editConstantly edits the hot Application until the end time. It changes only an annotation, so it loads the operator
// without causing rollouts.
func (b *testbed) editConstantly(ctx context.Context, end time.Time) error {
	ticks := time.NewTicker(hotEditInterval)
	defer ticks.Stop()
	for i := 0; time.Now().Before(end); i++ {
		if err := b.applyOne(ctx, "hot", fmt.Sprintf("{image: '%s', deployment: {metadata: {annotations: {edit: '%d'}}}}", workload.Image, i)); err != nil {
			return err
		}
		<-ticks.C
	}
	return nil
}

// editStats holds the measurements of one half of the load test.
type editStats struct {
	edits    int
	took     []time.Duration // from an edit to the write of its Deployment
	requests int             // the operator's requests for the edited Applications
}

// edit edits the Applications in turn, starting at index first, for half of the test's duration. It then waits until the
// operator is idle.
func (l *load) edit(ctx context.Context, first int, hot bool) (s editStats, err error) {
	mark, err := l.Audit().Mark()
	if err != nil {
		return s, err
	}
	ticks := time.NewTicker(time.Minute * tenth / time.Duration(l.size))
	defer ticks.Stop()
	writing, writes := errgroup.WithContext(ctx)
	writing.SetLimit(8)
	end := time.Now().Add(time.Duration(minutes) * time.Minute / 2)
	if hot {
		writing.Go(func() error { return l.hot.editConstantly(writes, end) })
	}
	for ; time.Now().Before(end) && writes.Err() == nil; s.edits++ {
		i := (first + s.edits) % l.size
		name, spec := fmt.Sprintf("web-%d", i), workload.OrdinaryWith(fmt.Sprintf("registry.example/web:edit-%d", first+s.edits))
		writing.Go(func() error { return l.applyOne(writes, name, spec) })
		if i%tenth == 0 {
			for _, place := range l.troubled {
				writing.Go(func() error { return place.applyOne(writes, fmt.Sprintf("web-%d", i/tenth), spec) })
			}
		}
		<-ticks.C
	}
	if err := writing.Wait(); err != nil {
		return s, err
	}
	if err := l.waitUntilIdle(ctx); err != nil {
		return s, err
	}
	users, err := l.Audit().Since(mark, cluster.ByFieldManager("user"), cluster.Complete(), cluster.InNamespace(l.namespace))
	if err != nil {
		return s, err
	}
	requests, err := l.OperatorRequests(mark, cluster.InNamespace(l.namespace))
	s.took, s.requests = compare.Delays(users, requests), len(requests)
	return s, err
}

// conclude observes the idle operator for idlePeriod, and then prints all results.
func (l *load) conclude(ctx context.Context, before usage, calm, beside editStats) error {
	mark, err := l.Audit().Mark()
	if err != nil {
		return err
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(idlePeriod):
	}
	after, err := l.usage(ctx)
	if err != nil {
		return err
	}
	queued, err := l.Metric(ctx, "workqueue_depth")
	if err != nil {
		return err
	}
	var retries []cluster.Filter // failing Applications are expected to be retried every few minutes
	for _, place := range l.troubled {
		retries = append(retries, cluster.InNamespace(place.namespace))
	}
	sent, err := l.OperatorRequests(mark, cluster.Except(retries...))
	if err != nil {
		return err
	}
	if len(sent) > 0 {
		fmt.Fprintf(os.Stderr, "requests while idle:\n%s\n", sent)
	}
	if len(calm.took) == 0 || len(beside.took) == 0 {
		return errors.New("no edit reached its Deployment")
	}
	edits := calm.edits + beside.edits
	fmt.Printf("\n%d Applications, %d edits of %d planned. Processor time, in seconds: operator %.0f",
		l.size, edits, l.size*minutes/tenth, cpuSeconds(l.OperatorPid()))
	for _, name := range []string{"kube-apiserver", "etcd", "kube-controller-manager", "kube-scheduler", "kwok"} {
		fmt.Printf(", %s %.0f", name, cpuSeconds(l.ComponentPid(name)))
	}
	fmt.Print("\n\n")
	ms := func(s editStats, percent int) float64 { return float64(quantile(s.took, percent).Milliseconds()) }
	return conclusions{
		{"p50 of an edit, ms", ms(calm, 50), 100, false},
		{"p99 of an edit, ms", ms(calm, 99), 1000, false},
		{"p50 beside a hot Application, ms", ms(beside, 50), 100, false},
		{"p99 beside a hot Application, ms", ms(beside, 99), 1000, false},
		{"requests per edit", float64(calm.requests+beside.requests) / float64(edits), 6, false}, // an apply, an Event, and the status as Pods are replaced
		{"edits never applied", float64(edits - len(calm.took) - len(beside.took)), 0, true},
		{"queued at the end", queued, 0, true},
		{"requests while idle", float64(len(sent)), 0, true},
		{"goroutines / before", after.goroutines / before.goroutines, 1.1, true},
		{"open files and connections / before", after.files / before.files, 1.1, true},
		{"live heap / before", after.heap / before.heap, 1.1, true},
		{"resident memory / before", float64(after.resident) / float64(before.resident), 1.1, false},
	}.write(os.Stdout)
}

// cpuSeconds returns the CPU time of a process. The process that uses the most is the bottleneck of the load test.
func cpuSeconds(pid int) float64 {
	used, _ := compare.ProcessorTime(pid) // 0 if it is unavailable
	return used.Seconds()
}

// conclusion is a measured value of the load test, with its upper limit.
type conclusion struct {
	name         string
	value, limit float64
	strict       bool // the value is machine-independent, so exceeding the limit is an error
}

type conclusions []conclusion

// write prints the conclusions as a table, and returns an error if a strict limit is exceeded.
func (all conclusions) write(to io.Writer) (err error) {
	table := tabwriter.NewWriter(to, 0, 0, 1, ' ', 0)
	fmt.Fprintln(table, "| operator metric\t| measured\t| goal\t|\t|\n| ---\t| ---\t| ---\t| ---\t|")
	for _, c := range all {
		verdict := "met"
		if c.value > c.limit {
			verdict = "not met"
			if c.strict {
				err = errors.Join(err, fmt.Errorf("%s: got %.4g, want at most %.4g", c.name, c.value, c.limit))
			}
		}
		fmt.Fprintf(table, "| %s\t| %.4g\t| ≤ %.4g\t| %s\t|\n", c.name, c.value, c.limit, verdict)
	}
	return errors.Join(table.Flush(), err)
}
