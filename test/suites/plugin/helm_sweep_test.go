package plugin

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// Each case has a deploy tool, a hotfix, and a command of the plugin. The Deployment "plain" has no Application. It gets the same
// hotfix and the same files from the same tool, in a Helm release of its own.

// sweptTool deploys a file. With Helm, NAME is the name of the release.
type sweptTool struct {
	name, command, policy string
	// protects is set if a kept hotfix must outlast a file that lacks it, and protectsPlain if the tool does that by itself.
	protects, protectsPlain bool
}

const (
	sweptUpgrade = "helm upgrade --install NAME chart -n shop --values values.yaml --wait --timeout=1m"
	sweptApply   = "helm template NAME chart --values values.yaml | kubectl apply -n shop --filename=-"
)

var sweptTools = []sweptTool{
	{name: "server-side Helm", command: sweptUpgrade + " --server-side=true", protects: true, protectsPlain: true},
	{name: "client-side Helm", command: sweptUpgrade + " --server-side=false", protects: true},
	{name: "kubectl and Share", command: sweptApply, policy: "hotfixPolicy: Share,", protects: true},
	{name: "kubectl", command: sweptApply},
}

// sweptFile has the values of a release. Each is a number: 1 at first, 2 in the hotfix, and 3 in the next release.
type sweptFile struct {
	image, variable int
	// count is the number of pods beyond the first, which leaves room for a scale down.
	count int
	// argument changes in each unrelated release.
	argument string
	line     string
}

// keptField is a hotfix that changes one value of both Deployments to 2.
type keptField struct {
	name, command, path string
	set                 func(file *sweptFile, value int)
}

var (
	hotfixOfCount = keptField{
		name: "a count", command: "scale deployment/web deployment/plain --replicas=3", path: "{.spec.replicas}",
		set: func(f *sweptFile, value int) { f.count = value },
	}
	keptFields = []keptField{
		hotfixOfCount,
		{
			name: "an image", command: "set image deployment/web deployment/plain app=shop:2", path: "{.spec.template.spec.containers[0].image}",
			set: func(f *sweptFile, value int) { f.image = value },
		},
		{
			name: "a variable", command: "set env deployment/web deployment/plain MODE=2", path: "{.spec.template.spec.containers[0].env[0].value}",
			set: func(f *sweptFile, value int) { f.variable = value },
		},
	}
)

// sweptCommand is a command of the plugin, with the replies to its questions.
type sweptCommand struct {
	name, arguments, replies string
	keeps                    bool
}

var sweptCommands = []sweptCommand{
	{name: "keep", arguments: "keep web --all --yes", keeps: true},
	{name: "resolve with keep", arguments: "resolve web", replies: "k\ny\n", keeps: true},
	{name: "resolve with take", arguments: "resolve web", replies: "t\ny\n"},
	{name: "take", arguments: "take web --all --yes"},
}

// sweptRollback keeps a raised count. It changes no field that a hotfix of the pods owns.
var sweptRollback = sweptCommand{name: "rollback", arguments: "rollback web --to-revision=1 --yes", keeps: true}

type sweptCase struct {
	tool    sweptTool
	hotfix  keptField
	command sweptCommand
}

func sweptCases() (cases []sweptCase) {
	for _, tool := range sweptTools {
		for _, hotfix := range keptFields {
			for _, command := range sweptCommands {
				cases = append(cases, sweptCase{tool: tool, hotfix: hotfix, command: command})
			}
		}
		cases = append(cases, sweptCase{tool: tool, hotfix: hotfixOfCount, command: sweptRollback})
	}
	return cases
}

// deployApplication deploys the file as the Application web, and waits for the operator.
func (c *sweptCase) deployApplication(ctx context.Context, h helmRelease, f sweptFile) result {
	values := fmt.Sprintf(`object: {apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web},
 spec: {%s replicas: %d, %s, %s}}`, c.tool.policy, f.count+1, f.container(), f.line)
	r := h.try(ctx, values, strings.Replace(c.tool.command, "NAME", "web", 1))
	namedApp("web").awaitObserved(ctx)
	return r
}

func (c *sweptCase) deployPlain(ctx context.Context, h helmRelease, f sweptFile) result {
	values := fmt.Sprintf(`object: {apiVersion: apps/v1, kind: Deployment, metadata: {name: plain}, spec: {replicas: %d,
 selector: {matchLabels: {app: plain}}, template: {metadata: {labels: {app: plain}}, spec: {containers: [{name: app, %s}]}}}}`, f.count+1, f.container())
	return h.try(ctx, values, strings.NewReplacer("NAME", "plain", " --wait", "").Replace(c.tool.command))
}

func (f sweptFile) container() string {
	return fmt.Sprintf("image: 'shop:%d', args: [%s], env: [{name: MODE, value: '%d'}]", f.image, f.argument, f.variable)
}

// release expects the file to reach the Deployment web.
func (c *sweptCase) release(ctx context.Context, h helmRelease, f sweptFile) {
	GinkgoHelper()
	r := c.deployApplication(ctx, h, f)
	Expect(r.code).To(BeZero(), r.stderr)
	Expect(theContainer(ctx).Args).To(ConsistOf(f.argument), syncedMessage(ctx))
}

