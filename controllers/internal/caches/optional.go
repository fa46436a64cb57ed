package caches

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/metadata"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/controllers/internal/child"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

const (
	// startTimeout bounds the first list of an optional kind.
	startTimeout = 30 * time.Second
	// attemptInterval is the minimum time between two attempts to start a kind. Until then, all Applications get the
	// last failure.
	attemptInterval = time.Second
	// stopGracePeriod is the time from the end of a kind's watch until its users are woken. An API server that is
	// starting answers 403 until it has loaded the roles, and healthy Applications must not report that.
	stopGracePeriod = 10 * time.Second
)

type workQueue = workqueue.TypedRateLimitingInterface[reconcile.Request]

// optionalKinds gives each optional kind its own caches. In the manager's cache, one informer that cannot list would
// block all other informers, and the readiness check. If the operator watches a list of namespaces, each of them has its own
// caches too, so that a namespace that is deleted or lacks a permission does not affect the others.
//
// Each kind is tried once when the manager starts, so that a standby replica has warm caches too. After that, it is
// tried again only when an Application that uses it is retried, so an unused kind causes no requests.
type optionalKinds struct {
	mgr          ctrl.Manager
	applications client.Reader
	// kinds has an entry for each optional kind and watched namespace. A cluster-wide operator has only metav1.NamespaceAll.
	kinds map[*desired.Kind]map[string]*optionalKind
	// lifetime is canceled when the manager stops.
	lifetime context.Context //nolint:containedctx // caches that a reconcile starts must outlive it
	end      context.CancelFunc
	// queue is the controller's work queue. It is set before leading is closed.
	queue   priorityqueue.PriorityQueue[reconcile.Request]
	leading chan struct{}
}

// optionalKind is the state of one kind in one namespace, or in all namespaces.
type optionalKind struct {
	*desired.Row

	namespace string
	running   atomic.Pointer[child.Caches]
	// starting serializes the attempts to start the caches, and guards failure and failedAt.
	starting sync.Mutex
	failure  error
	failedAt time.Time
}

func newOptionalKinds(mgr ctrl.Manager, applications client.Reader, namespaces []string) *optionalKinds {
	if len(namespaces) == 0 {
		namespaces = []string{metav1.NamespaceAll}
	}
	o := &optionalKinds{
		mgr: mgr, applications: applications, kinds: map[*desired.Kind]map[string]*optionalKind{}, leading: make(chan struct{}),
	}
	o.lifetime, o.end = context.WithCancel(context.Background())
	for _, row := range desired.Table {
		if !row.IsOptional() {
			continue
		}
		o.kinds[row.Kind] = map[string]*optionalKind{}
		for _, namespace := range namespaces {
			o.kinds[row.Kind][namespace] = &optionalKind{Row: row, namespace: namespace}
		}
	}
	return o
}

// find returns the state of a kind that covers a namespace, or nil if the operator does not watch that namespace.
func (o *optionalKinds) find(kind *desired.Kind, namespace string) *optionalKind {
	return cmp.Or(o.kinds[kind][namespace], o.kinds[kind][metav1.NamespaceAll])
}

// watch is the controller's event source for the optional kinds. It stores the work queue, to which the caches send
// their events.
func (o *optionalKinds) watch(_ context.Context, q workQueue) error {
	withPriorities, ok := q.(priorityqueue.PriorityQueue[reconcile.Request])
	if !ok {
		return fmt.Errorf("the work queue %T has no priorities", q)
	}
	o.queue = withPriorities
	close(o.leading)
	return nil
}

// Running implements child.OptionalKinds.
func (o *optionalKinds) Running(kind *desired.Kind, namespace string) *child.Caches {
	k := o.find(kind, namespace)
	if k == nil {
		return nil
	}
	return k.running.Load()
}

// Start implements child.OptionalKinds.
func (o *optionalKinds) Start(ctx context.Context, kind *desired.Kind, namespace string) (*child.Caches, error) {
	k := o.find(kind, namespace)
	if k == nil {
		return nil, fmt.Errorf("the operator does not watch the namespace %s", namespace)
	}
	k.starting.Lock()
	defer k.starting.Unlock()
	if caches := k.running.Load(); caches != nil {
		return caches, nil
	}
	if k.failure == nil || time.Since(k.failedAt) >= attemptInterval {
		ctx, cancel := context.WithTimeout(ctx, startTimeout)
		defer cancel()
		k.failure = o.probe(ctx, kind, k.namespace)
		if k.failure == nil {
			k.failure = o.run(ctx, k)
		}
		if meta.IsNoMatchError(k.failure) || apierrors.IsNotFound(k.failure) {
			k.failure = outcome.ErrKindMissing
		}
		k.failedAt = time.Now()
	}
	if caches := k.running.Load(); caches != nil || k.failure != nil {
		return caches, k.failure
	}
	return nil, errStopped
}

var errStopped = errors.New("the watch has ended")

