package plan

import (
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
)

var types = applyconfigurations.NewTypeConverter(scheme.Scheme)

// liveAndIntent returns a Deployment whose spec another manager has applied, and the operator's intent for it.
func liveAndIntent(t *testing.T, liveSpec, desiredSpec string) (ownership.Object, *ownership.Intent) {
	t.Helper()
	deployment := func(spec string) *unstructured.Unstructured {
		object := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: "+spec+"}"), object); err != nil {
			t.Fatal(err)
		}
		return object
	}
	server := managedfieldstest.NewTestFieldManager(types, appsv1.SchemeGroupVersion.WithKind("Deployment"))
	if err := server.Apply(deployment(liveSpec), "other", false); err != nil {
		t.Fatal(err)
	}
	intent, err := ownership.NewIntent(types, record.Operator, deployment(desiredSpec))
	if err != nil {
		t.Fatal(err)
	}
	return server.Live().(ownership.Object), intent
}

func TestForTranslatesThePolicyAndPinsEveryStepButACreation(t *testing.T) {
	live, intent := liveAndIntent(t, "{minReadySeconds: 9}", "{minReadySeconds: 5, revisionHistoryLimit: 3}")
	for _, row := range []struct {
		name      string
		live      ownership.Object
		policy    v1alpha1.ConflictPolicy
		pinned    []bool
		conflicts int
	}{
		{name: "a creation with a kept replica count", pinned: []bool{false, true, true}},
		{name: "a conflict under Abort", live: live, policy: v1alpha1.ConflictAbort, conflicts: 1},
		{name: "a conflict under Yield", live: live, policy: v1alpha1.ConflictYield, pinned: []bool{true}, conflicts: 1},
	} {
		plan, err := For(types, intent, row.live, row.policy)
		if err == nil {
			err = plan.KeepReplicas(types, 4)
		}
		if err != nil {
			t.Fatalf("%s: %v", row.name, err)
		}
		var pinned []bool
		for _, step := range plan.Steps {
			pinned = append(pinned, step.Pinned)
		}
		if !slices.Equal(pinned, row.pinned) {
			t.Errorf("%s: Pinned of the steps = %v, want %v", row.name, pinned, row.pinned)
		}
		if len(plan.Conflicts) != row.conflicts {
			t.Errorf("%s: got conflicts %v, want %d", row.name, plan.Conflicts, row.conflicts)
		}
		if want := len(row.pinned) == 0; plan.Blocked != want {
			t.Errorf("%s: Blocked = %t, want %t", row.name, plan.Blocked, want)
		}
	}
}

func TestAfterIsBlockedByTheConflictThatARejectionHasRevealed(t *testing.T) {
	live, intent := liveAndIntent(t,
		"{template: {spec: {containers: [{name: proxy, image: a}]}}}", "{template: {spec: {initContainers: [{name: proxy, image: a}]}}}")
	met, _, err := ExplainRefusal(intent, live, []metav1.StatusCause{{
		Type: metav1.CauseTypeFieldValueDuplicate, Field: "spec.template.spec.initContainers[0].name", Message: `Duplicate value: "proxy"`,
	}}, nil)
	if err != nil || len(met.Conflicts()) != 1 {
		t.Fatalf("conflicts %v, %v", met.Conflicts(), err)
	}
	plan, err := After(types, intent, live, v1alpha1.ConflictAbort, met)
	if err != nil || !plan.Blocked {
		t.Errorf("plan %+v, %v", plan, err)
	}
}
