package e2e

import (
	"context"
	"os/exec"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
	"mycompany.io/application-operator/test/support/suite"
)

// restartedAt is the pod template annotation that kubectl rollout restart sets.
const restartedAt = "kubectl.kubernetes.io/restartedAt"

var _ = Describe("After kubectl rollout is run on the Deployment, the operator", suite.Core, func() {
	var (
		s *testNamespace
		w *recorder
	)
	BeforeEach(func(ctx context.Context) {
		s = newTestNamespace(ctx)
		w = s.watch()
	})

	It("keeps the annotation of rollout restart, and reports rollout undo as a conflict", func(ctx context.Context) {
		s.apply(ctx, "web", "image: 'registry.example/web:1', replicas: 4")
		s.expectReady(ctx, "web")
		before, err := s.pods(ctx, "web")
		Expect(err).NotTo(HaveOccurred())

		s.kubectl(ctx, "rollout", "restart", "deployment/web")
		s.forceReconciles(ctx, "web", 3)
		s.kubectl(ctx, "rollout", "status", "deployment/web", "--timeout=3m")
		after, err := s.pods(ctx, "web")
		Expect(err).NotTo(HaveOccurred())
		Expect(after).To(HaveLen(4))
		Expect(uids(after)).NotTo(ContainElements(uids(before)))
		restarted := s.deployment(ctx, "web").Spec.Template.Annotations[restartedAt]
		Expect(restarted).NotTo(BeEmpty())
		s.expectReady(ctx, "web")

		By("changing the image in the Application")
		s.apply(ctx, "web", "image: 'registry.example/web:2', replicas: 4")
		s.expectReady(ctx, "web")
		Expect(s.deployment(ctx, "web").Spec.Template.Annotations).To(HaveKeyWithValue(restartedAt, restarted))
		Expect(w.conditionHistory(ctx, s, "web", v1alpha1.ConditionSynced)).To(HaveExactElements("True Synced"))

		By("undoing the rollout without editing the Application")
		undone := mark()
		s.kubectl(ctx, "rollout", "undo", "deployment/web")
		s.expectConflict(ctx, "web", `.spec.template.spec.containers[name="app"].image`, "kubectl", "")
		s.kubectl(ctx, "rollout", "status", "deployment/web", "--timeout=3m")
		Expect(s.deployment(ctx, "web").Spec.Template.Spec.Containers).To(HaveExactElements(HaveField("Image", "registry.example/web:1")))
		Expect(operatorWrites(undone, cluster.InNamespace(s.name), cluster.OnResource("deployments"))).To(BeEmpty())

		By("setting the spec to the rolled-back image")
		s.apply(ctx, "web", "image: 'registry.example/web:1', replicas: 4")
		s.expectReady(ctx, "web")
		w.expectStableTransitionTimes(ctx, s, "web")
	})

	It("reports no conflict for the next image if the rollback followed the manual", func(ctx context.Context) {
		for _, image := range []string{"web:1", "web:2"} {
			s.apply(ctx, "web", "image: 'registry.example/"+image+"'")
			s.expectReady(ctx, "web")
		}
		s.kubectl(ctx, "patch", "appl/web", "--type=merge", `--patch={"spec": {"paused": true}}`)
		s.expectCondition(ctx, "web", v1alpha1.ConditionSynced, "True Paused")
		s.kubectl(ctx, "rollout", "undo", "deployment/web")
		s.apply(ctx, "web", "image: 'registry.example/web:1'")
		s.kubectl(ctx, "patch", "appl/web", "--type=merge", `--patch={"spec": {"paused": false}}`)
		s.expectReady(ctx, "web")
		plugin, err := harness.BuildPlugin(ctx)
		Expect(err).NotTo(HaveOccurred())
		like, err := env.KubectlCommand(ctx)
		Expect(err).NotTo(HaveOccurred())
		take := exec.CommandContext(ctx, plugin, "take", "web", "--namespace="+s.name, "--all", "--manager=kubectl", "--yes")
		take.Env = like.Env
		output, err := take.CombinedOutput()
		Expect(err).NotTo(HaveOccurred(), string(output))
		waitForQuiet(ctx) // so that the operator has seen the take

		s.apply(ctx, "web", "image: 'registry.example/web:3'")
		s.expectReady(ctx, "web")
		Expect(w.conditionHistory(ctx, s, "web", v1alpha1.ConditionSynced)).NotTo(ContainElement("False FieldConflict"))
	})
})

// expectConflict waits until an Application reports exactly this conflict on its Deployment, in its conditions, in
// status.conflicts, in the message and through kstatus.
func (s *testNamespace) expectConflict(ctx context.Context, name, field, manager, subresource string) {
	GinkgoHelper()
	for conditionType, want := range map[string]string{
		v1alpha1.ConditionReady:   "False FieldConflict",
		v1alpha1.ConditionSynced:  "False FieldConflict",
		v1alpha1.ConditionStalled: "True FieldConflict",
	} {
		s.expectCondition(ctx, name, conditionType, want)
	}
	app := s.application(ctx, name)
	Expect(app.Status.Conflicts).To(HaveExactElements(v1alpha1.FieldConflict{
		Kind:        "Deployment",
		Name:        name,
		Field:       field,
		Manager:     manager,
		Operation:   metav1.ManagedFieldsOperationUpdate,
		Subresource: subresource,
		APIVersion:  "apps/v1",
	}))
	shortName := field[strings.LastIndex(field, ".")+1:]
	Expect(app.Status.Message).To(And(ContainSubstring("Deployment "+name),
		ContainSubstring(shortName), ContainSubstring(manager), ContainSubstring(subresource)))
	Expect(kstatus(app)).To(Equal(statusFailed))
}

// expectStableTransitionTimes asserts that, across all recorded versions of an Application, a condition's
// lastTransitionTime changed only when its status did.
func (w *recorder) expectStableTransitionTimes(ctx context.Context, s *testNamespace, name string) {
	GinkgoHelper()
	w.catchUp(ctx, s)
	versions := history[*v1alpha1.Application](w.applications, name)
	for i := 1; i < len(versions); i++ {
		expectStableTransitionTimes(versions[i-1], versions[i])
	}
}
