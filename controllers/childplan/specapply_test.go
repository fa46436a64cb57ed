package childplan

import (
	"testing"

	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/support/fixture"
)

var (
	operator = owner(v1alpha1.FieldManager, metav1.ManagedFieldsOperationApply, `{"f:spec": {"f:selector": {}}}`)
	edited   = owner("kubectl-edit", metav1.ManagedFieldsOperationUpdate, `{"f:spec": {"f:replicas": {}}}`)
)

func owner(manager string, operation metav1.ManagedFieldsOperationType, fields string) metav1.ManagedFieldsEntry {
	entry := fixture.OwnedFields(manager, operation, fields)
	entry.APIVersion = "apps/v1"
	return entry
}

// afterHotfix returns the Decider for a Deployment that kubectl edit has scaled to 3.
func afterHotfix() Decider {
	app := fixture.App()
	app.Spec.HotfixPolicy = v1alpha1.HotfixAbsorb
	live := fixture.Deployment()
	live.ManagedFields = []metav1.ManagedFieldsEntry{operator, edited}
	return Decider{App: app, Row: desired.Table[0], Types: applyconfigurations.NewTypeConverter(scheme.Scheme), Live: live}
}

func withPostponedPatch(p Decider) Decider {
	p.AssumesPatch = true
	p.PatchedOwners = []metav1.ManagedFieldsEntry{operator}
	return p
}

func decideReplicas(t *testing.T, p Decider, replicas int32) *Action {
	t.Helper()
	p.App.Spec.Replicas = &replicas
	intents, err := desired.Build(p.Types, p.App)
	if err != nil {
		t.Fatal(err)
	}
	action, err := p.Decide(intents[desired.DeploymentID])
	if err != nil {
		t.Fatal(err)
	}
	return action
}

func TestHotfixBlocksThePlanUntilAPatchEndsItsClaim(t *testing.T) {
	type summary struct{ needsPatch, isBlocked bool }
	for name, row := range map[string]struct {
		decider  Decider
		replicas int32
		want     summary
	}{
		"the spec differs":       {afterHotfix(), 5, summary{isBlocked: true}},
		"the spec has caught up": {afterHotfix(), 3, summary{needsPatch: true}},
		"the patch is postponed": {withPostponedPatch(afterHotfix()), 5, summary{needsPatch: true}},
		"the patch is denied":    {withPostponedPatch(afterHotfix()).WithLiveClaims(), 5, summary{isBlocked: true}},
	} {
		action := decideReplicas(t, row.decider, row.replicas)
		if got := (summary{needsPatch: action.NeedsPatch, isBlocked: action.Apply.Blocked}); got != row.want {
			t.Errorf("%s: got %+v, want %+v", name, got, row.want)
		}
	}
}

func TestPlanOnTopOfAPostponedPatchShowsTheRealOwners(t *testing.T) {
	got := decideReplicas(t, withPostponedPatch(afterHotfix()), 5).Apply.Live.GetManagedFields()

	if want := afterHotfix().Live.GetManagedFields(); !equality.Semantic.DeepEqual(got, want) {
		t.Errorf("got the owners %v, want %v", got, want)
	}
}
