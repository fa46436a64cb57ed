package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/wait"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/bench/workload"
	"mycompany.io/application-operator/test/support/harness"
)

// many is the size of the largest population of ordinary Applications.
var many = 5000

// largest is the number of objects in the populations of maximum-size objects.
const largest = 200

// nameFilter selects the populations whose names contain it.
var nameFilter string

// population is a set of objects with which the operator's memory is measured.
type population struct {
	name  string
	count int
	spec  func() string
	// posted creates the Applications by POST, because they cannot be sent in an apply.
	posted bool
	// foreign creates Deployments without an Application, instead of Applications.
	foreign bool
	// owners is the initial managedFields of posted Applications.
	owners []metav1.ManagedFieldsEntry
	// before, if not nil, runs before the operator starts.
	before func(ctx context.Context, b *testbed) error
}

func (p population) write(ctx context.Context, b *testbed) error {
	if p.foreign {
		return b.createLabelled(ctx, p.count, make([]string, maxObjectBytes/2))
	}
	if p.posted {
		return b.create(ctx, "app", p.count, p.spec(), p.owners...)
	}
	return b.apply(ctx, "app", p.count, p.spec())
}

// maxObjectBytes is about the most content that a user can fit into one object, given etcd's size limit.
const maxObjectBytes = 1_400_000

var longArguments = strings.Repeat(`"`+strings.Repeat("a", 97)+`",`, maxObjectBytes/100)

func populations() []population {
	same := func(spec string) func() string { return func() string { return spec } }
	return []population{
		{name: "no Application", spec: same(workload.Ordinary)},
		{name: "ordinary", count: 1000, spec: same(workload.Ordinary)},
		{name: "ordinary", count: many, spec: same(workload.Ordinary)},
		{name: "paused", count: 1000, spec: same(`{image: 'registry.example/web:1', paused: true}`)},
		{name: "under an exhausted quota", count: 1000, spec: same(workload.Ordinary), before: func(ctx context.Context, b *testbed) error { return b.exhaustQuota(ctx) }},
		{name: "largest: Deployments of others with the operator's label and 700,000 empty arguments", count: largest, foreign: true},
		{name: "largest: Applications with 460,000 empty arguments", count: 20, posted: true, spec: func() string {
			return `{"image": "a", "args": [` + strings.Repeat(`"",`, 460_000) + `""]}`
		}},
		{name: "largest: Applications with 1.4 MB of arguments, and their Deployments", count: largest, posted: true, spec: func() string {
			return `{"image": "a", "args": [` + strings.Repeat(`"`+strings.Repeat("a", 997)+`",`, maxObjectBytes/1000) + `""]}`
		}},
		{name: "of 1.4 MB, arguments", count: 12, spec: func() string {
			return `{image: a, deployment: {spec: {template: {spec: {containers: [{name: app, args: [` +
				longArguments + `]}]}}}}}`
		}},
		{name: "of 1.4 MB, paused", count: 12, spec: func() string {
			return `{image: a, paused: true, deployment: {spec: {template: {spec: {containers: [{name: app, args: [` +
				longArguments + `]}]}}}}}`
		}},
		{name: "of 1.4 MB, nothing in them", count: 12, spec: func() string {
			return `{image: a, deployment: {spec: {template: {spec: {tolerations: [` + strings.Repeat("{},", maxObjectBytes/3) + `]}}}}}`
		}},
		{name: "of 1.4 MB, variables with their owners", count: 12, spec: func() string {
			var env strings.Builder
			for i := 0; env.Len() < maxObjectBytes/3; i++ {
				fmt.Fprintf(&env, `{name: V%d, value: "%d"},`, i, i)
			}
			return `{image: a, deployment: {spec: {template: {spec: {containers: [{name: app, env: [` + env.String() + `]}]}}}}}`
		}},
		{name: "with a name of 1.4 MB", count: 12, posted: true, spec: func() string {
			return `{"image": "a", "deployment": {"spec": {"` + strings.Repeat("x", maxObjectBytes) + `": 1}}}`
		}},
		{name: "with 1.4 MB of made-up managedFields", count: 12, posted: true, owners: fakeManagedFields(v1alpha1.SchemeGroupVersion, "status", maxObjectBytes), spec: same(`{"image": "a", "deletionPolicy": "Orphan"}`)},
		{name: "whose Deployments have as many made-up managedFields as are read", count: 12, spec: same(`{image: b}`), before: func(ctx context.Context, b *testbed) error {
			return b.createAdoptable(ctx, "app", 12, fakeManagedFields(appsv1.SchemeGroupVersion, "spec", 500_000))
		}},
	}
}

// fakeManagedFields returns a managedFields entry of about size bytes, with deeply nested fields under the top-level field part.
func fakeManagedFields(version schema.GroupVersion, part string, size int) []metav1.ManagedFieldsEntry {
	nested := strings.Repeat(`{"f:a":`, 20) + "{}" + strings.Repeat("}", 20)
	fields := make([]string, size/(len(nested)+len(`"f:0000":,`)))
	for i := range fields {
		fields[i] = fmt.Sprintf(`"f:%04d":%s`, i, nested)
	}
	return []metav1.ManagedFieldsEntry{{
		Manager: "made-up", Operation: metav1.ManagedFieldsOperationApply, APIVersion: version.String(),
		FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(`{"f:` + part + `":{` + strings.Join(fields, ",") + "}}"),
	}}
}

