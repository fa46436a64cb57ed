package envtest

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	gocmp "github.com/google/go-cmp/cmp"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa"
)

const (
	// seedsVariable names the environment variable with the number of seeds for each kind.
	seedsVariable = "SSA_SEEDS"
	defaultSeeds  = "3"
	roundsPerSeed = 10
)

const mutablePod = `selector: {matchLabels: {a: b}}, template: {metadata: {labels: {a: b}, annotations: {note: n-0}}, spec: {
	nodeSelector: {zone: z-0}, tolerations: [{key: k-0, operator: Exists}, {key: l-0, operator: Exists}], volumes: [{name: tmp, emptyDir: {}}],
	containers: [
		{name: app, image: web-0, args: [a-0, b-0], tty: true, env: [{name: a-0, value: a-0}, {name: b-0, value: b-0}],
			ports: [{name: http-0, containerPort: 81}], resources: {limits: {cpu: "1"}}, securityContext: {runAsUser: 1}},
		{name: proxy, image: proxy-0, readinessProbe: {tcpSocket: {port: 91}, periodSeconds: 1}}]}}`

// subjects are the objects that the mutations start from. Strings that end in "-0" are edited.
var subjects = []struct {
	kind     kind
	manifest string
}{
	{deployment, "{metadata: {labels: {tier: t-0}}, spec: {replicas: 2, minReadySeconds: 1, " + mutablePod + "}}"},
	{statefulSet, "{spec: {replicas: 2, volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], " +
		"resources: {requests: {storage: 1Gi}}}}], " + mutablePod + "}}"},
	{service, "{spec: {selector: {a: a-0, b: b-0}, publishNotReadyAddresses: true, " +
		"ports: [{name: http-0, port: 81, targetPort: 8081}, {name: dns-0, port: 51, protocol: UDP, appProtocol: p-0}]}}"},
	{configMap, "{metadata: {labels: {tier: t-0}, annotations: {note: n-0}}, data: {a: a-0, b: b-0}}"},
	{kind{gvk: roleBinding}, "{metadata: {labels: {tier: t-0}}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: r}, " +
		"subjects: [{kind: User, name: u-0}, {kind: ServiceAccount, name: s-0, namespace: default}]}"},
	{kind{gvk: shape}, "{spec: {fixed: f-0, text: t-0, count: 2, list: [a-0, b-0], set: [a-0, b-0], map: {a: a-0, b: b-0}, free: {a: [a-0], b: {c: 1}}}}"},
	{kind{gvk: portal}, "{spec: {class: c-0, selector: {a: a-0, b: b-0}, endpoints: {admin: {port: 91, path: p-0}, metrics: {port: 92}}, " +
		"listeners: [{name: a-0, port: 81, protocol: HTTP, hostname: h-0}, {name: b-0, port: 82, protocol: HTTP}]}}"},
	{router, "{spec: {first: f-0, second: s-0, routes: [{path: a-0}, {path: b-0, weight: 2}]}}"},
	{widget, "{metadata: {labels: {tier: t-0}}, spec: {first: f-0, second: s-0}}"},
}

// TestVerdictsMatchADryRunAfterRandomChanges changes the desired and the live object at random, and compares each result of Apply with an
// unforced dry run of a plain apply.
func TestVerdictsMatchADryRunAfterRandomChanges(t *testing.T) {
	seeds, err := strconv.Atoi(cmp.Or(os.Getenv(seedsVariable), defaultSeeds))
	if err != nil || seeds < 1 {
		t.Fatalf("%s is %q: set it to the number of seeds for each kind", seedsVariable, os.Getenv(seedsVariable))
	}
	for _, subject := range subjects {
		for seed := range seeds {
			t.Run(fmt.Sprintf("%s/seed=%d", subject.kind.gvk.Kind, seed), func(t *testing.T) {
				t.Parallel()
				source := rand.NewPCG(uint64(seed), uint64(crc32.ChecksumIEEE([]byte(subject.kind.gvk.Kind))))
				r := &trial{fixture: newFixture(t, subject.kind), mutator: mutator{rand.New(source)}}
				r.stripped = seed%6 == 2
				defer func() {
					if t.Failed() {
						t.Logf("history:\n%s\nrepeat it with: %s=%d go test -run '%s$'", strings.Join(r.history, "\n"), seedsVariable, seed+1, t.Name())
					}
				}()
				r.run(r.parse(subject.manifest))
			})
		}
	}
}

// trial is the history of one object.
type trial struct {
	*fixture
	mutator

	history []string
}

