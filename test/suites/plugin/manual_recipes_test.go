package plugin

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/manual"
)

const (
	conflictsPage      = "deploy/docs/conflicts.md"
	rollbackPage       = "deploy/docs/rollback.md"
	migrationPage      = "deploy/docs/migration.md"
	pluginPage         = "deploy/docs/plugin.md"
	helmPage           = "deploy/docs/helm.md"
	onCallPage         = "deploy/docs/on-call.md"
	conflictsReference = "deploy/docs/reference/conflicts.md"
	rollbackReference  = "deploy/docs/reference/rollback.md"
	onCallRole         = "application-on-call"
	// exampleLine is the line replacesHotfix in the manual's examples.
	exampleLine = `replacesHotfix: "2027-01-09T03:12:45Z"`
)

// Each spec begins with shop:1.0 under the default policies, and runs under the sample Role for a person on call.
// The suite e2e runs "Pause and undo", and gitops the rollback with Helm.
var _ = Describe("The manual's recipe works as printed, up to the next release:", withControllers, func() {
	var r *reader
	BeforeEach(func(ctx SpecContext) {
		bindSampleRole(ctx, onCallRole)
		r = &reader{folder: GinkgoT().TempDir(), flags: []string{"--as=" + onCallRole}}
		r.release(ctx, "spec: {image: 'shop:1.0', replicas: 2}")
	})

	It("releasing with kubectl, and restarting", func(ctx SpecContext) {
		r.follow(ctx, blocksOf("deploy/docs/release.md", "## By hand")...)
		r.follow(ctx, blocksOf("deploy/docs/release.md", "## Restarting the pods")...)
		r.expectLastingImage(ctx, "shop:1.1")
	})

	It("releasing with the plugin", func(ctx SpecContext) {
		r.edit("spec: {image: 'shop:1.1'}")
		r.follow(ctx, blocksOf(pluginPage, "## Preview and watch a release")...)
		r.expectLastingImage(ctx, "shop:1.1")
	})

	It("changing the number and then the name of a port", func(ctx SpecContext) {
		r.flags = nil // the Role cannot list EndpointSlices
		r.release(ctx, "spec: {port: 8080, expose: ClusterIP}")
		r.follow(ctx, blocksOf("deploy/docs/change-port.md", "## Change the number")...)
		r.follow(ctx, blocksOf("deploy/docs/change-port.md", "## Change the name")...)
		r.expectLastingImage(ctx, "shop:1.1")
		Expect(portsOf(ctx)).To(Equal("app 8080 TCP"))
		awaitEndpoints(ctx, 9090)
	})

	It("correcting an invalid spec in its file, as status advises", func(ctx SpecContext) {
		r.edit("spec: {image: 'shop:1.1', resources: {requests: {cpus: 100m}}}")
		r.run(ctx, "kubectl apply -f app.yaml")
		Expect(plugin(ctx, "wait", "web").stderr).To(ContainSubstring("kubectl application status web"))
		Expect(statusText(ctx)).To(ContainSubstring("correct the spec, and its file"))
		r.release(ctx, "spec: {resources: {requests: {cpu: 100m}}}")
	})

	It("resetting an annotation that has a resourceVersion, before a release that removes a variable", func(ctx SpecContext) {
		r.release(ctx, "spec: {env: [{name: OLD, value: a}]}")
		r.run(ctx, "cp app.yaml previous.yaml")
		kubectlInNamespace(ctx, kubectlInNamespace(ctx, "", "get", "appl/web", "--output=yaml"), "replace", "--filename=-")
		r.edit("spec: {env: null}")
		scripts, err := manual.Scripts("deploy/docs/ownership.md", "## kubectl apply fails on `resourceVersion`")
		Expect(err).NotTo(HaveOccurred())
		r.run(ctx, scripts[0])
		r.release(ctx, "spec: {image: 'shop:1.1'}")
		Expect(theContainer(ctx)).To(HaveField("Env", BeEmpty()))
	})

	Context("after a hotfix,", func() {
		BeforeEach(func(ctx SpecContext) { r.hotfix(ctx, "shop:1.0.1") })

		It("keeping it with kubectl", func(ctx SpecContext) {
			pods := podUIDs(ctx)
			r.follow(ctx, blocksOf(conflictsPage, "## Keep the hotfix")...)
			Expect(podUIDs(ctx)).To(ConsistOf(pods))
			r.expectLastingImage(ctx, "shop:1.0.1")
		})

		It("keeping it with the plugin", func(ctx SpecContext) {
			pods := podUIDs(ctx)
			r.follow(ctx, blocksOf(pluginPage, "### Keep a hotfix")...)
			r.edit("spec: {image: 'shop:1.0.1'}")
			Expect(podUIDs(ctx)).To(ConsistOf(pods))
			r.expectLastingImage(ctx, "shop:1.0.1")
		})

		It("discarding it with kubectl", func(ctx SpecContext) {
			r.run(ctx, "kubectl set env deployment/web SKIP_MAIL=true")
			r.follow(ctx, blocksOf(conflictsPage, "## Discard the hotfix")...)
			r.run(ctx, scriptsOf(conflictsPage, "## Discard the hotfix")[0])
			Expect(theContainer(ctx)).To(HaveField("Env", BeEmpty()))
			r.expectLastingImage(ctx, "shop:1.0")
		})

		It("discarding it with the plugin", func(ctx SpecContext) {
			r.follow(ctx, blocksOf(pluginPage, "### Discard a hotfix")...)
			r.expectLastingImage(ctx, "shop:1.0")
		})

		It("replacing it with kubectl, in a file that has an older line", func(ctx SpecContext) {
			r.edit("spec: {replacesHotfix: '2020-01-01T00:00:00Z'}")
			r.follow(ctx, withPrintedLine(ctx, blocksOf(conflictsPage, "## Replace the hotfix"))...)
			r.expectLastingImage(ctx, "shop:1.1")
		})

		It("deciding for each field with the plugin", func(ctx SpecContext) {
			r.follow(ctx, blocksOf(pluginPage, "### Decide for each field")...)
			r.expectLastingImage(ctx, "shop:1.0")
		})

		It("replacing it with the plugin", func(ctx SpecContext) {
			r.follow(ctx, withPrintedLine(ctx, blocksOf(pluginPage, "### Replace a hotfix"))...)
			r.expectLastingImage(ctx, "shop:1.1")
		})

		It("running a migration, which fails until the conflict has ended", func(ctx SpecContext) {
			r.flags = nil // the Role has no rights on Jobs
			job := blocksOf(migrationPage, "# Running a migration")[0].YAML
			Expect(os.WriteFile(filepath.Join(r.folder, "migrate.yaml"), []byte(job), 0o600)).To(Succeed())
			script := scriptsOf(migrationPage, "# Running a migration")[0]
			r.edit("spec: {image: 'shop:1.1'}")
			r.run(ctx, "! {\n"+script+"\n}")

			r.follow(ctx, withPrintedLine(ctx, blocksOf(conflictsPage, "## Replace the hotfix"))...)
			r.run(ctx, script+" && kubectl delete job/migrate")
			r.expectLastingImage(ctx, "shop:1.1")
		})

		It("keeping it under Flux", func(ctx SpecContext) {
			mustKubectl(ctx, "label", "appl/web", "kustomize.toolkit.fluxcd.io/name=shop")
			blocks := blocksOf(conflictsReference, "## Keep a hotfix until it is in Git")
			r.follow(ctx, blocks[0])

			By("syncing before the commit")
			r.run(ctx, "kubectl apply -f app.yaml")
			awaitConflicts(ctx)
			Expect(theContainer(ctx).Image).To(Equal("shop:1.0.1"))

			r.release(ctx, "spec: {image: 'shop:1.0.1'}")
			r.follow(ctx, blocks[1:]...)
			r.expectLastingImage(ctx, "shop:1.0.1")
		})
	})

	Context("after a bad release,", func() {
		const commit = "git add app.yaml && git -c user.name=test -c user.email=test@example.com -c commit.gpgsign=false commit --message=release"
		BeforeEach(func(ctx SpecContext) {
			r.run(ctx, "git init && "+commit)
			r.release(ctx, "spec: {image: 'shop:1.1'}")
			r.run(ctx, commit)
		})

		DescribeTable("rolling back", func(ctx SpecContext, page, heading string) {
			r.follow(ctx, blocksOf(page, heading)...)
			r.edit("spec: {image: 'shop:1.0'}")
			r.expectLastingImage(ctx, "shop:1.0")
		},
			Entry("with the earlier file", rollbackPage, "## Apply the earlier file"),
			Entry("with the plugin", pluginPage, "## Roll back"),
		)

		It("going back two releases", func(ctx SpecContext) {
			r.release(ctx, "spec: {image: 'shop:1.2'}")
			r.follow(ctx, blocksOf(rollbackReference, "### Go back further")...)
			r.edit("spec: {image: 'shop:1.0'}")
			r.expectLastingImage(ctx, "shop:1.0")
		})

		It("rolling back past a hotfix", func(ctx SpecContext) {
			r.hotfix(ctx, "shop:1.1.1")
			r.follow(ctx, blocksOf(rollbackReference, "## After a change with kubectl")...)
			r.edit("spec: {image: 'shop:1.0'}")
			r.expectLastingImage(ctx, "shop:1.0")
		})

		DescribeTable("replacing it at zero replicas", func(ctx SpecContext, page, heading string) {
			r.run(ctx, "kubectl scale deployment/web --replicas=0")
			Eventually(ctx, podUIDs).Should(BeEmpty())
			stopped := replicaSetGeneration(ctx, "shop:1.1")
			r.follow(ctx, blocksOf(page, heading)...)
			r.release(ctx, "spec: {replicas: 2}")
			r.expectLastingImage(ctx, "shop:1.0")
			Expect(replicaSetGeneration(ctx, "shop:1.1")).To(Equal(stopped), "no pod of the stopped release should start")
		},
			Entry("with a count of zero in the file", "deploy/docs/stop.md", "## After scaling to zero"),
			Entry("with a scale after the release", conflictsReference, "## A release at zero replicas"),
		)
	})
})

