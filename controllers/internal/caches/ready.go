package caches

import (
	"context"
	"errors"
	"net/http"
	"sync/atomic"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/applyconfigs/desired"
)

// readyTimeout bounds a readiness check. A cache that has synced responds at once.
const readyTimeout = 500 * time.Millisecond

// cachesSynced returns a readiness check that passes once the cache has synced. A cache only waits for the informers
// that it has, so the check first waits for the filler.
func cachesSynced(c cache.Cache, filler *cacheFiller) healthz.Checker {
	return func(req *http.Request) error {
		ctx, cancel := context.WithTimeout(req.Context(), readyTimeout)
		defer cancel()
		if !filler.hasStarted.Load() || !c.WaitForCacheSync(ctx) {
			return errors.New("the caches have not synced yet")
		}
		return nil
	}
}

// cacheFiller fills the caches of a replica that is not the leader, so that a failover needs no list request. It leaves
// the work queue empty, because edits would otherwise wait behind the backlog after a failover. It implements
// manager.LeaderElectionRunnable.
type cacheFiller struct {
	own, foreign cache.Cache
	// application is an empty Application in the form of the cache.
	application client.Object
	hasStarted  atomic.Bool
}

// NeedLeaderElection returns false, so that every replica fills its caches.
func (*cacheFiller) NeedLeaderElection() bool { return false }

// Start starts the informers, and does not wait for them to sync. An informer that fails here is started again once the
// replica is the leader.
func (f *cacheFiller) Start(ctx context.Context) error {
	fill := func(c cache.Cache, object client.Object) {
		if _, err := c.GetInformer(ctx, object, cache.BlockUntilSynced(false)); err != nil {
			log.FromContext(ctx).Error(err, "Cannot start a cache before this replica becomes the leader")
		}
	}
	fill(f.own, f.application)
	for _, child := range desired.Kinds {
		fill(f.own, child.New())
		fill(f.foreign, child.Metadata())
	}
	f.hasStarted.Store(true)
	return nil
}