// live returns the hotfixed value of a Deployment.
func (c *sweptCase) live(ctx context.Context, name string) string {
	value := kubectl(ctx, "", "get", "deployment/"+name, "--namespace="+namespace, "--output=jsonpath="+c.hotfix.path).stdout
	if c.hotfix.name != hotfixOfCount.name {
		return strings.TrimPrefix(value, "shop:")
	}
	pods, err := strconv.Atoi(value)
	Expect(err).NotTo(HaveOccurred())
	return strconv.Itoa(pods - 1)
}

// chartOfOneObject returns a chart that renders the value "object".
func chartOfOneObject(ctx context.Context) helmRelease {
	GinkgoHelper()
	source := GinkgoT().TempDir()
	Expect(os.Mkdir(filepath.Join(source, "templates"), 0o700)).To(Succeed())
	Expect(os.WriteFile(filepath.Join(source, "Chart.yaml"), []byte("{apiVersion: v2, name: shop, version: 1.0.0}"), 0o600)).To(Succeed())
	Expect(os.WriteFile(filepath.Join(source, "templates", "object.yaml"), []byte("{{ toYaml .Values.object }}"), 0o600)).To(Succeed())
	return copyChart(ctx, source)
}

var lineInOutput = regexp.MustCompile(`replacesHotfix: "\S+Z"`)

func (c *sweptCase) play(ctx SpecContext) {
	h := chartOfOneObject(ctx)
	file := sweptFile{image: 1, variable: 1, count: 1, argument: "first"}
	c.release(ctx, h, file)
	Expect(c.deployPlain(ctx, h, file).code).To(BeZero())
	if c.command == sweptRollback {
		awaitRollout(ctx)
		file.argument = "bad"
		c.release(ctx, h, file)
		awaitRollout(ctx)
	}

	By("making the hotfix, and running the command")
	if c.hotfix.name == hotfixOfCount.name { // added pods block releases only after a scale down
		kubectlSucceedsHere(ctx, "scale", "deployment/web", "--replicas=1")
		awaitConflicts(ctx)
	}
	kubectlSucceedsHere(ctx, strings.Fields(c.hotfix.command)...)
	awaitConflicts(ctx)
	printed := pluginWithInput(ctx, c.command.replies, strings.Fields(c.command.arguments)...)
	Expect(printed.code).To(BeZero(), printed.stderr)
	Eventually(ctx, synced).Should(BeEquivalentTo("True"))
	if c.command.keeps && c.hotfix.name != hotfixOfCount.name && strings.HasPrefix(c.tool.command, sweptUpgrade) {
		for _, screen := range []string{syncedMessage(ctx), oneLine(statusText(ctx))} {
			Expect(screen).To(MatchRegexp(`run one first\. To change or remove them, set replacesHotfix`))
		}
	}

	By("releasing an unrelated change, from a file that lacks the hotfix")
	unrelated := file
	unrelated.argument = "unrelated"
	r := c.deployApplication(ctx, h, unrelated)
	c.deployPlain(ctx, h, unrelated)
	hasHotfix := c.live(ctx, "plain") == "2"
	Expect(hasHotfix).To(Equal(c.tool.protectsPlain), "whether the plain Deployment still has the hotfix")
	switch {
	case !c.command.keeps:
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(c.live(ctx, "web")).To(Equal("1"), "the discarded hotfix should be gone")
	case c.tool.protects:
		Expect(c.live(ctx, "web")).To(Equal("2"), "the kept hotfix should stay")
	case c.command != sweptRollback:
		Expect(c.live(ctx, "web")).To(Equal("1"), "the manual says that the unchanged file undoes a kept hotfix")
	}
	if c.command.keeps && c.tool.protectsPlain {
		Expect(r.code).NotTo(BeZero(), "the upgrade should fail, as that of the plain Deployment does")
	}

	By("following the printed steps")
	if c.command.keeps {
		c.hotfix.set(&file, 2)
		file.argument = "first"
		c.release(ctx, h, file)
	}
	output := printed.stdout + printed.stderr
	file.line = lineInOutput.FindString(oneLine(output))
	for _, command := range commandsIn(output) {
		if strings.Contains(command, " take ") {
			Expect(file.line).To(BeEmpty(), "the line makes this command needless: %s", command)
			Expect(pasteWithInput(ctx, command, "y\n").code).To(BeZero(), command)
		}
	}

	By("changing the field of the hotfix")
	c.hotfix.set(&file, 3)
	file.argument = "next"
	c.release(ctx, h, file)
	Expect(c.live(ctx, "web")).To(Equal("3"))
}

var _ = Describe("A hotfix is as safe as in a plain Deployment, and the next release goes out,", withControllers, func() {
	const sample = 4
	for _, c := range seededSample(sweptCases(), sample) {
		It(fmt.Sprintf("under %s, after a hotfix of %s and %s", c.tool.name, c.hotfix.name, c.command.name), c.play)
	}
})
