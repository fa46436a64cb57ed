package main

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"text/tabwriter"
	"time"

	"golang.org/x/sync/errgroup"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/bench/workload"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/contests"
	"mycompany.io/application-operator/test/support/harness"
)

// phaseDuration is the duration of each phase of the bystander benchmark.
var phaseDuration = 2 * time.Minute

const (
	appsPerContest = 10
	pause          = time.Second // between two writes of a competing client
	editInterval   = 500 * time.Millisecond
)

// measureBystander measures how long an edit of one Application takes to reach its Deployment: first in a quiet cluster,
// and then while other clients keep changing the children of other Applications. A third phase pauses those Applications,
// to separate the load of the competing clients from the load that the operator adds.
func measureBystander(ctx context.Context) error {
	return withTestbed(ctx, harness.Options{}, func(ctx context.Context, b *testbed) error {
		watching, err := client.NewWithWatch(b.Config(), client.Options{Scheme: b.Client.Scheme()})
		if err != nil {
			return err
		}
		arena := &contests.Arena{Environment: b.Environment, Namespace: b.namespace}
		flipper, err := arena.ServeFlipper(ctx)
		if err != nil {
			return err
		}
		defer flipper.Close(context.WithoutCancel(ctx))
		if err := b.StartOperator(ctx); err != nil {
			return err
		}
		if err := b.apply(ctx, "bystander", 1, workload.Ordinary); err != nil {
			return err
		}
		for _, c := range contests.All {
			if err := b.apply(ctx, c.Prefix, appsPerContest, c.Spec); err != nil {
				return err
			}
		}
		if err := b.waitUntilSettled(ctx); err != nil {
			return err
		}
		phases := []struct {
			name string
			run  func(ctx context.Context) ([]time.Duration, error)
		}{
			{"quiet", func(ctx context.Context) ([]time.Duration, error) { return b.edits(ctx, watching) }},
			{"competing writers", func(ctx context.Context) ([]time.Duration, error) { return b.editsDuring(ctx, watching, arena) }},
			{"competing writers, Applications paused", func(ctx context.Context) ([]time.Duration, error) {
				for _, c := range contests.All {
					if err := b.apply(ctx, c.Prefix, appsPerContest, strings.Replace(c.Spec, "{", "{paused: true, ", 1)); err != nil {
						return nil, err
					}
				}
				return b.editsDuring(ctx, watching, arena)
			}},
		}
		table := tabwriter.NewWriter(os.Stdout, 0, 0, 1, ' ', 0)
		fmt.Fprintln(table, "| phase\t| edits\t| p50, ms\t| p90, ms\t| p50 / quiet\t| p90 / quiet\t| the operator's writes\t|")
		fmt.Fprintln(table, "| ---\t| ---\t| ---\t| ---\t| ---\t| ---\t| ---\t|")
		var quiet []time.Duration
		for _, phase := range phases {
			mark, err := b.Audit().Mark()
			if err != nil {
				return err
			}
			took, err := phase.run(ctx)
			if err != nil {
				return fmt.Errorf("%s: %w", phase.name, err)
			}
			writes, err := b.OperatorWrites(mark, cluster.Except(cluster.Named("bystander-0")))
			if err != nil {
				return err
			}
			if quiet == nil {
				quiet = took
			}
			p50, p90 := quantile(took, 50), quantile(took, 90)
			fmt.Fprintf(table, "| %s\t| %d\t| %d\t| %d\t| %.2f\t| %.2f\t| %d\t|\n", phase.name, len(took), p50.Milliseconds(), p90.Milliseconds(),
				float64(p50)/float64(quantile(quiet, 50)), float64(p90)/float64(quantile(quiet, 90)), len(writes))
		}
		return table.Flush()
	})
}

func quantile(of []time.Duration, percent int) time.Duration {
	sorted := slices.Sorted(slices.Values(of))
	return sorted[(len(sorted)-1)*percent/100]
}

func (b *testbed) editsDuring(ctx context.Context, watching client.WithWatch, arena *contests.Arena) ([]time.Duration, error) {
	fighting, end := context.WithCancel(ctx)
	defer end()
	var running errgroup.Group
	for _, c := range contests.All {
		for i := range appsPerContest {
			running.Go(func() error { return c.Run(fighting, arena, fmt.Sprintf("%s-%d", c.Prefix, i), pause) })
		}
	}
	took, err := b.edits(ctx, watching)
	end()
	if failed := running.Wait(); err == nil {
		err = failed
	}
	return took, err
}

// edits repeatedly edits the bystander Application, and returns how long each edit took to reach its Deployment.
func (b *testbed) edits(ctx context.Context, watching client.WithWatch) ([]time.Duration, error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	deployments, err := watching.Watch(ctx, &appsv1.DeploymentList{}, client.InNamespace(b.namespace), client.MatchingFields{"metadata.name": "bystander-0"})
	if err != nil {
		return nil, err
	}
	defer deployments.Stop()
	var took []time.Duration
	for begun := time.Now(); time.Since(begun) < phaseDuration; {
		image := fmt.Sprintf("registry.example/web:%d", time.Now().UnixNano())
		written := time.Now()
		if err := b.apply(ctx, "bystander", 1, workload.OrdinaryWith(image)); err != nil {
			return nil, err
		}
		if err := waitForImage(ctx, deployments, image); err != nil {
			return nil, err
		}
		took = append(took, time.Since(written))
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(editInterval):
		}
	}
	return took, nil
}

// waitForImage waits until the watched Deployment has the image.
func waitForImage(ctx context.Context, deployments watch.Interface, image string) error {
	timeout := time.After(time.Minute)
	for {
		select {
		case <-ctx.Done():
			return ctx.Err()
		case <-timeout:
			return fmt.Errorf("the Deployment did not get image %s within a minute", image)
		case event, open := <-deployments.ResultChan():
			if !open {
				return fmt.Errorf("the watch ended")
			}
			if d, is := event.Object.(*appsv1.Deployment); is && d.Spec.Template.Spec.Containers[0].Image == image {
				return nil
			}
		}
	}
}
