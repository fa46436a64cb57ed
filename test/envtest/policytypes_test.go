package envtest

import (
	"context"
	"errors"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

var networkPolicy = kind{gvk: networkingv1.SchemeGroupVersion.WithKind("NetworkPolicy")}

const (
	noEgress    = "spec: {podSelector: {}}"
	allowsDNS   = "spec: {podSelector: {}, egress: [{ports: [{port: 53, protocol: UDP}]}]}"
	allowsHTTPS = "spec: {podSelector: {}, egress: [{ports: [{port: 443, protocol: TCP}]}]}"
)

var (
	onlyIngress = []networkingv1.PolicyType{networkingv1.PolicyTypeIngress}
	onlyEgress  = []networkingv1.PolicyType{networkingv1.PolicyTypeEgress}
	bothTypes   = []networkingv1.PolicyType{networkingv1.PolicyTypeIngress, networkingv1.PolicyTypeEgress}
)

func specOfPolicy(object client.Object) networkingv1.NetworkPolicySpec {
	return object.(*networkingv1.NetworkPolicy).Spec
}

// releasePolicy applies a manifest with a new Applier.
func (f *fixture) releasePolicy(manifest string, o ssa.Options) ssa.Result {
	f.t.Helper()
	f.restart()
	result, err := f.applier.Apply(f.t.Context(), f.configuration(manifest), f.live(), o)
	f.must(err)
	return result
}

func (f *fixture) wantPolicyTypes(want []networkingv1.PolicyType) {
	f.t.Helper()
	if diff := cmp.Diff(want, specOfPolicy(f.live()).PolicyTypes); diff != "" {
		f.t.Errorf("the types differ (-want +got):\n%s", diff)
	}
}

func TestNetworkPolicyEqualsANewOneAfterAnyReleases(t *testing.T) {
	manifests := map[string]string{
		"no spec":         "metadata: {labels: {team: shop}}",
		"no rule":         noEgress,
		"an empty list":   "spec: {podSelector: {}, egress: []}",
		"a rule":          allowsDNS,
		"a defaulted one": "spec: {podSelector: {}, ingress: [{}], egress: [{ports: [{port: 443}]}]}",
		"stated types":    "spec: {podSelector: {}, policyTypes: [Egress]}",
	}
	fresh := map[string]networkingv1.NetworkPolicySpec{}
	for name, manifest := range manifests {
		fresh[name] = specOfPolicy(newFixture(t, networkPolicy).releasePolicy(manifest, ssa.Options{}).Object)
	}

	for first := range manifests {
		for second := range manifests {
			t.Run(first+" and then "+second, func(t *testing.T) {
				f := newFixture(t, networkPolicy)
				f.releasePolicy(manifests[first], ssa.Options{})
				for _, name := range []string{second, first, second} {
					before := f.live()
					preview := f.releasePolicy(manifests[name], ssa.Options{DryRun: true})
					f.wantUnchanged(before)
					if diff := cmp.Diff(fresh[name], specOfPolicy(preview.Object)); diff != "" {
						t.Errorf("the dry run of %s differs from a new policy (-want +got):\n%s", name, diff)
					}

					f.releasePolicy(manifests[name], ssa.Options{})
					released := f.live()
					if diff := cmp.Diff(fresh[name], specOfPolicy(released)); diff != "" {
						t.Errorf("the release of %s differs from a new policy (-want +got):\n%s", name, diff)
					}

					f.releasePolicy(manifests[name], ssa.Options{})
					if diff := cmp.Diff(released.GetGeneration(), f.live().GetGeneration()); diff != "" {
						t.Errorf("a restart after %s has changed the generation (-before +after):\n%s", name, diff)
					}
				}
			})
		}
	}
}

func TestOnlyTheFirstAndLastEgressRuleCostASecondRequest(t *testing.T) {
	f := newFixture(t, networkPolicy)
	f.applyWith(f.applier, f.configuration(noEgress), ssa.Options{}, created)
	for _, step := range []struct {
		manifest string
		requests int64
	}{{allowsDNS, 2}, {allowsHTTPS, 1}, {noEgress, 2}} {
		f.applyWith(f.applier, f.configuration(step.manifest), ssa.Options{}, outcome{action: ssa.Configured, requests: step.requests})
		f.restart()
		f.applyWith(f.applier, f.configuration(step.manifest), ssa.Options{}, unchanged)
	}
}

func TestPolicyTypesFollowAnExecutedPlan(t *testing.T) {
	f := newFixture(t, networkPolicy)
	f.releasePolicy(noEgress, ssa.Options{})
	intent, err := f.applier.Intent(f.configuration(allowsDNS))
	f.must(err)
	plan, err := f.applier.Plan(intent, f.live(), ssa.Abort)
	f.must(err)
	_, err = f.applier.Execute(t.Context(), plan, ssa.Options{})
	f.must(err)
	f.wantPolicyTypes(bothTypes)
}

func TestPolicyTypesFollowAnInterruptedRelease(t *testing.T) {
	errStopped := errors.New("the operator has stopped")
	for name, row := range map[string]struct {
		next string
		want []networkingv1.PolicyType
	}{
		"that is repeated": {allowsDNS, bothTypes},
		"that is reverted": {noEgress, onlyIngress},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, networkPolicy)
			f.releasePolicy(noEgress, ssa.Options{})
			f.requests.Store(0)
			stopAfterOneRequest := func(context.Context) error {
				if f.requests.Load() > 0 {
					return errStopped
				}
				return nil
			}
			_, err := f.applier.Apply(t.Context(), f.configuration(allowsDNS), f.live(), ssa.Options{BeforeWrite: stopAfterOneRequest})
			if !errors.Is(err, errStopped) {
				t.Fatalf("got error %v, want %v", err, errStopped)
			}
			f.wantPolicyTypes(bothTypes)

			f.releasePolicy(row.next, ssa.Options{})
			f.wantPolicyTypes(row.want)
			f.requests.Store(0)
			f.applyWith(f.applier, f.configuration(row.next), ssa.Options{}, unchanged)
		})
	}
}

