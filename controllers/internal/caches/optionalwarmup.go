package caches

import (
	"context"

	"golang.org/x/sync/errgroup"

	"mycompany.io/application-operator/applyconfigs/desired"
)

// maxConcurrentWarmups bounds the namespaces in which the caches of one kind are filled at a time.
const maxConcurrentWarmups = 16

// optionalWarmup starts the optional kinds on every replica.
type optionalWarmup struct{ kinds *optionalKinds }

// NeedLeaderElection implements manager.LeaderElectionRunnable.
func (optionalWarmup) NeedLeaderElection() bool { return false }

// Start implements manager.Runnable.
func (w optionalWarmup) Start(ctx context.Context) error {
	defer w.kinds.end()
	for kind := range w.kinds.kinds {
		go w.kinds.warmUp(ctx, kind)
	}
	<-ctx.Done()
	return nil
}

// warmUp tries once to start a kind in each namespace.
func (o *optionalKinds) warmUp(ctx context.Context, kind *desired.Kind) {
	logFailure := func(err error) {
		o.mgr.GetLogger().Info("Not watching an optional kind until an Application uses it", "kind", kind.Kind, "cause", err.Error())
	}

	// A kind that the cluster does not serve would repeat the discovery for each namespace.
	if _, err := o.mgr.GetRESTMapper().RESTMapping(kind.GroupKind(), kind.Version); err != nil {
		logFailure(err)
		return
	}

	// A failure cancels no other namespace. Only the first is logged, because a kind is often forbidden in all of them.
	var starts errgroup.Group
	starts.SetLimit(maxConcurrentWarmups)
	for namespace := range o.kinds[kind] {
		starts.Go(func() error {
			_, err := o.Start(ctx, kind, namespace)
			return err
		})
	}
	if err := starts.Wait(); err != nil {
		logFailure(err)
	}
}
