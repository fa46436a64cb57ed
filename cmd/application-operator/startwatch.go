package main

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/client-go/metadata"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/manager"
)

// startCheckInterval is how often the operator checks its permissions again until it is ready.
const startCheckInterval = 10 * time.Second

// readinessRecorder is a manager that also keeps its readiness checks, because a manager only serves them over HTTP.
type readinessRecorder struct {
	manager.Manager

	checks []healthz.Checker
}

// AddReadyzCheck implements manager.Manager.
func (r *readinessRecorder) AddReadyzCheck(name string, check healthz.Checker) error {
	r.checks = append(r.checks, check)
	return r.Manager.AddReadyzCheck(name, check)
}

func (r *readinessRecorder) isReady(ctx context.Context) bool {
	request := new(http.Request).WithContext(ctx)
	return !slices.ContainsFunc(r.checks, func(check healthz.Checker) bool { return check(request) != nil })
}

// startWatch ends a start that cannot finish. The caches sync for all namespaces or for none, so a namespace that loses
// its permissions after the preflight would keep the operator from serving the others. A timeout could not tell that
// from a large cluster.
type startWatch struct {
	client metadata.Interface
	// configured are the namespaces of the flag, and watched are those of them that have passed the preflight.
	configured, watched []string
	isReady             func(context.Context) bool
}

// guard calls start, and cancels its context if the start cannot finish.
func (w startWatch) guard(ctx context.Context, start func(context.Context) error) error {
	group, ctx := errgroup.WithContext(ctx)
	group.Go(func() error { return w.run(ctx) })
	group.Go(func() error { return start(ctx) })
	return group.Wait()
}

// run returns an error if a restart would serve a namespace that this start cannot. It returns nil once the operator is
// ready, or ctx is done.
func (w startWatch) run(ctx context.Context) error {
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(startCheckInterval):
		}
		if w.isReady(ctx) {
			return nil
		}
		if lost := w.findLost(ctx); len(lost) > 0 && !w.isReady(ctx) {
			return fmt.Errorf("the operator has lost its permissions in these namespaces during its start: %s. "+
				"It exits on purpose, and watches the other namespaces after the restart", strings.Join(lost, ", "))
		}
	}
}

// findLost returns the watched namespaces that now deny the operator. It returns none if no namespace is left to serve,
// because the caches retry sooner than the kubelet restarts a container.
func (w startWatch) findLost(ctx context.Context) []string {
	denials, err := lastingDenials(ctx, w.configured, func(namespace string) error { return checkNamespace(ctx, w.client, namespace) })
	if err != nil || len(denials) == len(w.configured) {
		return nil
	}
	return slices.DeleteFunc(slices.Clone(w.watched), func(namespace string) bool { return denials[namespace] == nil })
}
