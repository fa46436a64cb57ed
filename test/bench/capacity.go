package main

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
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
	// watchPolicy is an audit policy that logs only the operator's watches.
	watchPolicy = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules: [{level: Metadata, users: ['` + harness.OperatorUser + `'], verbs: [watch]}, {level: None}]`
)

// measureCapacity measures the operator's peak resident memory with typical Applications. One cluster grows through the sizes.
func measureCapacity(ctx context.Context, sizes string) error {
	counts, err := numbers(sizes)
	if err != nil {
		return fmt.Errorf("-sizes: %w", err)
	}
	slices.Sort(counts)
	return withTestbed(ctx, harness.Options{AuditPolicy: watchPolicy}, func(ctx context.Context, b *testbed) error {
		if err := b.StartOperator(ctx); err != nil {
			return err
		}
		fmt.Println("| typical Applications | peak once created, MiB | after a restart of the API server | of a restarted operator |")
		fmt.Println("| --- | --- | --- | --- |")
		existing := 0
		for _, count := range counts {
			steps := []func(context.Context) error{
				func(ctx context.Context) error { return b.createTypical(ctx, existing, count) },
				b.restartAPIServer,
				// The new process also keeps this size's peak out of the next row.
				func(ctx context.Context) error { return b.RestartOperator(ctx) },
			}
			fmt.Printf("| %d |", count)
			for _, step := range steps {
				peak, err := b.peakAfter(ctx, step)
				if err != nil {
					return fmt.Errorf("%d typical Applications: %w", count, errors.Join(err, b.OperatorFailure()))
				}
				fmt.Printf(" %d |", peak>>20)
			}
			fmt.Println()
			existing = count
		}
		return nil
	})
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

// createTypical adds typical Applications to the existing ones until there are count, and waits until they are reconciled.
func (b *testbed) createTypical(ctx context.Context, existing, count int) error {
	creating, createCtx := errgroup.WithContext(ctx)
	creating.SetLimit(8)
	for i := existing; i < count; i++ {
		creating.Go(func() error {
			app, err := workload.Typical(b.namespace, fmt.Sprint("checkout-", i))
			if err != nil {
				return err
			}
			return b.Client.Create(createCtx, app, client.FieldOwner("kubectl-client-side-apply"))
		})
	}
	if err := creating.Wait(); err != nil {
		return err
	}
	return b.waitUntilSettled(ctx)
}

// restartAPIServer kills and starts the API server, and waits until the operator has begun to list all that it watches again.
func (b *testbed) restartAPIServer(ctx context.Context) error {
	watched, err := b.listedSince(b.begin)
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
		listed, err := b.listedSince(mark)
		return listed.IsSuperset(watched), err
	})
}

// listedSince returns the resources, each with its label selector, that the operator's cache has begun to list.
func (b *testbed) listedSince(mark cluster.Mark) (sets.Set[string], error) {
	streamsList := func(e cluster.Event) bool { return e.Query().Get("sendInitialEvents") == "true" }
	requests, err := b.Audit().Since(mark, cluster.ByUser(harness.OperatorUser), cluster.WithCode(http.StatusOK), streamsList)
	collections := sets.New[string]()
	for _, request := range requests {
		collections.Insert(request.ObjectRef.Resource + "?" + request.Query().Get("labelSelector"))
	}
	return collections, err
}