func blocksOf(page, heading string) []manual.Block {
	GinkgoHelper()
	blocks, err := manual.Blocks(page, heading)
	Expect(err).NotTo(HaveOccurred())
	Expect(blocks).NotTo(BeEmpty(), "%s has no block under %q", page, heading)
	return blocks
}

// withPrintedLine gives some blocks the line replacesHotfix of the Application's message, in place of the example's.
func withPrintedLine(ctx context.Context, blocks []manual.Block) []manual.Block {
	GinkgoHelper()
	line := printedLine(ctx, "")
	for i := range blocks {
		blocks[i].YAML = strings.ReplaceAll(blocks[i].YAML, exampleLine, line)
		for n, command := range blocks[i].Commands {
			blocks[i].Commands[n].Shown = strings.ReplaceAll(command.Shown, exampleLine, line)
		}
	}
	return blocks
}

// reader follows the manual in a folder that has the Application's file, app.yaml.
type reader struct {
	folder string
	// flags are added to each kubectl command.
	flags []string
	file  struct {
		Spec map[string]json.RawMessage `json:"spec"`
	}
}

// follow copies each YAML block into the file, and runs each command.
func (r *reader) follow(ctx context.Context, blocks ...manual.Block) {
	GinkgoHelper()
	for _, block := range blocks {
		if block.YAML != "" {
			r.edit(block.YAML)
		}
		for _, command := range block.Commands {
			expectShownOutput(ctx, r.folder, command, r.flags...)
		}
	}
}

