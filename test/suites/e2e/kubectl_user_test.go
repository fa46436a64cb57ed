package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/podhealth"
	"mycompany.io/application-operator/test/support/manual"
)

// kubectlUser runs the manual's commands for one Application, whose name stands in for web.
type kubectlUser struct {
	*testNamespace
	// Gomega begins each failure with the name of the Application.
	Gomega

	app, dir string
	// as is the user that kubectl impersonates, or empty for the administrator.
	as string
	// shares adds hotfixPolicy Share to each spec that names no policy.
	shares bool
	// These are the commands of the section "Override a hotfix".
	listConflicts, listEntries, removeEntry string
}

// absorb ends a spec that has hotfixPolicy Absorb.
const absorb = ", hotfixPolicy: Absorb"

func newKubectlUser(s *testNamespace, app string) *kubectlUser {
	GinkgoHelper()
	commands, err := manual.Commands("deploy/docs/reference/conflicts.md", "## Override a hotfix")
	Expect(err).NotTo(HaveOccurred())
	Expect(commands).To(HaveLen(3))
	fail := func(message string, skip ...int) { Fail("Application "+app+": "+message, skip[0]+1) }
	return &kubectlUser{
		testNamespace: s,
		Gomega:        NewGomega(fail),
		app:           app,
		dir:           GinkgoT().TempDir(),
		listConflicts: commands[0].Script,
		listEntries:   commands[1].Script,
		removeEntry:   commands[2].Script,
	}
}

// causeConflicts rolls out the releases, makes the change, and returns the result of awaitConflicts.
func (u *kubectlUser) causeConflicts(ctx context.Context, h hotfix) []string {
	GinkgoHelper()
	for _, value := range h.releases {
		u.applySpec(ctx, fmt.Sprintf(h.spec, value))
		u.expectReady(ctx, u.app)
	}
	for _, command := range h.commands {
		u.run(ctx, command)
	}
	return u.awaitConflicts(ctx, len(h.commands))
}

// awaitConflicts returns the lines of the manual's list of conflicts.
func (u *kubectlUser) awaitConflicts(ctx context.Context, count int) []string {
	GinkgoHelper()
	u.Eventually(u.application).WithContext(ctx).WithArguments(u.app).Should(HaveField("Status.Conflicts", HaveLen(count)))
	app := u.application(ctx, u.app)
	if app.Spec.HotfixPolicy == v1alpha1.HotfixAbsorb {
		u.Expect(app.Status.Message).NotTo(ContainSubstring("Absorb"), "the spec has the policy already")
	} else {
		u.Expect(app.Status.Message).To(MatchRegexp("Absorb|replacesHotfix"), "the spec lacks the policy")
	}
	return strings.Split(u.run(ctx, u.listConflicts), "\n")
}

// removeEntries removes the entry of the owner of each conflict. If the entry has moved, it lists the entries again.
func (u *kubectlUser) removeEntries(ctx context.Context, conflicts []string) {
	for _, conflict := range conflicts {
		words := strings.Fields(conflict) // KIND/NAME FIELD MANAGER OPERATION [SUBRESOURCE]
		child, owner := words[0], words[2:]
		u.Eventually(ctx, func() error {
			index := "none"
			for line := range strings.Lines(u.run(ctx, strings.ReplaceAll(u.listEntries, "deployment/web", child))) {
				if entry := strings.Fields(line); slices.Equal(entry[1:], owner) {
					index = entry[0]
				}
			}
			replacer := strings.NewReplacer("deployment/web", child, "/managedFields/1", "/managedFields/"+index, "kubectl-set", owner[0])
			_, err := u.try(ctx, replacer.Replace(u.removeEntry))
			return err
		}).Should(Succeed())
	}
}

func (u *kubectlUser) applySpec(ctx context.Context, spec string) {
	GinkgoHelper()
	u.writeSpec(spec)
	u.run(ctx, "kubectl apply -f app.yaml")
	generation := u.application(ctx, u.app).Generation
	u.Eventually(u.application).WithContext(ctx).WithArguments(u.app).Should(HaveField("Status.ObservedGeneration", generation), "after applying %s", spec)
}

// expectValue waits until the Application is Ready, and checks the live value.
func (u *kubectlUser) expectValue(ctx context.Context, read, want string) {
	GinkgoHelper()
	u.expectReady(ctx, u.app)
	u.Expect(u.run(ctx, read)).To(Equal(want), "the output of %s", read)
}

// settledPods waits for the Deployment's rollout, and returns the UIDs of its pods.
func (u *kubectlUser) settledPods(ctx context.Context) []types.UID {
	GinkgoHelper()
	u.Eventually(ctx, func() bool { return podhealth.RolloutOf(u.deployment(ctx, u.app)).Complete }).Should(BeTrue(), "the rollout should finish")
	list := &corev1.PodList{}
	u.Expect(env.Client.List(ctx, list, client.InNamespace(u.name), client.MatchingLabels{"app": u.app})).To(Succeed())
	return uids(slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return pod.DeletionTimestamp != nil }))
}

func (u *kubectlUser) writeSpec(spec string) {
	if u.shares && !strings.Contains(spec, "hotfixPolicy") {
		spec += ", hotfixPolicy: Share"
	}
	u.write("app.yaml", fmt.Sprintf("apiVersion: %s\nkind: Application\nmetadata: {name: %s}\nspec: {%s}\n", v1alpha1.SchemeGroupVersion, u.app, spec))
}

func (u *kubectlUser) write(file, content string) {
	u.Expect(os.WriteFile(filepath.Join(u.dir, file), []byte(content), 0o600)).To(Succeed())
}

func (u *kubectlUser) run(ctx context.Context, script string) string {
	GinkgoHelper()
	output, err := u.try(ctx, script)
	u.Expect(err).NotTo(HaveOccurred())
	return output
}

// try runs a script in a shell whose PATH has no program, so that kubectl cannot find the plugin.
func (u *kubectlUser) try(ctx context.Context, script string) (string, error) {
	kubectl, err := env.KubectlCommand(ctx)
	if err != nil {
		return "", err
	}
	script = strings.ReplaceAll(script+" ", "/web ", "/"+u.app+" ")
	shell := exec.CommandContext(ctx, "sh", "-c", `kubectl() { "$KUBECTL" --namespace="$NAMESPACE" --as="$AS" "$@"; }`+"\n"+manual.AsPasted(ctx, script))
	shell.Dir = u.dir
	shell.Env = append(kubectl.Environ(), "PATH="+u.dir, "KUBECTL="+kubectl.Path, "NAMESPACE="+u.name, "AS="+u.as)
	output, err := shell.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", script, err, output)
	}
	return strings.TrimSpace(string(output)), nil
}
