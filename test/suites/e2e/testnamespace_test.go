package e2e

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	apimeta "k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// userManager is the field manager with which tests apply Applications.
const userManager = "user"

// testNamespace is the namespace of one test. Its methods read and write the objects in that namespace.
type testNamespace struct {
	name string
}

func newTestNamespace(ctx context.Context) *testNamespace {
	GinkgoHelper()
	name, err := env.CreateNamespace(ctx)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func(ctx context.Context) { // leftover Applications would disturb tests that expect no requests
		Eventually(func() error { // a deleted policy that forbids deletions stays in effect briefly
			return env.Client.DeleteAllOf(ctx, &v1alpha1.Application{}, client.InNamespace(name))
		}).WithContext(ctx).Should(Succeed())
	})
	s := &testNamespace{name: name}
	// Pods are rejected until the default ServiceAccount exists, and the error would linger in the ReplicaSet's status.
	Eventually(s.exists).WithContext(ctx).WithArguments("default", &corev1.ServiceAccount{}).Should(BeTrue())
	return s
}

// apply applies an Application as userManager. The spec is in YAML flow style, without the outer braces.
func (s *testNamespace) apply(ctx context.Context, name, spec string) {
	GinkgoHelper()
	manifest := fmt.Sprintf("apiVersion: %s\nkind: %s\nmetadata: {name: %s}\nspec: {%s}\n",
		v1alpha1.SchemeGroupVersion, v1alpha1.Kind, name, spec)
	Expect(env.ApplyYAML(ctx, userManager, s.name, manifest)).To(Succeed())
}

// applyAsPlatform waits until a Deployment exists, and applies only the given spec fields as the manager "platform".
func (s *testNamespace) applyAsPlatform(ctx context.Context, deployment, spec string) {
	GinkgoHelper()
	Eventually(s.exists).WithContext(ctx).WithArguments(deployment, &appsv1.Deployment{}).Should(BeTrue())
	Expect(env.ApplyYAML(ctx, "platform", s.name, fmt.Sprintf(
		"{apiVersion: apps/v1, kind: Deployment, metadata: {name: %s}, spec: {%s}}", deployment, spec))).To(Succeed())
}

// delete deletes an Application with a UID precondition, so that a successor of the same name is safe.
func (s *testNamespace) delete(ctx context.Context, app *v1alpha1.Application) {
	GinkgoHelper()
	Expect(env.Client.Delete(ctx, app, client.Preconditions{UID: &app.UID})).To(Succeed())
}

func (s *testNamespace) kubectl(ctx context.Context, args ...string) string {
	GinkgoHelper()
	output, err := env.Kubectl(ctx, append([]string{"--namespace=" + s.name}, args...)...)
	Expect(err).NotTo(HaveOccurred())
	return output
}

func (s *testNamespace) key(name string) client.ObjectKey {
	return client.ObjectKey{Namespace: s.name, Name: name}
}

func (s *testNamespace) application(ctx context.Context, name string) *v1alpha1.Application {
	GinkgoHelper()
	return get(ctx, s, name, &v1alpha1.Application{})
}

func (s *testNamespace) deployment(ctx context.Context, name string) *appsv1.Deployment {
	GinkgoHelper()
	return get(ctx, s, name, &appsv1.Deployment{})
}

func (s *testNamespace) service(ctx context.Context, name string) *corev1.Service {
	GinkgoHelper()
	return get(ctx, s, name, &corev1.Service{})
}

func get[T client.Object](ctx context.Context, s *testNamespace, name string, into T) T {
	GinkgoHelper()
	Expect(env.Client.Get(ctx, s.key(name), into)).To(Succeed())
	return into
}

func (s *testNamespace) exists(ctx context.Context, name string, object client.Object) (bool, error) {
	err := env.Client.Get(ctx, s.key(name), object)
	return err == nil, client.IgnoreNotFound(err)
}

// pods lists the pods of an Application, excluding terminating ones.
func (s *testNamespace) pods(ctx context.Context, name string) ([]corev1.Pod, error) {
	list := &corev1.PodList{}
	err := env.Client.List(ctx, list, client.InNamespace(s.name), client.MatchingLabels(v1alpha1.SelectorLabels(name)))
	var staying []corev1.Pod
	for _, pod := range list.Items {
		if pod.DeletionTimestamp == nil {
			staying = append(staying, pod)
		}
	}
	return staying, err
}

// replicaSets lists the ReplicaSets of an Application, including those scaled to zero.
func (s *testNamespace) replicaSets(ctx context.Context, name string) []appsv1.ReplicaSet {
	GinkgoHelper()
	list := &appsv1.ReplicaSetList{}
	Expect(env.Client.List(ctx, list, client.InNamespace(s.name), client.MatchingLabels(v1alpha1.SelectorLabels(name)))).To(Succeed())
	return list.Items
}

