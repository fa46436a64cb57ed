package transition

import (
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/client-go/applyconfigurations"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	"k8s.io/client-go/kubernetes/scheme"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/test/support/fieldserver"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestDeprecatedForFunctionReturnsAPlan(t *testing.T) {
	const minReady, history = ".spec.minReadySeconds", ".spec.revisionHistoryLimit"
	types := applyconfigurations.NewTypeConverter(scheme.Scheme)
	server := fieldserver.New(types, appsv1.SchemeGroupVersion.WithKind("Deployment"))
	if err := server.Apply(v1alpha1.FieldManager, "spec: {minReadySeconds: 1, revisionHistoryLimit: 1}"); err != nil {
		t.Fatal(err)
	}
	live, err := server.Live()
	if err != nil {
		t.Fatal(err)
	}
	intent, err := ownership.NewIntent(types, record.Operator,
		appsv1ac.Deployment(live.GetName(), live.GetNamespace()).WithSpec(appsv1ac.DeploymentSpec().WithMinReadySeconds(2).WithRevisionHistoryLimit(2)))
	if err != nil {
		t.Fatal(err)
	}
	// As from ownership.FromError, the conflict has no Path.
	racedBy := func(owner managedfields.Manager) []ownership.Conflict {
		return []ownership.Conflict{{Field: minReady, Manager: owner.Name, Operation: owner.Operation}}
	}
	helm := racedBy(managedfields.Applier("helm"))
	type summary struct {
		Applied   []string
		Conflicts []ownership.Conflict
		Blocked   bool
	}
	everything := summary{Applied: []string{minReady, history}}
	for _, test := range []struct {
		name   string
		live   ownership.Object
		policy v1alpha1.ConflictPolicy
		raced  []ownership.Conflict
		want   summary
	}{
		{"no conflict", live, v1alpha1.ConflictAbort, nil, everything},
		{"missing child", nil, v1alpha1.ConflictAbort, helm, everything},
		{"Abort", live, v1alpha1.ConflictAbort, helm, summary{Conflicts: helm, Blocked: true}},
		{"Yield", live, v1alpha1.ConflictYield, helm, summary{Applied: []string{history}, Conflicts: helm}},
		{"hand-over manager", live, v1alpha1.ConflictAbort, racedBy(record.Handover), everything},
	} {
		t.Run(test.name, func(t *testing.T) {
			planned, err := For(types, intent, test.live, test.policy, test.raced...)
			if err != nil {
				t.Fatal(err)
			}
			got := summary{Conflicts: planned.Conflicts, Blocked: planned.Blocked}
			for _, step := range planned.Steps {
				for path := range step.Fields().All() {
					got.Applied = append(got.Applied, path.String())
				}
			}
			if diff := cmp.Diff(test.want, got); diff != "" {
				t.Errorf("(-want +got):\n%s", diff)
			}
		})
	}
}

func TestIsScaledIsTrueOnlyForDeploymentReplicas(t *testing.T) {
	for _, test := range []struct {
		kind, field string
		want        bool
	}{{"Deployment", ".spec.replicas", true}, {"Deployment", ".spec.paused", false}, {"Service", ".spec.replicas", false}} {
		if got := IsScaled(test.kind, fixture.Path(test.field)); got != test.want {
			t.Errorf("IsScaled(%s, %s) = %t", test.kind, test.field, got)
		}
	}
}
