package operatorapply

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/plan"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/test/support/fieldserver"
)

// The combined step produces the same spec as applying the plan's steps one by one. The plans have several steps
// because the operator must first claim an incompatible field, or hand the replica count over.
func TestSingleDryRunWriteProducesSameSpecAsApplyingEachPlanStep(t *testing.T) {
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
			schemas := appobject.TypesOf(appobject.Deployment)
			server := fieldserver.New(schemas, appobject.Deployment.GroupVersionKind())
			if err := server.ForceApply("somebody", tc.live); err != nil {
				t.Fatal(err)
			}
			entry := func(manager, fields string) metav1.ManagedFieldsEntry {
				return metav1.ManagedFieldsEntry{
					Manager: manager, Operation: "Apply", APIVersion: "apps/v1", FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1(fields),
				}
			}
			entries := []metav1.ManagedFieldsEntry{entry(v1alpha1.FieldManager, tc.owned)}
			if tc.handedOver != "" {
				entries = append(entries, entry(v1alpha1.FieldManagerHandover, tc.handedOver))
			}
			if err := server.Rewrite(entries); err != nil {
				t.Fatal(err)
			}
			before := live(t, server)
			intent, err := ownership.NewIntent(schemas, operator, object(t, tc.desired))
			if err != nil {
				t.Fatal(err)
			}
			plan, err := plan.For(schemas, intent, before, v1alpha1.ConflictAbort)
			if err != nil || len(plan.Steps) != tc.steps {
				t.Fatalf("the plan is %+v, %v", plan, err)
			}
			combined, err := combineSteps(plan, &children.Child{App: &v1alpha1.Application{}, Object: appobject.Deployment, Live: before, Intent: intent})
			if err != nil {
				t.Fatal(err)
			}
			for _, step := range plan.Steps {
				if err := server.ApplyObject(step.Manager().Name, step.Object()); err != nil {
					t.Fatal(err)
				}
			}
			after := live(t, server)
			if diff := cmp.Diff(specOf(after), specOf(combined.net)); diff != "" {
				t.Errorf("the net effect differs from that of all steps (-steps +net):\n%s", diff)
			}
			if cmp.Equal(specOf(before), specOf(after)) && !strings.Contains(name, "handed over") {
				t.Error("nothing has changed")
			}
		})
	}
}

func specOf(object *unstructured.Unstructured) any { return object.Object["spec"] }

func object(t *testing.T, text string) *unstructured.Unstructured {
	t.Helper()
	encoded, err := yaml.YAMLToJSON([]byte(text))
	object := &unstructured.Unstructured{}
	if err == nil {
		err = object.UnmarshalJSON(encoded)
	}
	if err != nil {
		t.Fatal(err)
	}
	return object
}

func apply(t *testing.T, server *fieldserver.Server, object appobject.ID, app *v1alpha1.Application) {
	t.Helper()
	intent, err := children.DesiredIntent(app, object)
	if err == nil {
		err = server.ApplyObject(v1alpha1.FieldManager, intent.Object())
	}
	if err != nil {
		t.Fatal(err)
	}
}

func live(t *testing.T, server *fieldserver.Server) *unstructured.Unstructured {
	t.Helper()
	object, err := server.Live()
	if err != nil {
		t.Fatal(err)
	}
	return object
}

func application(t *testing.T, spec string) *v1alpha1.Application {
	t.Helper()
	app := &v1alpha1.Application{}
	if err := yaml.Unmarshal([]byte("{metadata: {name: web, namespace: shop, uid: u-1}, spec: "+spec+"}"), app); err != nil {
		t.Fatal(err)
	}
	return app
}