// events returns "TYPE REASON" for each Event about an Application, oldest first.
func (s *testNamespace) events(ctx context.Context, name string) ([]string, error) {
	list := &eventsv1.EventList{}
	err := env.Client.List(ctx, list, client.InNamespace(s.name))
	var reasons []string
	for _, event := range list.Items {
		if event.Regarding.Kind == v1alpha1.Kind && event.Regarding.Name == name {
			reasons = append(reasons, event.Type+" "+event.Reason)
		}
	}
	return reasons, err
}

// condition returns "STATUS REASON" for a condition of an Application. It returns "absent" if the condition is missing,
// and "outdated" if the status is not for the current generation.
func (s *testNamespace) condition(ctx context.Context, name, conditionType string) (string, error) {
	app := &v1alpha1.Application{}
	if err := env.Client.Get(ctx, s.key(name), app); err != nil {
		return "", err
	}
	return conditionOf(app, conditionType), nil
}

func conditionOf(app *v1alpha1.Application, conditionType string) string {
	condition := apimeta.FindStatusCondition(app.Status.Conditions, conditionType)
	switch {
	case app.Status.ObservedGeneration != app.Generation:
		return "outdated"
	case condition == nil:
		return "absent"
	case condition.ObservedGeneration != app.Generation:
		return "outdated"
	default:
		return fmt.Sprintf("%s %s", condition.Status, condition.Reason)
	}
}

const rolledOut = "True " + v1alpha1.ReasonRolledOut

// expectReady waits until the current generation is Ready, and checks that the rest of the status is consistent with
// that.
func (s *testNamespace) expectReady(ctx context.Context, name string) *v1alpha1.Application {
	GinkgoHelper()
	var app *v1alpha1.Application
	// The assertions below check the same version of the Application that reported Ready.
	Eventually(func() string {
		app = s.application(ctx, name)
		return conditionOf(app, v1alpha1.ConditionReady)
	}).WithContext(ctx).Should(Equal(rolledOut), func() string { return s.describeRollout(ctx, app) })
	Expect(conditionOf(app, v1alpha1.ConditionSynced)).To(Equal("True " + v1alpha1.ReasonSynced))
	Expect(conditionOf(app, v1alpha1.ConditionStalled)).To(Equal("absent"))
	Expect(app.Status.Phase).To(Equal(v1alpha1.PhaseRunning))
	Expect(app.Status.Conflicts).To(BeEmpty())
	Expect(kstatus(app)).To(Equal(statusCurrent))
	return app
}

// describeRollout shows whether a rollout waits for the operator, for Kubernetes' controllers, or for the simulated nodes.
func (s *testNamespace) describeRollout(ctx context.Context, app *v1alpha1.Application) string {
	workload, err := env.Kubectl(ctx, "get", "deployments,replicasets,pods", "--namespace="+s.name, "--selector=app="+app.Name, "--output=wide")
	if err != nil {
		workload = err.Error()
	}
	return fmt.Sprintf("Application %s reports: %s\n%s", app.Name, app.Status.Message, workload)
}

func (s *testNamespace) expectCondition(ctx context.Context, name, conditionType, want string) {
	GinkgoHelper()
	Eventually(s.condition).WithContext(ctx).WithArguments(name, conditionType).Should(Equal(want))
}

// forceReconciles triggers the given number of reconciles by changing a label that the operator ignores.
func (s *testNamespace) forceReconciles(ctx context.Context, name string, times int) {
	GinkgoHelper()
	for n := range times {
		before, err := reconciles(ctx)
		Expect(err).NotTo(HaveOccurred())
		s.label(ctx, name, "looked-at", fmt.Sprint("n", n, "-", before))
		Eventually(reconciles).WithContext(ctx).Should(BeNumerically(">", before))
		expectNothingQueued(ctx)
	}
}

// label sets a label on an Application. An empty value removes the label.
func (s *testNamespace) label(ctx context.Context, name, key, value string) {
	GinkgoHelper()
	if value == "" {
		value = "null"
	}
	app := &v1alpha1.Application{Namespace: s.name, Name: name}
	Expect(env.MergeYAML(ctx, userManager, app, fmt.Sprintf("metadata: {labels: {%s: %s}}", key, value))).To(Succeed())
}

// uids returns the UIDs of the pods. Comparing them later shows whether any pod was replaced.
func uids(pods []corev1.Pod) []types.UID {
	var list []types.UID
	for _, pod := range pods {
		list = append(list, pod.UID)
	}
	return list
}

// managersOf returns "MANAGER OPERATION [SUBRESOURCE]" for each owner of a field.
func managersOf(object client.Object, field ...any) []string {
	GinkgoHelper()
	managed, err := managedfields.Parse(object.GetManagedFields())
	Expect(err).NotTo(HaveOccurred())
	var managers []string
	for _, owner := range managed.Owners(fieldpath.MakePathOrDie(field...)) {
		managers = append(managers, strings.TrimSpace(fmt.Sprintf("%s %s %s", owner.Name, owner.Operation, owner.Subresource)))
	}
	return managers
}
