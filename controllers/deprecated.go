package controllers

import (
	"cmp"
	"context"
	"sync"

	"github.com/go-logr/logr"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/tools/events"
	"k8s.io/utils/clock"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Scope is the set of Applications that the manager's cache was limited to. The zero value means all.
//
// Deprecated: Use [Options.Namespaces], and set a label selector on the manager's cache only.
type Scope struct {
	// Namespaces are the watched namespaces. Empty means all.
	Namespaces []string
	// Selector is the label selector of the cache of Applications. The controller does not read it.
	Selector labels.Selector
}

// withDeprecated maps deprecated options to their replacements, and logs a warning for those that have none.
func (o Options) withDeprecated(logger logr.Logger) Options {
	if len(o.Namespaces) == 0 {
		o.Namespaces = o.Scope.Namespaces
	}
	if o.SeesNeighbours || len(o.TrustedNamespaces) > 0 {
		logger.Info("The options SeesNeighbours and TrustedNamespaces are deprecated and ignored; give each operator its own namespaces or label selector")
	}
	return o
}

// LeaseCache limits the cache of Leases to those of operators, in all namespaces.
//
// Deprecated: The controller no longer watches Leases. Remove this entry from the cache options.
func LeaseCache() cache.ByObject {
	named := cache.Config{FieldSelector: fields.OneTermEqualSelector(metav1.ObjectNameField, v1alpha1.LeaseName)}
	return cache.ByObject{Namespaces: map[string]cache.Config{cache.AllNamespaces: named}}
}

// Reconciler reconciles Applications with the default [Options]. It sets up no watches and registers no metrics. It reads
// Applications as the API's Go type, so it does not notice unknown fields.
//
// Deprecated: Use [SetupWithManager].
type Reconciler struct {
	// Client reads and writes objects. It is required.
	Client client.Client
	// APIReader reads from the API server. Default: Client.
	APIReader client.Reader
	// Recorder writes Events. By default they are discarded.
	Recorder events.EventRecorder
	// Clock provides the transition times of conditions. Default: the real clock.
	Clock clock.PassiveClock

	once     sync.Once
	delegate reconcile.Reconciler
}

// Reconcile makes the children of one Application match its spec, and updates its status.
func (r *Reconciler) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	r.once.Do(func() {
		reader := cmp.Or[client.Reader](r.APIReader, r.Client)
		r.delegate = newReconciler(dependencies{
			client: r.Client, apiReader: reader, foreign: reader,
			recorder: cmp.Or[events.EventRecorder](r.Recorder, &events.FakeRecorder{}),
			clock:    cmp.Or[clock.PassiveClock](r.Clock, clock.RealClock{}),
		}, new(Options{}.withDefaults()))
	})
	return r.delegate.Reconcile(ctx, req)
}
