package plugin

import (
	"context"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/manual"
)

var _ = Describe("While the Deployment is scaled to zero,", withControllers, func() {
	const (
		running = "{image: 'a:1', replicas: 2}"
		release = "{image: 'a:2', replicas: 2}"
	)
	stop := func(ctx context.Context) {
		GinkgoHelper()
		scale(ctx, "kubectl", 0)
		awaitConflicts(ctx)
		Eventually(ctx, podUIDs).Should(BeEmpty())
	}

	It("a release reaches the template, but starts no pod and passes no check", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, running)
		stop(ctx)
		file := "--filename=" + writeFile(manifest(release))
		predicted := plugin(ctx, "diff", file, "--field-manager=author")
		Expect(predicted.code).To(Equal(2))
		Expect(predicted.stdout).To(MatchRegexp(`(?s)applied/deployment/web.*\+ +- image: a:2`))

		givenHandled(ctx, release)
		Expect(theDeployment(ctx).Spec).To(And(HaveField("Replicas", HaveValue(BeZero())), HaveField("Template.Spec.Containers", ConsistOf(HaveField("Image", "a:2")))))
		Expect(theApplication(ctx).Status.Message).To(And(HavePrefix("No pod starts"), ContainSubstring("Scaling up starts a:2")))
		Expect(plugin(ctx, "diff", file, "--field-manager=author").code).To(Equal(2))
		for _, command := range []string{"wait web", "wait --rollback-on-failure " + file, "status web", "conflicts web"} {
			Expect(plugin(ctx, strings.Fields(command)...).code).To(Equal(1), command)
		}
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:2"))
		Expect(podUIDs(ctx)).To(BeEmpty())
	})

	It("rollback restores the good release, which a scale then starts", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, running)
		releaseWorkingRevision(ctx, release)
		stop(ctx)
		stopped := replicaSetGeneration(ctx, "a:2")
		succeeds(ctx, "rollback", "web", "--yes")
		Eventually(ctx, theContainer).Should(HaveField("Image", "a:1"))

		scale(ctx, "kubectl", 2)
		expectPods(ctx, isSynced, "a:1")
		Expect(replicaSetGeneration(ctx, "a:2")).To(Equal(stopped))
	})

	It("a changed pod field still blocks the release, and the message says to end that conflict first", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, running)
		stop(ctx)
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:hotfix")
		givenHandled(ctx, release)
		Eventually(ctx, syncedMessage).Should(And(HavePrefix("Releases are blocked"), ContainSubstring("The conflict on the pods must end first")))
		Expect(theContainer(ctx).Image).To(Equal("a:hotfix"))
	})

	It("a held undo still blocks a release that keeps the image, and a file with zero replicas leads on", func(ctx SpecContext) {
		withLevel := func(level, count string, more ...string) string {
			return withFields(append(more, "env: [{name: LEVEL, value: "+level+"}]", "replicas: "+count)...)
		}
		releaseWorkingRevision(ctx, withLevel("old", "2"))
		releaseWorkingRevision(ctx, withLevel("old", "2", badArguments))
		undoRollout(ctx)
		expectPods(ctx, isUndone, "a:1 LEVEL")
		stop(ctx)
		givenHandled(ctx, withLevel("new", "2"))
		Expect(syncedMessage(ctx)).To(And(HavePrefix("Releases are blocked"), ContainSubstring("Ending the conflict also deploys new pod settings")))

		givenSynced(ctx, withLevel("new", "0"))
		Expect(theContainer(ctx).Env).To(ConsistOf(HaveField("Value", "new")))
		givenSynced(ctx, withLevel("new", "2"))
		Eventually(ctx, podUIDs).Should(HaveLen(2))
	})

	It("a release that a lower count has blocked reaches the template too", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, running)
		scale(ctx, "kubectl", 1)
		awaitConflicts(ctx)
		givenHandled(ctx, release)
		stop(ctx)
		Eventually(ctx, theContainer).Should(HaveField("Image", "a:2"))
	})

	DescribeTable("a change by hand stays without a release,", func(ctx SpecContext, change string) {
		const probe = "livenessProbe: {tcpSocket: {port: 1}}"
		releaseWorkingRevision(ctx, withFields("replicas: 2"))
		releaseWorkingRevision(ctx, withFields("replicas: 2", badArguments, probe))
		stop(ctx)
		runHere(ctx, change)
		newBarrier(ctx)(ctx)
		Expect(theContainer(ctx).LivenessProbe).To(BeNil())
	},
		Entry("for an undo", "kubectl rollout undo deployment/web"),
		Entry("for a removal", `kubectl patch deployment/web --type=json --patch='[{"op": "remove", "path": "/spec/template/spec/containers/0/livenessProbe"}]'`),
	)

	It("a removed probe returns with the release", func(ctx SpecContext) {
		const probed = ", replicas: 2, livenessProbe: {tcpSocket: {port: 1}}}"
		releaseWorkingRevision(ctx, "{image: 'a:1'"+probed)
		stop(ctx)
		edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch("livenessProbe: null"))
		givenHandled(ctx, "{image: 'a:2'"+probed)
		Expect(summarizePod(&theDeployment(ctx).Spec.Template.Spec)).To(Equal("a:2 probe"))
	})

	It("a release that cannot start leaves no pod serving, as with a plain Deployment", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, running)
		stop(ctx)
		givenHandled(ctx, strings.Replace(release, "a:2", unpullableImage, 1))
		scale(ctx, "kubectl", 2)
		Eventually(ctx, podImages).Should(ConsistOf(unpullableImage, unpullableImage))

		succeeds(ctx, "rollback", "web", "--yes", "--to-revision=1")
		expectPods(ctx, isSynced, "a:1")
	})

	It("the undo of a release stays, and leaves the Service of that release", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, withFields("replicas: 2"))
		stop(ctx)
		givenHandled(ctx, withFields("replicas: 2", badArguments, "servicePort: 80"))
		awaitReplicaSet(ctx)
		undoRollout(ctx)
		scale(ctx, "kubectl", 2)
		expectPods(ctx, v1alpha1.ReasonReleaseUndone, "a:1")
		Expect(servicePort(ctx)).To(BeEquivalentTo(80))
	})
})

