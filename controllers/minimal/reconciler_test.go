package minimal

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	admissionregistrationv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/watch"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

func TestIdleReconcileChangesNoObject(t *testing.T) {
	f := newFixture(t, `{"image": "web:1", "port": 8080, "expose": "ClusterIP"}`)
	f.reconcile()
	before := []client.Object{f.app(), f.deployment(), f.service()}
	transition := f.synced().LastTransitionTime
	f.eventually("a new timestamp would differ", func() bool { return time.Since(transition.Time) > time.Second })

	f.reconcile()
	if diff := cmp.Diff(before, []client.Object{f.app(), f.deployment(), f.service()}); diff != "" {
		t.Errorf("an object has changed (-before +after):\n%s", diff)
	}
}

func TestServiceLeadsToThePodsUntilTheSpecDropsExpose(t *testing.T) {
	f := newFixture(t, `{"image": "web:1", "port": 8080, "expose": "ClusterIP"}`)
	f.reconcile()
	f.editSpec(`{"port": 9090}`)
	f.reconcile()

	type path struct {
		Labels         map[string]string
		ServicePorts   []corev1.ServicePort
		ContainerPorts []corev1.ContainerPort
	}
	pods, service := f.deployment().Spec.Template, f.service().Spec
	want := path{
		Labels:         pods.Labels,
		ServicePorts:   []corev1.ServicePort{{Name: "app", Protocol: "TCP", Port: 9090, TargetPort: intstr.FromString("app")}},
		ContainerPorts: []corev1.ContainerPort{{Name: "app", Protocol: "TCP", ContainerPort: 9090}},
	}
	got := path{Labels: service.Selector, ServicePorts: service.Ports, ContainerPorts: pods.Spec.Containers[0].Ports}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("the Service does not lead to the pods' port (-want +got):\n%s", diff)
	}

	f.editSpec(`{"expose": null}`)
	f.reconcile()
	if f.exists(&corev1.Service{}) {
		t.Error("the Service still exists")
	}
}

func TestReleaseGoesOutOnceTheSpecHasAPortThatWasChangedByHand(t *testing.T) {
	f := newFixture(t, `{"image": "web:1", "port": 8080}`)
	f.reconcile()
	edited := f.deployment()
	edited.Spec.Template.Spec.Containers[0].Ports[0].ContainerPort = 9090
	check(t, admin.Update(t.Context(), edited, client.FieldOwner("kubectl-edit")))
	if _, err := f.tryReconcile(); !strings.Contains(fmt.Sprint(err), "Duplicate value") {
		t.Errorf("got the error %v, want one about the port's name", err)
	}

	f.editSpec(`{"port": 9090}`)
	f.reconcile()
	f.removeManager("kubectl-edit", f.deployment())
	f.editSpec(`{"image": "web:2", "port": 8080}`)
	f.reconcile()
	f.want(view{Image: "web:2", Replicas: 1, Synced: "Synced"})
}

func TestServiceOfSomebodyElseIsNeitherDeletedNorChanged(t *testing.T) {
	f := newFixture(t, `{"image": "web:1"}`)
	foreign := &corev1.Service{ObjectMeta: f.objectMeta(), Spec: corev1.ServiceSpec{Ports: []corev1.ServicePort{{Name: "sql", Port: 5432}}}}
	check(t, admin.Create(t.Context(), foreign))
	f.reconcile()

	f.editSpec(`{"port": 8080, "expose": "ClusterIP"}`)
	if _, err := f.tryReconcile(); err == nil {
		t.Error("got no error, although no watch would report the deletion of that Service")
	}
	f.want(view{Image: "web:1", Replicas: 1, Synced: "ApplyFailed"})
	if diff := cmp.Diff(foreign, f.service()); diff != "" {
		t.Errorf("the Service has changed (-want +got):\n%s", diff)
	}
}

func TestObjectOfSomebodyElseIsNotTakenOverByAChildWithItsOwnName(t *testing.T) {
	f := newFixture(t, `{"image": "web:1"}`)
	foreign := &corev1.ConfigMap{ObjectMeta: metav1.ObjectMeta{Namespace: f.key.Namespace, Name: "web-settings"}}
	check(t, admin.Create(t.Context(), foreign))

	desired := corev1ac.ConfigMap(foreign.Name, foreign.Namespace).WithOwnerReferences(controllerReference(f.app()))
	if _, err := f.reconciler.apply(t.Context(), f.app(), &corev1.ConfigMap{}, desired); err == nil {
		t.Error("the apply has succeeded")
	}
}

func TestDeletedApplicationGetsNoNewChild(t *testing.T) {
	f := newFixture(t, `{"image": "web:1"}`)
	f.reconcile()
	check(t, admin.Delete(t.Context(), f.app(), client.PropagationPolicy(metav1.DeletePropagationForeground)))
	check(t, admin.Delete(t.Context(), f.deployment())) // envtest has no garbage collector

	f.reconcile()
	if f.exists(&appsv1.Deployment{}) {
		t.Error("the Deployment is back")
	}
}

func TestOutdatedCacheCausesARetryInPlaceOfAStatus(t *testing.T) {
	f := newFixture(t, `{"image": "web:1"}`)
	f.freezeCache()
	f.editSpec(`{"image": "web:2"}`)

	if result, err := f.tryReconcile(); err != nil || result.IsZero() {
		t.Errorf("got %+v and the error %v, want a retry without an error", result, err)
	}
	if conditions := f.app().Status.Conditions; len(conditions) > 0 {
		t.Errorf("got the conditions %v, want none", conditions)
	}
}

