package plan

import (
	"slices"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
)

func TestForTranslatesThePolicyAndPinsEveryStepButACreation(t *testing.T) {
	types := applyconfigurations.NewTypeConverter(scheme.Scheme)
	deployment := func(spec string) *unstructured.Unstructured {
		object := &unstructured.Unstructured{}
		if err := yaml.Unmarshal([]byte("{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: "+spec+"}"), object); err != nil {
			t.Fatal(err)
		}
		return object
	}
	server := managedfieldstest.NewTestFieldManager(types, appsv1.SchemeGroupVersion.WithKind("Deployment"))
	if err := server.Apply(deployment("{minReadySeconds: 9}"), "other", false); err != nil {
		t.Fatal(err)
	}
	live := server.Live().(ownership.Object)
	intent, err := ownership.NewIntent(types, record.Operator, deployment("{minReadySeconds: 5, revisionHistoryLimit: 3}"))
	if err != nil {
		t.Fatal(err)
	}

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
		if !slices.Equal(pinned, row.pinned) || len(plan.Conflicts) != row.conflicts || plan.Blocked != (len(pinned) == 0) {
			t.Errorf("%s: pinned %v, conflicts %v, blocked %t", row.name, pinned, plan.Conflicts, plan.Blocked)
		}
	}
}
