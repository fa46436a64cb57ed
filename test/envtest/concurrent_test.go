package envtest

import (
	"sync"
	"testing"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// `make test-slow` runs the tests with "Concurrent" in their names under the race detector.
func TestConcurrentReconcilesShareOneApplier(t *testing.T) {
	unloadedTypes, err := ssa.ServerTypes(config)
	if err != nil {
		t.Fatal(err)
	}
	for name, applier := range map[string]*ssa.Applier{
		"with the built-in types": {Client: admin, FieldManager: operator},
		"with the server's types": {Client: admin, FieldManager: operator, Types: unloadedTypes},
	} {
		t.Run(name, func(t *testing.T) {
			owners := make([]client.Object, 8)
			for i := range owners {
				owners[i] = newFamily(t).owner
			}
			var reconciles sync.WaitGroup
			for _, owner := range owners {
				reconciles.Go(func() { createUpdateAndPrune(t, applier, owner) })
			}
			reconciles.Wait()
		})
	}
}

func createUpdateAndPrune(t *testing.T, applier *ssa.Applier, owner client.Object) {
	for _, step := range []struct {
		name, value string
		want        ssa.Action
	}{
		{name: "a", value: "1", want: ssa.Created},
		{name: "a", value: "1", want: ssa.Unchanged},
		{name: "a", value: "2", want: ssa.Configured},
		{name: "b", value: "2", want: ssa.Created},
	} {
		result, err := applier.ApplySet(t.Context(), owner, setOf(settings(step.name, step.value)), pruneConfigMaps())
		if err != nil || result.Children[0].Action != step.want {
			t.Errorf("%+v: got %+v and the error %v", step, result.Children, err)
		}
	}
	left := &corev1.ConfigMapList{}
	err := admin.List(t.Context(), left, client.InNamespace(owner.GetNamespace()))
	if err != nil || len(left.Items) != 1 || left.Items[0].Name != "b" {
		t.Errorf("got the ConfigMaps %v and the error %v, want only b", left.Items, err)
	}
}