func TestApplicationThatOnlyTheCacheStillHasCausesNoError(t *testing.T) {
	f := newFixture(t, `{"image": "web:1"}`)
	f.freezeCache()
	check(t, admin.Delete(t.Context(), f.app()))
	f.reconcile()
}

// freezeCache makes the reconciler read the present version of the Application from now on.
func (f *fixture) freezeCache() {
	cached := f.app()
	f.reconciler.Client = interceptor.NewClient(admin, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
			if app, ok := object.(*v1alpha1.Application); ok {
				cached.DeepCopyInto(app)
				return nil
			}
			return c.Get(ctx, key, object, options...)
		},
	})
}

func TestErrorThatIsTooLongForAConditionStillReachesTheStatus(t *testing.T) {
	f := newFixture(t, `{"image": "web:1"}`)
	denial := errors.New(strings.Repeat("A webhook denies this. ", 2000))
	f.reconciler.Client = interceptor.NewClient(admin, interceptor.Funcs{
		Apply: func(context.Context, client.WithWatch, runtime.ApplyConfiguration, ...client.ApplyOption) error {
			return denial
		},
	})

	if _, err := f.tryReconcile(); !errors.Is(err, denial) {
		t.Errorf("got the error %.100v, want the denial", err)
	}
	f.want(view{Synced: "ApplyFailed"})
}

func TestWatchesTriggerRepairsAndReleases(t *testing.T) {
	f := newFixture(t, `{"image": "web:1", "port": 8080, "expose": "ClusterIP"}`)
	f.startManager()
	f.waitFor(view{Image: "web:1", Replicas: 1, Synced: "Synced"})

	for _, child := range []client.Object{f.deployment(), f.service()} {
		for range 5 { // a pending reconcile can hide a missing watch, but not each time
			check(t, admin.Delete(t.Context(), child))
			f.eventually(fmt.Sprintf("the %T is back", child), func() bool { return f.exists(child) })
		}
	}

	f.editSpec(`{"image": "web:2"}`)
	f.waitFor(view{Image: "web:2", Replicas: 1, Synced: "Synced"})
}

func TestErrorWhoseTextVariesIsRetriedWithBackOff(t *testing.T) {
	f := newFixture(t, `{"image": "web:1"}`)
	policy := f.denyDeploymentsWithVaryingText()
	changes, err := admin.Watch(t.Context(), &v1alpha1.ApplicationList{}, client.InNamespace(f.key.Namespace))
	check(t, err)
	defer changes.Stop()

	// Each retry writes another message. The default back-off doubles from 5 ms, so nine retries take at least 2.5 s.
	started := time.Now()
	f.startManager()
	for writes := 0; writes < 10; {
		select {
		case event := <-changes.ResultChan():
			if event.Type == watch.Modified {
				writes++
			}
		case <-time.After(timeout):
			t.Fatalf("the retries have ended after %d writes of the status", writes)
		}
	}
	if elapsed := time.Since(started); elapsed < 2*time.Second {
		t.Errorf("the status was written ten times within %s, so the retries have no back-off", elapsed)
	}
	f.want(view{Synced: "ApplyFailed"})

	check(t, admin.Delete(t.Context(), policy))
	f.waitFor(view{Image: "web:1", Replicas: 1, Synced: "Synced"})
}

// denyDeploymentsWithVaryingText creates a policy that denies each new Deployment in the fixture's namespace. Its message
// has the UID of the denied object, which differs for each request.
func (f *fixture) denyDeploymentsWithVaryingText() client.Object {
	f.t.Helper()
	name := metav1.ObjectMeta{Name: f.key.Namespace}
	creation := admissionregistrationv1.RuleWithOperations{
		Operations: []admissionregistrationv1.OperationType{admissionregistrationv1.Create},
		Rule:       admissionregistrationv1.Rule{APIGroups: []string{"apps"}, APIVersions: []string{"v1"}, Resources: []string{"deployments"}},
	}
	policy := &admissionregistrationv1.ValidatingAdmissionPolicy{ObjectMeta: name, Spec: admissionregistrationv1.ValidatingAdmissionPolicySpec{
		MatchConstraints: &admissionregistrationv1.MatchResources{
			NamespaceSelector: &metav1.LabelSelector{MatchLabels: map[string]string{corev1.LabelMetadataName: f.key.Namespace}},
			ResourceRules:     []admissionregistrationv1.NamedRuleWithOperations{{RuleWithOperations: creation}},
		},
		Validations: []admissionregistrationv1.Validation{{Expression: "false", MessageExpression: "'denied ' + object.metadata.uid"}},
	}}
	check(f.t, admin.Create(f.t.Context(), policy))
	check(f.t, admin.Create(f.t.Context(), &admissionregistrationv1.ValidatingAdmissionPolicyBinding{
		ObjectMeta: name,
		Spec: admissionregistrationv1.ValidatingAdmissionPolicyBindingSpec{
			PolicyName:        policy.Name,
			ValidationActions: []admissionregistrationv1.ValidationAction{admissionregistrationv1.Deny},
		},
	}))

	f.eventually("the API server enforces the policy", func() bool {
		return apierrors.IsInvalid(admin.Apply(f.t.Context(), buildDeployment(f.app()), fieldOwner, client.DryRunAll))
	})
	return policy
}
