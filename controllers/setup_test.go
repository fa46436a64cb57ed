package controllers

import (
	"errors"
	"go/ast"
	"net/http"
	"net/http/httptest"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/client-go/rest"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/fixture"
)

func TestControllerName(t *testing.T) {
	// Metrics, alerts and the reporting controller of Events have it.
	if ControllerName != "application-operator" {
		t.Errorf("the controller is called %q", ControllerName)
	}
}

// TestCacheByObject: the caches hold the operator's own children, whole. A transform that saved memory by dropping
// managedFields would make every ownership fact vanish.
func TestCacheByObject(t *testing.T) {
	var kinds []string
	for object, by := range CacheByObject() {
		kind := reflect.TypeOf(object).Elem().Name()
		kinds = append(kinds, kind)
		if by.Transform != nil {
			t.Errorf("%s: the cache transforms what it holds", kind)
		}
		for namespace, config := range by.Namespaces {
			t.Errorf("%s: the cache has a configuration of its own for namespace %q: %v", kind, namespace, config)
		}
		if by.Field != nil || by.UnsafeDisableDeepCopy != nil {
			t.Errorf("%s: %+v", kind, by)
		}
		if got := by.Label.String(); got != "owner=application-operator" {
			t.Errorf("%s: the cache holds objects with %q", kind, got)
		}
		if !by.Label.Matches(labels.Set(v1alpha1.SelectorLabels("any"))) {
			t.Errorf("%s: the cache misses the operator's own children", kind)
		}
	}
	slices.Sort(kinds)
	if diff := cmp.Diff([]string{"Deployment", "Service"}, kinds); diff != "" {
		t.Errorf("caches with a limit (-want +got):\n%s", diff)
	}
}

// TestNoTransform is FR-35: it finds the other ways to strip what a cache holds, wherever the operator sets one up. The cache of
// foreign objects is no source of ownership, and the only one to be stripped.
func TestNoTransform(t *testing.T) {
	stripped := 0
	for _, name := range identifiers(t, ".", "application", "webhook", "internal/child", "internal/report", "../cmd/application-operator") {
		if name == "Transform" {
			stripped++
		}
		if stripped > 1 || strings.Contains(name, "Transform") && name != "Transform" || strings.Contains(name, "StripManagedFields") {
			t.Errorf("the operator uses %s: ownership is read from the managedFields of cached objects", name)
		}
	}
}

// TestManagedFieldsAreNeverSent: the API server takes them for a wish to reset them.
func TestManagedFieldsAreNeverSent(t *testing.T) {
	for _, name := range identifiers(t, "../cmd/application-operator", "../applyconfigs/desired") {
		if strings.Contains(name, "ManagedFields") {
			t.Errorf("%s where intents and caches are made", name)
		}
	}
}

// identifiers returns every identifier in the source of packages, tests left out.
func identifiers(t *testing.T, folders ...string) []string {
	t.Helper()
	var names []string
	for _, folder := range folders {
		for _, file := range fixture.Sources(t, folder) {
			ast.Inspect(file, func(node ast.Node) bool {
				if identifier, ok := node.(*ast.Ident); ok {
					names = append(names, identifier.Name)
				}
				return true
			})
		}
	}
	return names
}

func TestControllerOptions(t *testing.T) {
	got := Options{MaxConcurrentReconciles: 7, ReconciliationTimeout: time.Second}.forController(nil)
	if got.MaxConcurrentReconciles != 14 || got.ReconciliationTimeout != time.Second {
		t.Errorf("%d workers, timeout %s", got.MaxConcurrentReconciles, got.ReconciliationTimeout)
	}
	if got.UsePriorityQueue == nil || !*got.UsePriorityQueue {
		t.Error("without the priority queue, an edit waits for the initial reconciles of all Applications")
	}
}

func TestOptionsDefaults(t *testing.T) {
	tuned := Options{
		MaxConcurrentReconciles: 3, MinBackoff: time.Second, MaxBackoff: time.Hour,
		WriteBudget: WriteBudget{Burst: 5, Interval: time.Second}, ReconciliationTimeout: time.Second,
	}
	defaults := Options{
		MaxConcurrentReconciles: 1, MinBackoff: 500 * time.Millisecond, MaxBackoff: time.Minute,
		WriteBudget: WriteBudget{Burst: 20, Interval: 10 * time.Second}, ReconciliationTimeout: time.Minute,
	}
	slow := defaults
	slow.MinBackoff, slow.MaxBackoff = time.Hour, time.Hour
	for _, test := range []struct{ given, want Options }{{Options{}, defaults}, {tuned, tuned}, {Options{MinBackoff: time.Hour}, slow}} {
		if diff := cmp.Diff(test.want, test.given.withDefaults()); diff != "" {
			t.Errorf("(-want +got):\n%s", diff)
		}
	}
}

// readiness records the checks of a manager.
type readiness struct {
	ctrl.Manager
	checks map[string]healthz.Checker
}

func (r readiness) AddReadyzCheck(name string, check healthz.Checker) error {
	r.checks[name] = check
	return nil
}

// TestNotReadyBeforeCaches: nothing is reconciled before both caches are filled.
func TestNotReadyBeforeCaches(t *testing.T) {
	scheme := runtime.NewScheme()
	if err := errors.Join(clientgoscheme.AddToScheme(scheme), v1alpha1.AddToScheme(scheme)); err != nil {
		t.Fatal(err)
	}
	mapper := meta.NewDefaultRESTMapper(nil)
	for kind := range scheme.AllKnownTypes() {
		mapper.Add(kind, meta.RESTScopeNamespace)
	}
	mgr, err := ctrl.NewManager(&rest.Config{}, ctrl.Options{
		Scheme: scheme, Metrics: metricsserver.Options{BindAddress: "0"},
		MapperProvider: func(*rest.Config, *http.Client) (meta.RESTMapper, error) { return mapper, nil },
	})
	if err != nil {
		t.Fatal(err)
	}
	checks := map[string]healthz.Checker{}
	if err := SetupWithManager(readiness{mgr, checks}, Options{MaxConcurrentReconciles: 1}); err != nil {
		t.Fatal(err)
	}
	if len(checks) != 2 {
		t.Errorf("%d checks, want one for each cache", len(checks))
	}
	for name, check := range checks {
		if err := check(httptest.NewRequest(http.MethodGet, "/readyz", http.NoBody)); err == nil || !strings.Contains(err.Error(), "not synced") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