func (r *trial) run(original *unstructured.Unstructured) {
	r.applyWith(r.applier, client.ApplyConfigurationFromUnstructured(original), ssa.Options{}, created)
	accepted := original
	for range roundsPerSeed {
		if r.IntN(2) == 0 {
			r.editAsRival(original)
		}
		if r.IntN(4) == 0 {
			r.restart()
		}
		desired := accepted.DeepCopy()
		if r.IntN(4) == 0 {
			desired = original.DeepCopy()
		}
		for range r.IntN(3) {
			r.mutate(desired.Object)
		}
		if r.reconcile(desired, []ssa.Policy{ssa.Abort, ssa.Yield}[r.IntN(2)]) {
			accepted = desired
		}
	}
	r.must(admin.Delete(r.t.Context(), original)) // Services have few addresses
}

func (r *trial) record(event string, object *unstructured.Unstructured) {
	object = object.DeepCopy()
	object.SetManagedFields(nil)
	encoded, err := json.Marshal(object.Object)
	r.must(err)
	r.history = append(r.history, fmt.Sprintf("%s: %s", event, encoded))
}

// editAsRival changes the object as another manager, by Update or by a forced Apply, or releases the applied fields.
func (r *trial) editAsRival(original *unstructured.Unstructured) {
	var err error
	object, event := r.stored(), "rival applies"
	switch r.IntN(5) {
	case 0, 1:
		r.mutate(object.Object)
		object.SetAPIVersion(cmp.Or(r.rivalVersion, object.GetAPIVersion()))
		event, err = "rival updates", admin.Update(r.t.Context(), object.DeepCopy(), client.FieldOwner(rival))
	case 2, 3:
		object = original.DeepCopy()
		for range r.IntN(12) {
			r.remove(object.Object)
		}
		r.mutate(object.Object)
		object.SetAPIVersion(cmp.Or(r.rivalVersion, object.GetAPIVersion()))
		err = r.applyPlainly(object.DeepCopy(), client.FieldOwner(rival), client.ForceOwnership)
	default:
		object = r.identity(r.name)
		err = r.applyPlainly(object.DeepCopy(), client.FieldOwner(rival))
	}
	if err == nil {
		r.record(event, object)
	} else if !errors.As(err, new(*apierrors.StatusError)) { // many mutations are invalid
		r.t.Fatal(err)
	}
}

// stored returns the object as the API server has it.
func (f *fixture) stored() *unstructured.Unstructured {
	f.t.Helper()
	object := f.identity(f.name)
	f.must(admin.Get(f.t.Context(), client.ObjectKeyFromObject(object), object))
	return object
}

// call runs Apply on the typed or unstructured live object, and returns the number of its requests too.
func (r *trial) call(desired *unstructured.Unstructured, policy ssa.Policy, isTyped bool) (ssa.Result, int64, error) {
	var live client.Object
	if isTyped {
		live = r.live()
	} else {
		live = r.stored()
	}
	result, err := r.applier.Apply(r.t.Context(), client.ApplyConfigurationFromUnstructured(desired), r.cached(live), ssa.Options{OnConflict: policy})
	requests := r.requests.Swap(0)
	r.history = append(r.history, fmt.Sprintf("  %s after %d requests, conflicts %v, error %v", result.Action, requests, result.Conflicts, err))
	return result, requests, err
}

// reconcile applies one desired object until it is at rest, and checks the results. It reports whether the object was valid.
func (r *trial) reconcile(desired *unstructured.Unstructured, policy ssa.Policy) bool {
	r.record(fmt.Sprintf("operator applies with policy %d", policy), desired)
	before, isTyped := r.stored(), r.IntN(2) == 0
	plain := withoutEmptyProtocols(desired)
	rejection := r.applyPlainly(plain, client.FieldOwner(operator), client.DryRunAll)
	result, requests, err := r.call(desired, policy, isTyped)
	after := r.stored()

	reportsNoWrite := result.Action == ssa.Unchanged || result.Action == ssa.Blocked
	if reportsNoWrite && after.GetResourceVersion() != before.GetResourceVersion() {
		r.t.Fatalf("got %s, but the object was written", result.Action)
	}
	switch {
	case apierrors.IsConflict(err):
		r.t.Fatalf("got a conflict as an error: %v", err)
	case apierrors.IsConflict(rejection):
		r.checkConflicts(desired, policy, rejection, result, err)
	case rejection != nil:
		if result.Action == ssa.Unchanged && len(result.Conflicts) == 0 {
			r.t.Fatalf("got Unchanged, but a plain apply is rejected: %v", rejection)
		}
	case err != nil:
		r.t.Fatalf("got the error %v, but a plain apply succeeds", err)
	case len(result.Conflicts) > 0:
		if direct := directConflicts(result); len(direct) > 0 {
			r.t.Fatalf("got the conflicts %v, but a plain apply succeeds", direct)
		}
	case requests <= 1: // further requests hand the replicas over, or claim an unowned field
		if diff := gocmp.Diff(r.content(plain), r.content(after)); diff != "" {
			r.t.Fatalf("got %s, and the object differs from that of a plain apply (-want +got):\n%s", result.Action, diff)
		}
	}
	if err == nil {
		r.checkRest(desired, policy, isTyped)
	}
	return err == nil
}