func TestPolicyThatPlainAppliesHaveLeftKeepsItsTypes(t *testing.T) {
	for name, row := range map[string]struct {
		first, second string
		want          []networkingv1.PolicyType
	}{
		"rules without effect": {noEgress, allowsDNS, onlyIngress},
		"all egress denied":    {allowsDNS, noEgress, bothTypes},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, networkPolicy)
			f.must(f.applyPlainly(f.parse(row.first), client.FieldOwner(operator)))
			f.must(f.applyPlainly(f.parse(row.second), client.FieldOwner(operator)))
			f.applyWith(f.applier, f.configuration(row.second), ssa.Options{}, unchanged)
			f.releasePolicy(allowsHTTPS, ssa.Options{})
			f.wantPolicyTypes(row.want)
		})
	}
}

func TestPolicyTypesThatWereSetByHandStay(t *testing.T) {
	for name, row := range map[string]struct {
		first, edit string
		isUnowned   bool
		releases    []string
		want        []networkingv1.PolicyType
	}{
		"with an owner, even while they equal the default": {
			first: noEgress, edit: "spec: {policyTypes: [Ingress, Egress]}", releases: []string{allowsDNS, noEgress}, want: bothTypes,
		},
		"without an owner": {
			first: noEgress, edit: "spec: {policyTypes: [Egress]}", isUnowned: true, releases: []string{allowsDNS, noEgress}, want: onlyEgress,
		},
		"without an owner, when the last rule goes": {
			first: allowsDNS, edit: "spec: {policyTypes: [Ingress]}", isUnowned: true, releases: []string{allowsHTTPS, noEgress}, want: onlyIngress,
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, networkPolicy)
			f.releasePolicy(row.first, ssa.Options{})
			f.rivalPatches(row.edit)
			if row.isUnowned {
				f.dropRivalsEntry()
			}
			for _, manifest := range row.releases {
				f.releasePolicy(manifest, ssa.Options{})
				f.wantPolicyTypes(row.want)
			}
		})
	}
}

// dropRivalsEntry removes the other manager from the managedFields, and changes no value.
func (f *fixture) dropRivalsEntry() {
	f.t.Helper()
	live := f.live()
	live.SetManagedFields(slices.DeleteFunc(live.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return e.Manager == rival }))
	f.must(admin.Update(f.t.Context(), live))
}

func TestPolicyTypesStayWhileAnotherManagerKeepsTheEgressRules(t *testing.T) {
	f := newFixture(t, networkPolicy)
	f.releasePolicy(allowsDNS, ssa.Options{})
	f.must(f.applyPlainly(f.parse(allowsDNS), client.FieldOwner(rival)))
	f.requests.Store(0)
	f.applyWith(f.applier, f.configuration(noEgress), ssa.Options{}, outcome{action: ssa.Configured, requests: 1})
	f.wantPolicyTypes(bothTypes)
}
