package planner_test

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
)

// If a Service has several ports, each needs a unique name.
func TestServicePortsNeedDistinctNames(t *testing.T) {
	for _, c := range []struct {
		ours, theirs string
		blocked      bool
	}{
		{"ports: [{port: 80, name: a}]", "name: b", false},
		{"ports: [{port: 80, name: a}]", "name: a", true},
		{"ports: [{port: 80, name: a}]", "", true},
		{"ports: [{port: 80}]", "name: b", true},
		{"clusterIP: None", "", false},
	} {
		manager := managedfieldstest.NewTestFieldManager(types, corev1.SchemeGroupVersion.WithKind("Service"))
		if err := manager.Apply(serviceOf(t, "{ports: [{port: 90, "+c.theirs+"}]}"), "ops", false); err != nil {
			t.Fatal(err)
		}
		intent, err := ownership.NewIntent(types, operator, serviceOf(t, "{"+c.ours+"}"))
		if err != nil {
			t.Fatal(err)
		}
		planned, err := planner.New(intent, manager.Live().(ownership.Object), operatorOptions(v1alpha1.ConflictAbort))
		if err != nil {
			t.Fatal(err)
		}
		if planned.Blocked != c.blocked {
			t.Errorf("%+v: conflicts %q", c, formatExclusions(planned))
		}
	}
}
