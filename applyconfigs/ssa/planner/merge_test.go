package planner_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/planner"
	"mycompany.io/application-operator/test/support/fieldserver"
)

// The plans have several steps because the operator must first claim an incompatible field, or hand the replica count over.
func TestLocalMergeProducesSameSpecAsApplyingEachStep(t *testing.T) {
	schemas := applyconfigurations.NewTypeConverter(scheme.Scheme)
	const (
		identity  = "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: "
		container = "template: {spec: {containers: [{name: app, %}]}}}}"
		itemOwned = `{"f:spec":{"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{".":{},"f:name":{},%}}}}}}`
	)
	inContainer := func(text string) string { return strings.Replace(container, "%", text, 1) }
	for name, tc := range map[string]struct {
		live, owned, handedOver, desired string
		steps                            int
	}{
		"a default that excludes a desired field": {
			live: identity + "{replicas: 2, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}}}", owned: `{"f:spec":{"f:replicas":{}}}`,
			desired: identity + "{replicas: 3, strategy: {type: Recreate}}}", steps: 2,
		},
		"a variable whose valueFrom becomes a value": {
			live:  identity + "{" + inContainer("image: a, env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]"),
			owned: strings.Replace(itemOwned, "%", `"f:image":{}`, 1), desired: identity + "{" + inContainer("image: a, env: [{name: A, value: x}]"), steps: 2,
		},
		"a port of the same name": {
			live:  identity + "{" + inContainer("image: a, ports: [{containerPort: 9090, protocol: TCP, name: app}]"),
			owned: strings.Replace(itemOwned, "%", `"f:image":{}`, 1), desired: identity + "{" + inContainer("image: a, ports: [{containerPort: 8080, name: app}]"), steps: 2,
		},
		"replicas that are handed over": {
			live: identity + "{replicas: 2, paused: true}}", owned: `{"f:spec":{"f:replicas":{},"f:paused":{}}}`, desired: identity + "{paused: true}}", steps: 2,
		},
		"replicas that are taken back": {
			live: identity + "{replicas: 2, paused: true}}", owned: `{"f:spec":{"f:paused":{}}}`, handedOver: `{"f:spec":{"f:replicas":{}}}`,
			desired: identity + "{replicas: 4, paused: true}}", steps: 3,
		},
		"replicas that leave the spec while a default excludes a desired field": {
			live: identity + "{replicas: 2, strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1}}}}", owned: `{"f:spec":{"f:replicas":{}}}`,
			desired: identity + "{strategy: {type: Recreate}}}", steps: 3,
		},
	} {
		t.Run(name, func(t *testing.T) {
			check := func(err error) {
				t.Helper()
				if err != nil {
					t.Fatal(err)
				}
			}
			server := fieldserver.New(schemas, appsv1.SchemeGroupVersion.WithKind("Deployment"))
			check(server.ForceApply("somebody", tc.live))
			entry := func(manager, fields string) metav1.ManagedFieldsEntry {
				return metav1.ManagedFieldsEntry{
					Manager: manager, Operation: "Apply", APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fields),
				}
			}
			entries := []metav1.ManagedFieldsEntry{entry(v1alpha1.FieldManager, tc.owned)}
			if tc.handedOver != "" {
				entries = append(entries, entry(v1alpha1.FieldManagerHandover, tc.handedOver))
			}
			check(server.Rewrite(entries))
			before, err := server.Live()
			check(err)
			config := &unstructured.Unstructured{}
			check(yaml.Unmarshal([]byte(tc.desired), config))
			wanted, err := ownership.NewIntent(schemas, fieldmanager.Operator, config)
			check(err)
			planned, err := planner.New(wanted, before, planner.Options{Types: schemas})
			if check(err); len(planned.Steps) != tc.steps {
				t.Fatalf("the plan has %d steps, want %d", len(planned.Steps), tc.steps)
			}

			merged, conflicts, err := planner.Merge(before, planned.Steps)
			if check(err); len(conflicts) > 0 {
				t.Fatalf("conflicts: %v", conflicts)
			}
			for _, step := range planned.Steps {
				check(server.ApplyObject(step.Manager().Name, step.Object()))
			}
			after, err := server.Live()
			check(err)
			if diff := cmp.Diff(after.Object["spec"], merged.Object["spec"]); diff != "" {
				t.Errorf("spec (-applied +merged):\n%s", diff)
			}
			if cmp.Equal(before.Object["spec"], after.Object["spec"]) && !strings.Contains(name, "handed over") {
				t.Error("nothing has changed")
			}
		})
	}
}

// In a map such as limits, the API server would store a null as a zero.
func TestOnlyAnEmptiedStructGetsNulls(t *testing.T) {
	for name, c := range map[string]struct {
		before, after string
		hasNull       bool
	}{
		"a struct": {before: "securityContext: {runAsUser: 1}", after: "securityContext: {}", hasNull: true},
		"a map":    {before: "resources: {limits: {cpu: '1'}}", after: "resources: {limits: {}}"},
	} {
		const spec = "{template: {spec: {containers: [{name: app, image: a, %s}]}}}"
		s := newServer(t)
		s.create(fmt.Sprintf(spec, c.before))
		planned, err := planner.New(intent(t, fmt.Sprintf(spec, c.after)), s.live(), planner.Options{Types: types, KeepStructs: true})
		if err != nil {
			t.Fatal(err)
		}
		if sent := fmt.Sprint(planned.Steps[0].Object().Object); strings.Contains(sent, "<nil>") != c.hasNull {
			t.Errorf("%s: the first apply is %s", name, sent)
		}
	}
}
