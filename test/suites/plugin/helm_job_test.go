package plugin

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// brokenHelm stands in for a Helm whose "template" prints the file rendered.yaml, and exits with a given code.
const brokenHelm = `helm() {
  case $1 in
    template) cat rendered.yaml; return %d ;;
    upgrade) echo "the job has reached the upgrade" ;;
  esac
}
`

var _ = Describe("The manual's Helm job", withControllers, func() {
	It("installs and releases a team's chart, and stops before any change if the release cannot go out", func(ctx SpecContext) {
		t := newHelmTeam(ctx, movedChart)

		By("stopping the first installation of an invalid Application")
		Expect(t.expectStop(ctx, "memory: {worker: -1Mi}", t.job())).To(ContainSubstring("-1Mi"))

		By("installing, and releasing a tag and a Secret with the shell's trace")
		t.release(ctx, "")
		const second = "tag: '2', token: token-of-the-second-release"
		t.runAsCI(ctx, second, "set -x && "+t.job())
		t.expectWeb(ctx, 2, "2")

		By("editing the template for overrides, and releasing without a difference")
		_, others := t.pods(ctx)
		t.allowOverrides()
		t.release(ctx, second)
		_, after := t.pods(ctx)
		Expect(after).To(ConsistOf(others))

		By("stopping a chart that does not render, and a hotfix of another service than the changed one")
		Expect(t.expectStop(ctx, "tag: '3', token: null", t.job())).To(ContainSubstring("the value token is required"))
		kubectlSucceedsHere(ctx, "set", "env", "deployment/web", "API_KEY=key-in-a-variable-of-a-hotfix")
		Expect(t.expectStop(ctx, "tag: '2', overrides: {worker: {tag: '3'}}", t.job())).To(ContainSubstring("a conflict would block"))
	})

	It("stops a chart without an Application, which the job without the plugin installs", func(ctx SpecContext) {
		t := newHelmTeam(ctx, movedChart)
		Expect(t.expectStop(ctx, "applicationPolicy: null", t.job())).To(ContainSubstring("there is no Application"))
		t.runAsCI(ctx, "applicationPolicy: null", scriptsOf(helmPage, "### Without the plugin")[0])
		t.expectWeb(ctx, 2, "1")
	})

	DescribeTable("reaches the upgrade only after a whole rendering, and leaves no file, in", func(ctx SpecContext, shell string) {
		if _, err := exec.LookPath(shell); err != nil {
			Skip(shell + " is not installed")
		}
		t := newHelmTeam(ctx, movedChart)
		temporary := filepath.Join(t.folder, "temporary")
		Expect(os.Mkdir(temporary, 0o700)).To(Succeed())
		application := manifest("{image: 'shop:1'}")

		for _, c := range []struct {
			name, rendered, prelude string
			code                    int
			passes                  bool
		}{
			{name: "a whole rendering", rendered: application, passes: true},
			{name: "a partial rendering", rendered: application, code: 1},
			{name: "a failure without output", code: 1},
			{name: "an empty rendering"},
			{name: "a missing plugin", rendered: application, prelude: "kubectl() { return 1; }\n"},
		} {
			t.write("rendered.yaml", c.rendered)
			t.write("job.sh", t.ci.as(fmt.Sprintf(brokenHelm, c.code)+c.prelude+t.job()))
			r := t.try(ctx, "", fmt.Sprintf("TMPDIR='%s' %s job.sh", temporary, shell))
			hasPassed := r.code == 0
			Expect(hasPassed).To(Equal(c.passes), "%s: the exit code is %d", c.name, r.code)
			Expect(strings.Contains(r.stdout, "reached the upgrade")).To(Equal(c.passes), c.name)
			Expect(os.ReadDir(temporary)).To(BeEmpty(), c.name)
		}
	},
		Entry("sh", "sh"),
		Entry("bash", "bash"),
		Entry("zsh", "zsh"),
	)

	It("adds a service again after the manual has removed the one that a failed release under Orphan has left", func(ctx SpecContext) {
		const orphan, withMailer = "applicationPolicy: Orphan, ", "services: [web, mailer]"
		t := newHelmTeam(ctx, movedChart)
		t.allowOverrides()
		t.release(ctx, orphan+"services: [web]")
		remove := scriptsOf("deploy/docs/adopt-helm.md", "## Remove a service that a failed release has left")[0]
		remove = strings.ReplaceAll(remove, "--namespace shop", "--namespace=shop")

		By("keeping the Deployment of a service that still has its Application")
		t.expectStop(ctx, "", strings.NewReplacer("mailer", "web", "--for=delete", "--for=delete --timeout=0").Replace(remove))

		By("failing the release that adds the service")
		failing := orphan + withMailer + ", deadline: 1, overrides: {mailer: {tag: does-not-exist}}"
		Expect(t.tryAsCI(ctx, failing, t.job()).stderr).To(ContainSubstring("has been rolled back"))
		kubectlSucceedsHere(ctx, "wait", "appl/mailer", "--for=delete")
		Expect(t.expectStop(ctx, orphan+withMailer, t.job())).To(ContainSubstring("kubectl annotate deployment/mailer"))

		By("removing it, finishing the move, and adding it again")
		t.runAsCI(ctx, "", remove)
		t.release(ctx, "services: [web]")
		t.release(ctx, withMailer)
		kubectlSucceedsHere(ctx, "wait", "appl/mailer", "--for=condition=Ready")
	})
})