// edit sets some fields of the spec in the file, and keeps the others.
func (r *reader) edit(fields string) {
	GinkgoHelper()
	Expect(yaml.Unmarshal([]byte(fields), &r.file)).To(Succeed())
	spec, err := json.Marshal(r.file.Spec)
	Expect(err).NotTo(HaveOccurred())
	Expect(os.WriteFile(filepath.Join(r.folder, "app.yaml"), []byte(manifest(string(spec))), 0o600)).To(Succeed())
}

func (r *reader) run(ctx context.Context, script string) {
	GinkgoHelper()
	expectShownOutput(ctx, r.folder, manual.Command{Script: script}, r.flags...)
}

func (r *reader) release(ctx context.Context, fields string) {
	GinkgoHelper()
	r.edit(fields)
	r.run(ctx, "kubectl apply -f app.yaml && kubectl wait appl/web --for=condition=Ready --timeout=1m")
	awaitHistory(ctx)
}

func (r *reader) hotfix(ctx context.Context, image string) {
	GinkgoHelper()
	r.run(ctx, "kubectl set image deployment/web app="+image+" && kubectl rollout status deployment/web --timeout=1m")
	awaitConflicts(ctx)
	Eventually(ctx, podImages).Should(ConsistOf(image, image))
}

// expectLastingImage checks that the pods run an image, that a release of another field keeps it, and that the next image goes out.
func (r *reader) expectLastingImage(ctx context.Context, image string) {
	GinkgoHelper()
	Eventually(ctx, podImages).Should(ConsistOf(image, image), "after the recipe")
	r.release(ctx, "spec: {replicas: 1}")
	Eventually(ctx, podImages).Should(ConsistOf(image), "after a release of another field")
	r.release(ctx, "spec: {image: 'shop:2.0'}")
	Eventually(ctx, podImages).Should(ConsistOf("shop:2.0"), "after a release of the next image")
}

func podImages(ctx context.Context) []string {
	GinkgoHelper()
	return strings.Fields(kubectlInNamespace(ctx, "", "get", "pods", "--output=jsonpath={.items[*].spec.containers[0].image}"))
}
