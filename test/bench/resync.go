package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"text/tabwriter"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

const (
	resynced     = 4000 // Applications in the operator's initial queue
	resyncEdits  = 20
	resyncBegins = 100 // writes before the first edit
)

// measureResync measures edits behind the work that a start has queued: first with slow writes, and then with a long queue.
func measureResync(ctx context.Context, baseline string) error {
	if err := measureSlowWrites(ctx, baseline); err != nil {
		return err
	}
	return measureLongQueue(ctx)
}

// measureLongQueue measures how long an edit waits, in time and in the operator's other writes, behind a long queue. The queue
// comes from starting the operator with many Applications that each need a status write.
func measureLongQueue(ctx context.Context) error {
	return withTestbed(ctx, harness.Options{}, func(ctx context.Context, b *testbed) error {
		if err := b.create(ctx, "waiting", resynced, `{"image": "registry.example/web:1", "paused": true}`); err != nil {
			return err
		}
		// The client-side rate limit keeps the queue from draining quickly.
		if err := b.StartOperator(ctx, "--kube-api-qps=50"); err != nil {
			return err
		}
		if err := wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, settleTimeout, true, func(context.Context) (bool, error) {
			writes, err := b.OperatorWrites(b.begin)
			return len(writes) >= resyncBegins, err
		}); err != nil {
			return errors.Join(err, b.OperatorFailure())
		}
		list := &v1alpha1.ApplicationList{}
		if err := b.Client.List(ctx, list, client.InNamespace(b.namespace)); err != nil {
			return err
		}
		var took []time.Duration
		var between []int
		waiting := 0
		for i := range list.Items {
			if list.Items[i].Status.ObservedGeneration > 0 {
				continue
			}
			waiting++
			if len(took) == resyncEdits {
				continue
			}
			duration, writes, err := b.editAndWait(ctx, list.Items[i].Name)
			if err != nil {
				return err
			}
			took, between = append(took, duration), append(between, writes)
		}
		slices.Sort(between)
		table := tabwriter.NewWriter(os.Stdout, 0, 0, 1, ' ', 0)
		fmt.Fprintln(table, "| queued Applications\t| edits\t| p50, ms\t| p90, ms\t| earlier writes, p50\t| earlier writes, max\t|")
		fmt.Fprintln(table, "| ---\t| ---\t| ---\t| ---\t| ---\t| ---\t|")
		fmt.Fprintf(table, "| %d\t| %d\t| %d\t| %d\t| %d\t| %d\t|\n", waiting, len(took), quantile(took, 50).Milliseconds(), quantile(took, 90).Milliseconds(),
			between[(len(between)-1)/2], between[len(between)-1])
		return table.Flush()
	})
}

// editAndWait edits an Application. It returns the time until the status reports the new generation, and the number of the
// operator's writes for other Applications in that time.
func (b *testbed) editAndWait(ctx context.Context, name string) (time.Duration, int, error) {
	mark, err := b.Audit().Mark()
	if err != nil {
		return 0, 0, err
	}
	app := &v1alpha1.Application{}
	app.Namespace, app.Name = b.namespace, name
	begun := time.Now()
	if err := b.MergeYAML(ctx, "user", app, "{spec: {image: 'registry.example/web:2'}}"); err != nil {
		return 0, 0, err
	}
	err = wait.PollUntilContextTimeout(ctx, 10*time.Millisecond, settleTimeout, true, func(ctx context.Context) (bool, error) {
		err := b.Client.Get(ctx, client.ObjectKeyFromObject(app), app)
		return app.Status.ObservedGeneration == app.Generation, err
	})
	if err != nil {
		return 0, 0, err
	}
	took := time.Since(begun)
	others, err := b.OperatorWrites(mark, cluster.Except(cluster.Named(name)))
	return took, len(others), err
}
