package envtest

import (
	"bytes"
	"cmp"
	"encoding/json"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// The field managers. The API server sorts their entries by the second of the last write and then by name. The rival's name comes first, so
// that a no-op of the operator in a later second does not reorder the entries, which would be a write.
const (
	operator      = "operator"
	statusManager = "operator-status"
	rival         = "neighbor"
)

// fixture is one object, and an Applier whose requests are counted.
type fixture struct {
	kind

	t        *testing.T
	name     string
	client   client.Client
	applier  *ssa.Applier
	requests atomic.Int64
	// stripped is set if the Applier sees the object without its managedFields, as in a cache that strips them.
	stripped bool
}

type countingTransport struct {
	next     http.RoundTripper
	requests *atomic.Int64
}

func (c countingTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	c.requests.Add(1)
	return c.next.RoundTrip(request)
}

func newFixture(t *testing.T, k kind) *fixture {
	t.Helper()
	recordInputs()
	f := &fixture{kind: k, t: t, name: "test-" + rand.String(8)}
	counted := rest.CopyConfig(config)
	counted.Wrap(func(next http.RoundTripper) http.RoundTripper { return countingTransport{next, &f.requests} })
	var err error
	f.client, err = client.New(counted, client.Options{Mapper: admin.RESTMapper()}) // the shared mapper keeps discovery out of the count
	f.must(err)
	f.restart()
	return f
}

func (f *fixture) must(err error) {
	f.t.Helper()
	if err != nil {
		f.t.Fatal(err)
	}
}

// restart replaces the Applier, as a restart of the operator does.
func (f *fixture) restart() { f.applier = f.newApplier(operator, "") }

func (f *fixture) newApplier(manager, subresource string) *ssa.Applier {
	applier := &ssa.Applier{Client: f.client, FieldManager: manager, Subresource: subresource}
	if !admin.Scheme().Recognizes(f.gvk) {
		applier.Types = serverTypes
	}
	return applier
}

// live returns the object, or nil if it does not exist. Built-in kinds are typed, and custom resources are unstructured.
func (f *fixture) live() client.Object {
	f.t.Helper()
	var object client.Object = f.identity(f.name)
	if typed, err := admin.Scheme().New(f.gvk); err == nil {
		object = typed.(client.Object)
	}
	err := admin.Get(f.t.Context(), client.ObjectKey{Namespace: namespace, Name: f.name}, object)
	if apierrors.IsNotFound(err) {
		return nil
	}
	f.must(err)
	return object
}

// cached returns a live object as the Applier sees it.
func (f *fixture) cached(live client.Object) client.Object {
	if f.stripped && live != nil {
		live = live.DeepCopyObject().(client.Object)
		live.SetManagedFields(nil)
	}
	return live
}

// outcome is the observable result of one Apply.
type outcome struct {
	action   ssa.Action
	requests int64
	// conflict is the field that conflicts with the other manager, if any.
	conflict string
}

// apply reconciles the object once, and checks the outcome.
func (f *fixture) apply(v values, policy ssa.Policy, want outcome) {
	f.t.Helper()
	f.applyWith(f.applier, f.desired(f.name, v), ssa.Options{OnConflict: policy}, want)
}

func (f *fixture) applyWith(applier *ssa.Applier, desired runtime.ApplyConfiguration, o ssa.Options, want outcome) {
	f.t.Helper()
	before := f.live()
	result, err := applier.Apply(f.t.Context(), desired, f.cached(before), o)
	f.must(err)
	got := outcome{action: result.Action, requests: f.requests.Swap(0)}
	for _, conflict := range result.Conflicts {
		got.conflict += conflict.Field
		if conflict.Manager != rival {
			f.t.Errorf("got a conflict with %q, want %q", conflict.Manager, rival)
		}
	}
	if got != want {
		f.t.Fatalf("got %+v, want %+v", got, want)
	}
	if o.DryRun || want.action == ssa.Unchanged || want.action == ssa.Blocked {
		f.wantUnchanged(before)
	}
}

// applyStale applies with an outdated live object, and checks that the API server rejects the one request and changes nothing.
func (f *fixture) applyStale(v values, stale client.Object) {
	f.t.Helper()
	before := f.live()
	_, err := f.applier.Apply(f.t.Context(), f.desired(f.name, v), stale, ssa.Options{})
	if requests := f.requests.Swap(0); !apierrors.IsConflict(err) || requests != 1 {
		f.t.Errorf("got error %v after %d requests, want a Conflict error after 1", err, requests)
	}
	f.wantUnchanged(before)
}

// rivalApplies sets the first field as the other manager, without force.
func (f *fixture) rivalApplies(first string) {
	f.t.Helper()
	body, err := json.Marshal(f.rival(f.name, first))
	f.must(err)
	object := &unstructured.Unstructured{}
	f.must(object.UnmarshalJSON(body))
	f.must(admin.Apply(f.t.Context(), client.ApplyConfigurationFromUnstructured(object), client.FieldOwner(rival)))
}

// rivalReleases applies an empty configuration as the other manager.
func (f *fixture) rivalReleases() {
	f.t.Helper()
	empty := f.identity(f.name)
	empty.SetAPIVersion(cmp.Or(f.rivalVersion, empty.GetAPIVersion()))
	f.must(admin.Apply(f.t.Context(), client.ApplyConfigurationFromUnstructured(empty), client.FieldOwner(rival)))
}

func (f *fixture) wantUnchanged(before client.Object) {
	f.t.Helper()
	if diff := gocmp.Diff(before, f.live()); diff != "" {
		f.t.Errorf("the object changed (-before +after):\n%s", diff)
	}
}

// owners maps each field manager to all its fields. The name of a subresource follows the manager after a slash.
type owners map[string][]string

// fields returns the fixed fields and the given ones.
func (f *fixture) fields(optional ...string) []string { return slices.Concat(f.fixedFields, optional) }

// wantState checks the values and the complete managedFields of the object.
func (f *fixture) wantState(v values, want owners) {
	f.t.Helper()
	live, got := f.live(), owners{}
	if stored := f.read(live); stored != v {
		f.t.Errorf("got values %+v, want %+v", stored, v)
	}
	for _, entry := range live.GetManagedFields() {
		manager, fields := strings.TrimSuffix(entry.Manager+"/"+entry.Subresource, "/"), fieldpath.NewSet()
		f.must(fields.FromJSON(bytes.NewReader(entry.FieldsV1.GetRawBytes())))
		fields.Iterate(func(path fieldpath.Path) { got[manager] = append(got[manager], path.String()) })
	}
	if diff := gocmp.Diff(want, got, cmpopts.SortSlices(strings.Compare)); diff != "" {
		f.t.Errorf("ownership differs (-want +got):\n%s", diff)
	}
}

// oneIf returns the cost of a request that only some kinds need.
func oneIf(needed bool) int64 {
	if needed {
		return 1
	}
	return 0
}
