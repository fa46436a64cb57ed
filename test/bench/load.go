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

// minutes is how long Applications are edited.
var minutes = 10

const (
	// tenth: so many Applications are edited a minute, and there are so many in each namespace with a trouble of its own.
	tenth = 10
	// pauseOfHot is what the hot Application has between two edits.
	pauseOfHot = 50 * time.Millisecond
	// silence is how long nothing happens in the end.
	silence = time.Minute
	// loadPolicy leaves out the control plane's own requests, which are many.
	loadPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules: [{level: Metadata, users: [admin, '` + harness.OperatorUser + `']}, {level: None}]`
)

// load is a bed on which all is well in one namespace, and not in others.
type load struct {
	*bed

	size     int
	troubled []*bed // whose Applications can't be in sync
	hot      *bed   // with one Application, which is edited all the time
}

// measureLoad edits Applications on the full control plane: at first beside some that fail, and then beside a hot one as well.
func measureLoad(ctx context.Context, sizes string) error {
	counts, err := numbers(sizes)
	for _, size := range counts {
		err = errors.Join(err, on(ctx, harness.Options{Controllers: true, AuditPolicy: loadPolicy}, func(ctx context.Context, b *bed) error {
			b.ready = metav1.ConditionTrue
			l := &load{bed: b, size: size}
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

// populate creates all Applications, and waits until each is as it can be.
func (l *load) populate(ctx context.Context) (err error) {
	places := make([]bed, 4)
	for i := range places {
		places[i] = *l.bed
		if places[i].namespace, err = l.CreateNamespace(ctx); err != nil {
			return err
		}
	}
	failing, full, terminating := &places[0], &places[1], &places[2]
	l.troubled, l.hot = []*bed{failing, full, terminating}, &places[3]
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
	if _, err := l.KeepApplications(ctx, terminating.namespace); err != nil {
		return err
	}
	if err := l.Client.Delete(ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: terminating.namespace}}); err != nil {
		return err
	}
	return l.rest(ctx)
}

// rest waits until nothing is queued, and all Applications are in sync but those that can't be.
func (l *load) rest(ctx context.Context) error {
	for _, place := range append([]*bed{l.hot, l.bed}, l.troubled...) {
		if err := place.settled(ctx); err != nil {
			return err
		}
	}
	return nil
}

// heat edits an Application again and again. Nothing rolls out: it is the operator that has to work.
func (b *bed) heat(ctx context.Context, end time.Time) error {
	ticks := time.NewTicker(pauseOfHot)
	defer ticks.Stop()
	for i := 0; time.Now().Before(end); i++ {
		if err := b.applyOne(ctx, "hot", fmt.Sprintf("{image: '%s', deployment: {metadata: {annotations: {edit: '%d'}}}}", workload.Image, i)); err != nil {
			return err
		}
		<-ticks.C
	}
	return nil
}

// stretch is half of the time in which Applications are edited.
type stretch struct {
	edits    int
	took     []time.Duration // from an edit to the write of its Deployment
	requests int             // of the operator, for the edited Applications
}

// edit edits the Applications one after the other, beginning with the one of a number, and waits until the operator is done.
func (l *load) edit(ctx context.Context, first int, hot bool) (s stretch, err error) {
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
		writing.Go(func() error { return l.hot.heat(writes, end) })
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
	if err := l.rest(ctx); err != nil {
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

// conclude waits for what happens at rest, and prints everything that was found.
func (l *load) conclude(ctx context.Context, before usage, calm, beside stretch) error {
	mark, err := l.Audit().Mark()
	if err != nil {
		return err
	}
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(silence):
	}
	after, err := l.usage(ctx)
	if err != nil {
		return err
	}
	queued, err := l.Metric(ctx, "workqueue_depth")
	if err != nil {
		return err
	}
	var retries []cluster.Filter // some minutes apart, which is as it should be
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
	fmt.Printf("\n%d Applications, %d edits of %d planned. Processor time, in seconds: operator %.0f", l.size, edits, l.size*minutes/tenth, computed(l.OperatorPid()))
	for _, name := range []string{"kube-apiserver", "etcd", "kube-controller-manager", "kube-scheduler", "kwok"} {
		fmt.Printf(", %s %.0f", name, computed(l.ComponentPid(name)))
	}
	fmt.Print("\n\n")
	ms := func(s stretch, percent int) float64 { return float64(quantile(s.took, percent).Milliseconds()) }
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

// computed returns for how many seconds a process has been computing: whichever did the most limits the load.
func computed(pid int) float64 {
	used, _ := compare.ProcessorTime(pid) // 0 if it can't be told
	return used.Seconds()
}

// conclusion is a figure and what it may be at most.
type conclusion struct {
	what        string
	value, most float64
	firm        bool // it does not depend on the machine
}

type conclusions []conclusion

// write writes a table, and returns an error if a firm goal is not met.
func (all conclusions) write(to io.Writer) (err error) {
	table := tabwriter.NewWriter(to, 0, 0, 1, ' ', 0)
	fmt.Fprintln(table, "| operator metric\t| measured\t| goal\t|\t|\n| ---\t| ---\t| ---\t| ---\t|")
	for _, c := range all {
		verdict := "met"
		if c.value > c.most {
			verdict = "not met"
			if c.firm {
				err = errors.Join(err, fmt.Errorf("%s: got %.4g, want at most %.4g", c.what, c.value, c.most))
			}
		}
		fmt.Fprintf(table, "| %s\t| %.4g\t| ≤ %.4g\t| %s\t|\n", c.what, c.value, c.most, verdict)
	}
	return errors.Join(table.Flush(), err)
}