// measureMemory measures the populations that nameFilter selects. sizes lists the numbers of typical Applications.
func measureMemory(ctx context.Context, sizes, baseline string) error {
	capacityName := "typical"
	if strings.Contains(capacityName, nameFilter) {
		if err := measureCapacity(ctx, sizes, baseline); err != nil {
			return err
		}
		fmt.Println()
	}
	selected := slices.DeleteFunc(populations(), func(p population) bool { return !strings.Contains(p.name, nameFilter) })
	if len(selected) == 0 {
		return nil
	}

	table := tabwriter.NewWriter(os.Stdout, 0, 0, 1, ' ', 0)
	fmt.Fprintln(table, "| Applications\t| count\t| peak, MiB\t| of the limit\t| restarted, MiB\t| live heap, MiB\t| live heap each, KiB\t| goroutines\t| watches\t|")
	fmt.Fprintln(table, "| ---\t| ---\t| ---\t| ---\t| ---\t| ---\t| ---\t| ---\t| ---\t|")
	defer table.Flush()
	var empty usage
	for _, p := range selected {
		u, err := measure(ctx, p)
		if err != nil {
			return fmt.Errorf("%d Applications %s: %w", p.count, p.name, err)
		}
		if p.count == 0 {
			empty = u
		}
		each := "-"
		if p.count > 0 {
			each = fmt.Sprintf("%.1f", (u.heap-empty.heap)/float64(p.count)/1024)
		}
		fmt.Fprintf(table, "| %s\t| %d\t| %d\t| %d %%\t| %d\t| %.1f\t| %s\t| %.0f\t| %d\t|\n", p.name, p.count,
			u.peak>>20, 100*u.peak/u.limit, u.resident>>20, u.heap/(1<<20), each, u.goroutines, u.watches)
		fmt.Fprintln(os.Stderr, "measured:", p.count, p.name)
	}
	return nil
}

// usage holds the operator's resource usage.
type usage struct {
	peak, resident int64   // bytes; peak covers both the creation of the objects and a restart
	limit          int64   // bytes
	heap           float64 // live bytes after the last garbage collection
	goroutines     float64
	files          float64 // open file descriptors, including connections
	watches        int
}

func measure(ctx context.Context, p population) (u usage, err error) {
	err = withTestbed(ctx, harness.Options{}, func(ctx context.Context, b *testbed) error {
		if p.before != nil {
			if err := p.before(ctx, b); err != nil {
				return err
			}
		}
		if err := b.StartOperator(ctx); err != nil {
			return err
		}
		if err := p.write(ctx, b); err != nil {
			return err
		}
		if p.count > 0 {
			if err := b.waitUntilSettled(ctx); err != nil {
				return err
			}
		}
		_, made, err := b.resident()
		if err != nil {
			return err
		}
		if err := b.RestartOperator(ctx); err != nil {
			return err
		}
		if p.count > 0 && !p.foreign {
			if err := b.AwaitAllReconciled(ctx); err != nil {
				return err
			}
		}
		if strings.HasPrefix(p.name, "largest") {
			if err := b.idle(ctx); err != nil {
				return err
			}
		}
		if u, err = b.usage(ctx); err != nil {
			return err
		}
		u.peak, u.limit = max(u.peak, made), b.memoryLimit
		u.watches, err = b.openWatches()
		return err
	})
	return u, err
}

// idle waits until no reconcile has finished for a few seconds. An empty work queue is not enough, because large objects
// wait outside the queue.
func (b *testbed) idle(ctx context.Context) error {
	last := -1.0
	return wait.PollUntilContextTimeout(ctx, 3*time.Second, settleTimeout, true, func(ctx context.Context) (bool, error) {
		before := last
		last, _ = b.Reconciles(ctx) // there is no such metric before the first reconcile
		return last-before < 1, nil
	})
}

// usage returns the operator's resource usage, except its watches. It takes a few minutes.
func (b *testbed) usage(ctx context.Context) (u usage, err error) {
	if u.resident, u.peak, err = b.resident(); err != nil {
		return u, err
	}
	if u.goroutines, err = b.Metric(ctx, "go_goroutines"); err != nil {
		return u, err
	}
	if u.files, err = b.Metric(ctx, "process_open_fds"); err != nil {
		return u, err
	}
	u.heap, err = b.liveHeap(ctx)
	return u, err
}

// liveHeap waits for two garbage collections and returns the size of the live heap. Go collects at least every two minutes.
func (b *testbed) liveHeap(ctx context.Context) (float64, error) {
	const collections = "go_gc_cycles_total_gc_cycles_total"
	begun, err := b.Metric(ctx, collections)
	if err != nil {
		return 0, err
	}
	var heap float64
	err = wait.PollUntilContextTimeout(ctx, 200*time.Millisecond, settleTimeout, true, func(ctx context.Context) (bool, error) {
		now, err := b.Metric(ctx, collections)
		if err != nil || now < begun+2 {
			return false, err
		}
		heap, err = b.Metric(ctx, "go_gc_heap_live_bytes")
		return true, err
	})
	return heap, err
}