const offlineMigration = "## With the service stopped"

var _ = DescribeTable("The manual's migration with the service stopped passes the gate, and starts no old pod,", withControllers,
	func(ctx SpecContext, count string) {
		const page = migrationPage
		edits := blocksOf(page, offlineMigration)
		scripts, err := manual.Scripts(page, offlineMigration)
		Expect(err).NotTo(HaveOccurred())
		migrate, start := scripts[0], scripts[1]
		gate := manualJob()
		r := &reader{folder: GinkgoT().TempDir()}
		job := blocksOf(page, "# Running a migration")[0].YAML
		Expect(os.WriteFile(filepath.Join(r.folder, "migrate.yaml"), []byte(job), 0o600)).To(Succeed())
		r.release(ctx, "spec: {image: 'shop:1.0', "+count+"}")

		By("pasting the migration too early")
		r.run(ctx, "! {\n"+strings.ReplaceAll(migrate, "--timeout=10m", "--timeout=1s")+"\n}")
		Expect(kubectlInNamespace(ctx, "", "get", "jobs", "--output=name")).To(BeEmpty())

		r.edit("spec: {autoscaling: null}")
		r.edit(edits[0].YAML)
		r.run(ctx, gate)
		r.run(ctx, migrate+" && kubectl delete job/migrate")
		stopped := replicaSetGeneration(ctx, "shop:1.0")

		r.edit(edits[1].YAML)
		r.edit("spec: {replicas: null}")
		r.edit("spec: {" + count + "}")
		r.run(ctx, start)
		Eventually(ctx, podImages).Should(ConsistOf("shop:1.1", "shop:1.1"))
		Expect(replicaSetGeneration(ctx, "shop:1.0")).To(Equal(stopped))

		r.edit("spec: {image: 'shop:2.0'}")
		r.run(ctx, gate)
		Eventually(ctx, podImages).Should(HaveEach("shop:2.0"))
	},
	Entry("with a count", "replicas: 2"),
	Entry("with an autoscaler", "autoscaling: {minReplicas: 2, maxReplicas: 4}"),
)

var _ = It("The manual's migration of a file without a count runs its Job, and starts no old pod", withControllers, func(ctx SpecContext) {
	r := &reader{folder: GinkgoT().TempDir()}
	job := blocksOf(migrationPage, "# Running a migration")[0].YAML
	Expect(os.WriteFile(filepath.Join(r.folder, "migrate.yaml"), []byte(job), 0o600)).To(Succeed())
	r.release(ctx, "spec: {image: 'shop:1.0'}")

	r.run(ctx, "kubectl scale deployment/web --replicas=0")
	r.run(ctx, scriptsOf(migrationPage, offlineMigration)[0]+" && kubectl delete job/migrate")
	stopped := replicaSetGeneration(ctx, "shop:1.0")

	r.edit("spec: {image: 'shop:1.1'}")
	r.run(ctx, scriptsOf(migrationPage, "### If your file has no count")[0])
	Eventually(ctx, podImages).Should(ConsistOf("shop:1.1", "shop:1.1"))
	Expect(replicaSetGeneration(ctx, "shop:1.0")).To(Equal(stopped))

	r.release(ctx, "spec: {image: 'shop:2.0'}")
	Eventually(ctx, podImages).Should(ConsistOf("shop:2.0", "shop:2.0"))
})
