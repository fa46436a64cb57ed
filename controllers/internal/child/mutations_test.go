package child

import (
	"maps"
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// status.mutationDigest covers only the pod template, so it does not affect the mutations of the Service.
func TestMutationDigestDoesNotApplyToService(t *testing.T) {
	app := &v1alpha1.Application{Status: v1alpha1.ApplicationStatus{
		MutationDigest: "1234-5678",
		Conditions:     []metav1.Condition{{Type: v1alpha1.ConditionSynced, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonFieldsMutated}},
	}}
	difference := ownership.UpToDate()
	difference.Changed = fieldpath.NewSet(fieldpath.MakePathOrDie("spec", "type"))
	mutations := map[string]string{".spec.type": "LoadBalancer ClusterIP"}
	for id, want := range map[desired.ID]map[string]string{desired.ServiceID: mutations, desired.DeploymentID: nil} {
		set := new(Syncer).newSet(t.Context(), app, &Desired{}, &Memory{})
		c := set.byID(id)
		if set.recoverMutations(c, difference, mutations); !maps.Equal(c.mem.mutations, want) {
			t.Errorf("%s: %v, want %v", id, c.mem.mutations, want)
		}
	}
}

// If the spec was edited while the operator was down, only the differences that the digest covers count as mutations.
func TestOnlyMutationsCoveredByDigestAreRecoveredAfterSpecEdit(t *testing.T) {
	podMutations := map[string]string{".spec.template.spec.hostname": "a b"}
	mutations := map[string]string{".spec.replicas": "1 2", ".spec.template.spec.subdomain": "a" + absent}
	maps.Copy(mutations, podMutations)
	app := &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Generation: 2}, Status: v1alpha1.ApplicationStatus{
		MutationDigest: "1234-" + digestOfMutations(podMutations),
		Conditions:     []metav1.Condition{{Type: v1alpha1.ConditionSynced, Status: metav1.ConditionTrue, ObservedGeneration: 1}},
	}}
	difference := ownership.UpToDate()
	difference.Changed = fieldpath.NewSet(fieldpath.MakePathOrDie("spec", "replicas"))
	set := new(Syncer).newSet(t.Context(), app, &Desired{}, &Memory{})
	c := set.byID(desired.DeploymentID)
	if set.recoverMutations(c, difference, mutations); !maps.Equal(c.mem.mutations, podMutations) || c.mem.mutatedSpec != "1234" {
		t.Errorf("recovered %v for spec %q", c.mem.mutations, c.mem.mutatedSpec)
	}
}
