package e2e

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// These tests check the guarantees in deploy/docs/security.md about a user whose only permission is to create
// Applications.
var _ = Describe("A user who can create Applications", func() {
	var s *testNamespace

	// create creates an Application as a user who has no other permission.
	create := func(ctx context.Context, name string) {
		GinkgoHelper()
		author := "author-of-" + s.name
		Expect(env.Client.Create(ctx, &rbacv1.Role{
			Namespace: s.name, Name: "author",
			Rules: []rbacv1.PolicyRule{{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"create"}}},
		})).To(Succeed())
		Expect(env.Client.Create(ctx, &rbacv1.RoleBinding{
			Namespace: s.name, Name: "author",
			RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: "author"},
			Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: author}},
		})).To(Succeed())
		c, err := client.New(env.ConfigFor(author), client.Options{Scheme: env.Client.Scheme(), Mapper: env.Client.RESTMapper()})
		Expect(err).NotTo(HaveOccurred())
		app := &v1alpha1.Application{
			Namespace: s.name, Name: name,
			Spec: v1alpha1.ApplicationSpec{Image: goodImage},
		}
		// The authorizer sees a new role with a delay.
		Eventually(func() error { return c.Create(ctx, app.DeepCopy()) }).WithContext(ctx).Should(Succeed())
	}

	// awaitPodRejection waits until the API server rejects pods with an error that contains text. Admission sees a new
	// quota or namespace label with a delay.
	awaitPodRejection := func(ctx context.Context, text string) {
		GinkgoHelper()
		pod := &corev1.Pod{
			Namespace: s.name, Name: "rejected",
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: goodImage}}},
		}
		Eventually(func() error { return env.Client.Create(ctx, pod.DeepCopy(), client.DryRunAll) }).WithContext(ctx).
			Should(MatchError(ContainSubstring(text)))
	}

	BeforeEach(func(ctx context.Context) {
		s = newTestNamespace(ctx)
	})

	It("cannot bypass the namespace's Pod Security level", func(ctx context.Context) {
		Expect(env.MergeYAML(ctx, "platform", s.namespace(), "{metadata: {labels: {pod-security.kubernetes.io/enforce: restricted}}}")).To(Succeed())
		awaitPodRejection(ctx, "violates PodSecurity")
		create(ctx, "web")
		s.expectCondition(ctx, "web", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonReplicaFailure)
		Expect(s.application(ctx, "web").Status.DeploymentStatus.Conditions).
			To(ContainElement(HaveField("Message", ContainSubstring("violates PodSecurity"))))
		Expect(s.pods(ctx, "web")).To(BeEmpty())
	})

	It("cannot exceed the namespace's pod quota, and the status names the quota", func(ctx context.Context) {
		Expect(env.Client.Create(ctx, &corev1.ResourceQuota{
			Namespace: s.name, Name: "none",
			Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{corev1.ResourcePods: resource.MustParse("0")}},
		})).To(Succeed())
		awaitPodRejection(ctx, "exceeded quota: none")
		create(ctx, "web")
		s.expectCondition(ctx, "web", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonReplicaFailure)
		Expect(s.application(ctx, "web").Status.Message).
			To(Equal("Deployment web cannot create its pods: quota none has too little left (requested: pods=1, limited: pods=0)"))
		Expect(s.pods(ctx, "web")).To(BeEmpty())
	})

	It("cannot exceed the namespace's ReplicaSet quota, and the status names the quota", func(ctx context.Context) {
		s.apply(ctx, "web", "image: '"+goodImage+"', replicas: 1")
		s.expectReady(ctx, "web")
		quota := &corev1.ResourceQuota{
			Namespace: s.name, Name: "one",
			Spec: corev1.ResourceQuotaSpec{Hard: corev1.ResourceList{"count/replicasets.apps": resource.MustParse("1")}},
		}
		Expect(env.Client.Create(ctx, quota)).To(Succeed())
		another := s.replicaSets(ctx, "web")[0]
		another.ObjectMeta = metav1.ObjectMeta{Namespace: s.name, Name: "rejected"}
		Eventually(func() error { return env.Client.Create(ctx, another.DeepCopy(), client.DryRunAll) }).WithContext(ctx).
			Should(MatchError(ContainSubstring("exceeded quota: one")))

		s.apply(ctx, "web", "image: 'registry.example/web:2', replicas: 1")
		s.expectCondition(ctx, "web", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonReplicaFailure)
		Expect(s.application(ctx, "web").Status.Message).To(Equal(
			"Deployment web cannot create its pods: quota one has too little left (requested: count/replicasets.apps=1, limited: count/replicasets.apps=1)"))
		Eventually(s.events).WithContext(ctx).WithArguments("web").Should(ContainElement("Warning " + v1alpha1.ReasonReplicaFailure))

		By("raising the quota")
		Expect(env.MergeYAML(ctx, "platform", quota, "{spec: {hard: {count/replicasets.apps: 2}}}")).To(Succeed())
		s.expectReady(ctx, "web")
	})

	It("gets no pod for a missing ServiceAccount, and the status names the ServiceAccount", func(ctx context.Context) {
		s.apply(ctx, "web", "image: "+goodImage+", deployment: {spec: {template: {spec: {serviceAccountName: nobody}}}}")
		s.expectCondition(ctx, "web", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonReplicaFailure)
		Expect(s.application(ctx, "web").Status.Message).
			To(And(HavePrefix("Deployment web cannot create its pods: "), HaveSuffix(`serviceaccount "nobody" not found`)))
		Expect(s.pods(ctx, "web")).To(BeEmpty())
	})

	It("cannot take over an existing Deployment", func(ctx context.Context) {
		s.kubectl(ctx, "create", "deployment", "web", "--image=registry.example/other:1")
		before := s.deployment(ctx, "web")
		create(ctx, "web")
		s.expectCondition(ctx, "web", v1alpha1.ConditionReady, "False "+v1alpha1.ReasonResourceExists)
		after := &appsv1.Deployment{}
		Expect(env.Client.Get(ctx, s.key("web"), after)).To(Succeed())
		Expect(after.UID).To(Equal(before.UID))
		Expect(after.Generation).To(Equal(before.Generation))
		Expect(after.OwnerReferences).To(BeEmpty())
		Expect(managersOf(after, "spec", "template")).NotTo(ContainElement(HavePrefix(v1alpha1.FieldManager)))
	})
})