// withoutEmptyProtocols returns a copy of an object. Like the Applier, it omits the empty protocols of a Service, for which a plain apply
// would duplicate the port.
func withoutEmptyProtocols(object *unstructured.Unstructured) *unstructured.Unstructured {
	object = object.DeepCopy()
	for _, p := range mutablePlaces(object.Object) {
		if port, isMap := p.value.(map[string]any); isMap && object.GetKind() == "Service" && ownership.IsEmpty(port["protocol"]) {
			delete(port, "protocol")
		}
	}
	return object
}

// checkConflicts compares a result with the conflicts that the API server reports for a plain apply.
func (r *trial) checkConflicts(desired *unstructured.Unstructured, policy ssa.Policy, rejection error, result ssa.Result, err error) {
	var status *apierrors.StatusError
	errors.As(rejection, &status)
	var want []string
	for _, cause := range status.Status().Details.Causes {
		// The Applier takes the replicas back from its own hand-over manager, which it can see only in the managedFields.
		if manager := strings.Split(cause.Message, `"`)[1]; r.stripped || manager != operator+"-handover" {
			want = append(want, cause.Field+" of "+manager)
		}
	}
	slices.Sort(want)
	if err != nil {
		invalid := r.applyPlainly(withoutEmptyProtocols(desired), client.FieldOwner(operator), client.DryRunAll, client.ForceOwnership)
		if len(want) > 0 && (policy == ssa.Abort || invalid == nil) {
			r.t.Fatalf("got the error %v, want the conflicts %v", err, want)
		}
		return
	}
	if got := directConflicts(result); !slices.Equal(got, slices.Compact(want)) {
		r.t.Fatalf("got the conflicts %v, want %v", got, want)
	}
	if len(want) > 0 && policy == ssa.Abort && result.Action != ssa.Blocked {
		r.t.Fatalf("got %s, want Blocked", result.Action)
	}
}

// directConflicts returns the conflicts that a plain apply reports too. It omits fields that only exclude a desired one, and the count of a
// workload that was scaled to zero, which has no owner.
func directConflicts(result ssa.Result) (found []string) {
	for _, c := range result.Conflicts {
		if c.Against == "" && (c.Operation == metav1.ManagedFieldsOperationApply || c.Operation == metav1.ManagedFieldsOperationUpdate) {
			found = append(found, c.Field+" of "+c.Manager)
		}
	}
	slices.Sort(found)
	return slices.Compact(found)
}

// checkRest repeats an apply until it sends no request, and checks that a plain apply of the fields that are not yielded is a no-op then.
func (r *trial) checkRest(desired *unstructured.Unstructured, policy ssa.Policy, isTyped bool) {
	const maxCalls = 3
	for range maxCalls {
		result, requests, err := r.call(desired, policy, isTyped)
		r.must(err)
		if requests > 0 {
			continue
		}
		if result.Action == ssa.Blocked || slices.ContainsFunc(result.Conflicts, func(c ownership.Conflict) bool { return c.Against != "" }) {
			return
		}
		intent, err := r.applier.Intent(client.ApplyConfigurationFromUnstructured(desired))
		r.must(err)
		intent, err = intent.Without(result.Conflicts)
		r.must(err)
		plain := intent.Object()
		r.must(r.applyPlainly(plain, client.FieldOwner(operator), client.DryRunAll))
		if diff := gocmp.Diff(r.content(plain), r.content(r.stored())); diff != "" {
			r.t.Fatalf("got %s at rest, but a plain apply changes the object (-plain +stored):\n%s", result.Action, diff)
		}
		return
	}
	r.t.Fatalf("the Applier still sends requests after %d more calls", maxCalls)
}