// probe checks that the API server serves a kind, and that the operator may list and watch it.
func (o *optionalKinds) probe(ctx context.Context, kind *desired.Kind, namespace string) error {
	mapping, err := o.mgr.GetRESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
	if err != nil {
		return err
	}
	objects, err := metadata.NewForConfigAndClient(o.mgr.GetConfig(), o.mgr.GetHTTPClient())
	if err != nil {
		return err
	}
	resource := objects.Resource(mapping.Resource).Namespace(namespace)
	list, err := resource.List(ctx, metav1.ListOptions{Limit: 1})
	if err != nil {
		return err
	}
	watcher, err := resource.Watch(ctx, metav1.ListOptions{ResourceVersion: list.ResourceVersion})
	if err != nil {
		return err
	}
	watcher.Stop()
	return nil
}

// run starts the caches of a kind and waits for them. They stop if the kind or the right to watch it is removed.
func (o *optionalKinds) run(ctx context.Context, k *optionalKind) (err error) {
	lifetime, stop := context.WithCancelCause(o.lifetime)
	ctx, abort := context.WithCancel(ctx)
	defer abort()
	context.AfterFunc(lifetime, abort)
	defer func() {
		if err != nil {
			stop(err)
			err = context.Cause(lifetime)
		}
	}()
	onError := func(ctx context.Context, reflector *toolscache.Reflector, err error) {
		if apierrors.IsForbidden(err) || apierrors.IsNotFound(err) {
			stop(err)
		} else {
			toolscache.DefaultWatchErrorHandler(ctx, reflector, err)
		}
	}

	// Start one cache for the objects with the operator's label, and one for the metadata of all others.
	var namespaces []string
	if k.namespace != metav1.NamespaceAll {
		namespaces = []string{k.namespace}
	}
	start := func(object client.Object, by cache.ByObject) (cache.Cache, error) {
		c, err := cache.New(o.mgr.GetConfig(), cache.Options{
			Scheme: o.mgr.GetScheme(), Mapper: o.mgr.GetRESTMapper(), HTTPClient: o.mgr.GetHTTPClient(), DefaultNamespaces: ForNamespaces(namespaces),
			DefaultLabelSelector: by.Label, DefaultTransform: by.Transform, DefaultWatchErrorHandler: onError, NewInformer: NewInformer,
		})
		if err == nil {
			_, err = c.GetInformer(ctx, object, cache.BlockUntilSynced(false))
		}
		if err != nil {
			return nil, err
		}
		go func() { stop(c.Start(lifetime)) }()
		if !c.WaitForCacheSync(ctx) {
			return nil, fmt.Errorf("filling the cache of %s: %w", k.Kind.Kind, ctx.Err())
		}
		return c, nil
	}
	own, err := start(k.Kind.New(), cache.ByObject{Label: OwnSelector(), Transform: StubOversized})
	if err != nil {
		return err
	}
	foreign, err := start(k.Kind.Metadata(), foreignObjects())
	if err != nil {
		return err
	}
	caches := &child.Caches{Own: own, Foreign: foreign}
	byName := &handler.EnqueueRequestForObject{}
	k.running.Store(caches)

	// Once this replica leads, send the events of both caches to the work queue until they stop.
	go func() {
		select {
		case <-lifetime.Done():
			k.running.CompareAndSwap(caches, nil)
			return
		case <-o.leading:
		}
		if err := errors.Join(
			source.Kind(own, client.Object(k.Kind.New()), byName).Start(lifetime, o.queue),
			source.Kind(foreign, client.Object(k.Kind.Metadata()), byName, relevantForeignUpdates()).Start(lifetime, o.queue),
		); err != nil {
			stop(err)
		}
		o.wakeUsers(k)
		<-lifetime.Done()
		k.running.CompareAndSwap(caches, nil)
		o.wakeUsersUnlessRestarted(k)
	}()
	return nil
}

// wakeUsersUnlessRestarted wakes the users of a stopped kind after the grace period. Their reconciles start its caches
// again, or report why that fails.
func (o *optionalKinds) wakeUsersUnlessRestarted(k *optionalKind) {
	select {
	case <-o.lifetime.Done():
		return
	case <-time.After(stopGracePeriod):
	}
	if k.running.Load() == nil {
		o.wakeUsers(k)
	}
}

// wakeUsers enqueues the Applications that use a kind, so that they report its new state. Every start of the operator
// calls it, so it uses the priority of a resync, which lets edits go first.
func (o *optionalKinds) wakeUsers(k *optionalKind) {
	apps := &v1alpha1.ApplicationList{}
	if o.lifetime.Err() != nil || o.applications.List(o.lifetime, apps, client.InNamespace(k.namespace), client.UnsafeDisableDeepCopy) != nil {
		return // the manager is stopping
	}
	for i := range apps.Items {
		if app := &apps.Items[i]; k.InUse(app) {
			request := reconcile.Request{NamespacedName: client.ObjectKeyFromObject(app)}
			o.queue.AddWithOpts(priorityqueue.AddOpts{Priority: new(handler.LowPriority)}, request)
		}
	}
}
