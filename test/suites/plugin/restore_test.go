package plugin

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/manual"
)

var _ = Describe("A restore by Velero while the operator runs", withControllers, func() {
	const (
		exposed = "port: 80, expose: ClusterIP"
		consent = "application.mycompany.io/adopt"
	)
	stepsOf := func(heading string) []string {
		GinkgoHelper()
		scripts, err := manual.Scripts("deploy/docs/backup-and-restore.md", heading)
		Expect(err).NotTo(HaveOccurred())
		for i := range scripts {
			scripts[i] = strings.ReplaceAll(scripts[i], "--namespace shop", "--namespace "+namespace)
		}
		return scripts
	}
	withPlugin := func(ctx context.Context, _ string) {
		steps := stepsOf("## With the plugin")
		Expect(paste(ctx, steps[0]).code).To(Equal(1), "the hotfix should interrupt the adoption")
		for _, step := range steps[1:] {
			Expect(paste(ctx, step).code).To(BeZero(), step)
		}
	}
	withKubectl := func(ctx context.Context, fields string) {
		steps := stepsOf("## With kubectl alone")
		endWait, giveConsent, listHotfixes, wait, removeConsent := steps[0], steps[1], steps[2], steps[3], steps[4]
		runSteps := func(steps ...string) string {
			r := paste(ctx, manual.AsPasted(ctx, strings.Join(steps, "\n")))
			Expect(r.code).To(BeZero(), r.stderr)
			return r.stdout
		}
		runSteps(endWait, giveConsent, removeConsent)
		Expect(theDeployment(ctx).Annotations).To(HaveKey(consent), "the last step should spare a child without an owner")
		awaitConflicts(ctx)
		Expect(runSteps(listHotfixes)).To(MatchRegexp(`web .*\.image`))
		applySpec(ctx, absorbing("image: a:2, "+fields))
		runSteps(giveConsent, wait, removeConsent)
	}

	type story struct {
		fields                            string
		serviceHasConsent, includesStatus bool
		finish                            func(ctx context.Context, fields string)
	}
	DescribeTable("keeps a hotfix, the count and the pods, and the next release goes out after the manual's steps", func(ctx SpecContext, s story) {
		givenSynced(ctx, "{image: a:1, "+s.fields+"}")
		hotfix(ctx)
		mustKubectl(ctx, "scale", "deployment/web", "--replicas=3")
		if s.serviceHasConsent {
			mustKubectl(ctx, "annotate", "service/web", consent+"=web")
		}
		awaitServing(ctx, "a:2")
		backup := backUpAndMove(ctx)
		backup.includesStatus = s.includesStatus

		backup.restore(ctx, "Pod")
		pods := podUIDs(ctx)
		backup.restore(ctx, veleroOrder[1:]...)
		Expect(theContainer(ctx).Image).To(Equal("a:2"))
		Eventually(ctx, syncedMessage).Should(ContainSubstring("Deployment web exists already"))
		Expect(theDeployment(ctx).OwnerReferences).To(BeEmpty(), "Velero's label is no consent")

		s.finish(ctx, s.fields)
		awaitServing(ctx, "a:2")
		Expect(podUIDs(ctx)).To(And(HaveLen(3), ConsistOf(pods)))
		Expect(kubectlInNamespace(ctx, "", "get", "deployment,service,hpa,pdb", "--output=yaml")).NotTo(ContainSubstring(consent))

		expectNextRelease(ctx, s.fields)
		awaitServing(ctx, "a:3")
		Expect(theDeployment(ctx).Status.AvailableReplicas).To(BeEquivalentTo(3))
	},
		Entry("for a worker without a Service", story{finish: withPlugin}),
		Entry("if the Service still has the consent", story{fields: exposed, serviceHasConsent: true, finish: withPlugin}),
		Entry("if the restore includes the status", story{fields: exposed, includesStatus: true, finish: withPlugin}),
		Entry("with kubectl alone", story{
			fields: exposed + ", serviceName: front, autoscaling: {maxReplicas: 5}, disruptionBudget: {}",
			finish: withKubectl,
		}),
	)

	It("is finished by one adopt, even if the backup lacks managedFields and a child, but not before the Deployment is restored", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1, disruptionBudget: {}, "+exposed+"}")
		scale(ctx, "kubectl", 5)
		awaitServing(ctx, "a:1")
		backup := backUpAndMove(ctx)
		for i := range backup.objects {
			if backup.objects[i].GetKind() != "Application" {
				backup.objects[i].SetManagedFields(nil)
			}
		}
		expectRefusal := func(remedy string) {
			GinkgoHelper()
			r := plugin(ctx, "adopt", "--all", "--yes")
			Expect(r.code).To(Equal(1))
			Expect(r.stdout).To(ContainSubstring(remedy))
			Expect(theApplication(ctx).Labels).To(HaveKey(restoreLabel))
		}

		backup.restore(ctx, "Service", "Application")
		Expect(syncedMessage(ctx)).To(And(ContainSubstring("looks restored"), Not(ContainSubstring("delete it"))))
		expectRefusal(restoreLabel + "-")
		backup.restore(ctx, "Pod", "ReplicaSet")
		pods := podUIDs(ctx)
		expectRefusal("restore deployment/web first")

		backup.restore(ctx, "Deployment")
		Expect(nextCommand(ctx)).To(HavePrefix("kubectl application adopt web"))
		Expect(succeeds(ctx, "adopt", "--all", "--yes")).To(HaveSuffix("Total: 1 adopted, 0 unchanged, 0 failed.\n"))
		mustKubectl(ctx, "get", "pdb/web")
		succeeds(ctx, "wait", "web")
		Expect(podUIDs(ctx)).To(And(HaveLen(5), ConsistOf(pods)))
		Expect(succeeds(ctx, "adopt", "--all")).To(Equal("Total: 0 adopted, 1 unchanged, 0 failed.\n"))
		expectNextRelease(ctx, "port: 81, expose: NodePort")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(5)))
	})

	It("over live objects keeps the restored hotfix, and the next release goes out after the manual's steps", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1}")
		edit(ctx, "velero-server", theDeployment(ctx), containerPatch("image: a:2"))
		awaitConflicts(ctx)
		for _, step := range stepsOf("## A restore over live objects") {
			Expect(paste(ctx, step).code).To(BeZero(), step)
		}
		Eventually(ctx, synced).Should(BeEquivalentTo("True"))
		Expect(theContainer(ctx).Image).To(Equal("a:2"))
		expectNextRelease(ctx, "")
	})

	It("of the Application alone creates its children once the user has run the command in the status", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1, "+exposed+"}")
		backUpAndMove(ctx).restore(ctx, "Application")
		Expect(plugin(ctx, "diff", "web").stdout).To(And(ContainSubstring(restoreLabel), Not(ContainSubstring("would be created"))))
		Expect(succeeds(ctx, "adopt", "--all")).To(ContainSubstring("deployment/web is not created yet"))

		message := theApplication(ctx).Status.Message
		Expect(strings.Count(message, "kubectl ")).To(Equal(1), message)
		_, arguments, _ := strings.Cut(message, "kubectl ")
		Expect(paste(ctx, "kubectl "+arguments).code).To(BeZero())
		succeeds(ctx, "wait", "web")
		Eventually(ctx, readyEndpoints).Should(HaveKeyWithValue("web/app", int32(80)))
	})
})
