package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strconv"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/bench/compare"
	"mycompany.io/application-operator/test/bench/workload"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

const (
	// The operator counts as idle if it uses less than idleCPU within idleInterval.
	idleInterval = 5 * time.Second
	idleCPU      = 20 * time.Millisecond
	// watchPolicy is an audit policy that logs only the operator's lists and watches.
	watchPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules: [{level: Metadata, users: ['` + harness.OperatorUser + `'], verbs: [list, watch]}, {level: None}]`
)

// capacitySide is a build of the operator, and its way to list. An empty binary means the working tree.
type capacitySide struct {
	name, binary string
	streamsLists bool
}

var shippedSide = capacitySide{name: "operator", streamsLists: true}

// measureCapacity measures the operator's memory with typical Applications that have had ten releases. One cluster grows through
// the sizes, and each side runs on the same objects.
func measureCapacity(ctx context.Context, sizes, baseline string) error {
	counts, err := numbers(sizes)
	if err != nil {
		return fmt.Errorf("-sizes: %w", err)
	}
	slices.Sort(counts)
	sides := []capacitySide{shippedSide, {name: "operator without streamed lists"}}
	if baseline != "" {
		sides = append(sides, capacitySide{name: "baseline", binary: baseline, streamsLists: true})
	}

	return withTestbed(ctx, harness.Options{AuditPolicy: watchPolicy}, func(ctx context.Context, b *testbed) error {
		fmt.Println("| typical Applications | side | peak after a start, MiB | through a restart of the API server | its CPU, s | live heap, MiB |")
		fmt.Println("| --- | --- | --- | --- | --- | --- |")
		existing := 0
		for _, count := range counts {
			if err := b.createTypical(ctx, existing, count); err != nil {
				return fmt.Errorf("creating %d typical Applications: %w", count, errors.Join(err, b.OperatorFailure()))
			}
			existing = count
			for _, side := range sides {
				if err := b.measureSide(ctx, side, count); err != nil {
					return fmt.Errorf("%s with %d typical Applications: %w", side.name, count, errors.Join(err, b.OperatorFailure()))
				}
			}
		}
		return nil
	})
}

// measureSide runs a new process through a restart of the API server, and prints its row.
func (b *testbed) measureSide(ctx context.Context, side capacitySide, count int) error {
	profiler, err := b.ReserveAddress()
	if err != nil {
		return err
	}
	started, err := b.peakAfter(ctx, func(ctx context.Context) error { return b.startSide(ctx, side, "--pprof-bind-address="+profiler) })
	if err != nil {
		return err
	}
	before, err := compare.ProcessorTime(b.OperatorPid())
	if err != nil {
		return err
	}
	relisted, err := b.peakAfter(ctx, b.restartAPIServer)
	if err != nil {
		return err
	}
	after, err := compare.ProcessorTime(b.OperatorPid())
	if err != nil {
		return err
	}

	// The profiler forces the garbage collection that measures the live heap.
	response, err := http.Get("http://" + profiler + "/debug/pprof/heap?gc=1")
	if err != nil {
		return err
	}
	response.Body.Close()
	heap, err := b.Metric(ctx, "go_gc_heap_live_bytes")
	if err != nil {
		return err
	}
	fmt.Printf("| %d | %s | %d | %d | %.1f | %.0f |\n", count, side.name, started>>20, relisted>>20, (after - before).Seconds(), heap/(1<<20))
	return b.StopOperator()
}

func (b *testbed) startSide(ctx context.Context, side capacitySide, flags ...string) error {
	if err := b.UseReleaseBuild(ctx, true); err != nil {
		return err
	}
	if side.binary != "" {
		b.UseBinary(side.binary)
	}

	// The operator inherits the environment.
	const gate = "KUBE_FEATURE_WatchListClient"
	if err := os.Setenv(gate, strconv.FormatBool(side.streamsLists)); err != nil {
		return err
	}
	defer os.Unsetenv(gate)
	return b.StartOperator(ctx, flags...)
}

// peakAfter runs a step, waits until the operator is idle, and returns the peak resident memory of its process, in bytes.
func (b *testbed) peakAfter(ctx context.Context, step func(context.Context) error) (int64, error) {
	if err := step(ctx); err != nil {
		return 0, err
	}

	// No metric shows that a list is in progress, so observe the CPU time.
	var before time.Duration
	err := wait.PollUntilContextTimeout(ctx, idleInterval, settleTimeout, true, func(context.Context) (bool, error) {
		now, err := compare.ProcessorTime(b.OperatorPid())
		used := now - before
		before = now
		return used < idleCPU, err
	})
	if err != nil {
		return 0, err
	}
	_, peak, err := b.resident()
	return peak, err
}

// createTypical adds typical Applications with ten releases to the existing ones, until there are count. It leaves the operator stopped.
func (b *testbed) createTypical(ctx context.Context, existing, count int) error {
	keyOf := func(i int) client.ObjectKey {
		return client.ObjectKey{Namespace: b.namespace, Name: fmt.Sprint("checkout-", i)}
	}
	create := func(ctx context.Context, c client.Client, key client.ObjectKey) error {
		app, err := workload.Typical(key.Namespace, key.Name)
		if err != nil {
			return err
		}
		return c.Create(ctx, app, client.FieldOwner("kubectl-client-side-apply"))
	}

	for _, write := range []func(context.Context, client.Client, client.ObjectKey) error{create, workload.AddReleases} {
		writing, writeCtx := errgroup.WithContext(ctx)
		writing.SetLimit(8)
		for i := existing; i < count; i++ {
			writing.Go(func() error { return write(writeCtx, b.Client, keyOf(i)) })
		}
		if err := writing.Wait(); err != nil {
			return err
		}
		if err := b.startSide(ctx, shippedSide); err != nil {
			return err
		}
		if err := errors.Join(b.waitUntilSettled(ctx), b.StopOperator()); err != nil {
			return err
		}
	}
	return workload.CheckReleases(ctx, b.Client, keyOf(count-1))
}

// restartAPIServer kills and starts the API server, and waits until the operator has begun to list all that it watches again.
func (b *testbed) restartAPIServer(ctx context.Context) error {
	watched, err := b.listedSince(b.begin, isStreamedList)
	if err != nil {
		return err
	}
	if watched.Len() == 0 {
		return errors.New("the API server does not stream lists")
	}

	// A watch can resume without a list if nothing was written after its last event. Real clusters are never that quiet.
	if _, err := b.CreateNamespace(ctx); err != nil {
		return err
	}
	mark, err := b.Audit().Mark()
	if err != nil {
		return err
	}
	if err := b.StopAPIServer(); err != nil {
		return err
	}
	if err := b.StartAPIServer(ctx); err != nil {
		return err
	}

	return wait.PollUntilContextTimeout(ctx, time.Second, settleTimeout, true, func(context.Context) (bool, error) {
		listed, err := b.listedSince(mark, cluster.Any(isStreamedList, cluster.WithVerb("list")))
		return listed.IsSuperset(watched), err
	})
}

// listedSince returns the resources, each with its label selector, that the operator's cache has begun to list.
func (b *testbed) listedSince(mark cluster.Mark, isList cluster.Filter) (sets.Set[string], error) {
	requests, err := b.Audit().Since(mark, cluster.ByUser(harness.OperatorUser), cluster.WithCode(http.StatusOK), isList)
	collections := sets.New[string]()
	for _, request := range requests {
		collections.Insert(request.ObjectRef.Resource + "?" + request.Query().Get("labelSelector"))
	}
	return collections, err
}

func isStreamedList(e cluster.Event) bool { return e.Query().Get("sendInitialEvents") == "true" }
