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

// TestRecallMutatedOfService: what the status holds of the pods says nothing of the Service.
func TestRecallMutatedOfService(t *testing.T) {
	app := &v1alpha1.Application{Status: v1alpha1.ApplicationStatus{
		MutationDigest: "1234-5678",
		Conditions:     []metav1.Condition{{Type: v1alpha1.ConditionSynced, Status: metav1.ConditionTrue, Reason: v1alpha1.ReasonFieldsMutated}},
	}}
	difference := ownership.UpToDate()
	difference.Changed = fieldpath.NewSet(fieldpath.MakePathOrDie("spec", "type"))
	mutations := map[string]string{".spec.type": "LoadBalancer ClusterIP"}
	for kind, want := range map[*desired.Kind]map[string]string{desired.ServiceKind: mutations, desired.DeploymentKind: nil} {
		s := &childSync{app: app, mem: &Memory{}, kind: kind, want: &Desired{}}
		if s.recallMutated(difference, mutations); !maps.Equal(s.mem.mutated, want) {
			t.Errorf("%s: %v, want %v", kind.Kind, s.mem.mutated, want)
		}
	}
}

// TestRecallMutatedAfterEdit: if the spec was edited while the operator was down, only what the digest covers is put down to admission.
func TestRecallMutatedAfterEdit(t *testing.T) {
	ofPods := map[string]string{".spec.template.spec.hostname": "a b"}
	mutations := map[string]string{".spec.replicas": "1 2", ".spec.template.spec.subdomain": "a " + absent}
	maps.Copy(mutations, ofPods)
	app := &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Generation: 2}, Status: v1alpha1.ApplicationStatus{
		MutationDigest: "1234-" + digestOfMutations(ofPods),
		Conditions:     []metav1.Condition{{Type: v1alpha1.ConditionSynced, Status: metav1.ConditionTrue, ObservedGeneration: 1}},
	}}
	difference := ownership.UpToDate()
	difference.Changed = fieldpath.NewSet(fieldpath.MakePathOrDie("spec", "replicas"))
	s := &childSync{app: app, mem: &Memory{}, kind: desired.DeploymentKind, want: &Desired{}}
	if s.recallMutated(difference, mutations); !maps.Equal(s.mem.mutated, ofPods) || s.mem.mutatedOf != "1234" {
		t.Errorf("recalled %v for spec %q", s.mem.mutated, s.mem.mutatedOf)
	}
}
