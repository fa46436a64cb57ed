package e2e

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/test/support/manual"
)

// hotfix is a change of a child with kubectl, between two releases.
type hotfix struct {
	name string
	// spec is the Application's spec, with a placeholder for the contested value.
	spec string
	// releases are the values that roll out before the change. changed is the value after it, and next that of the next release.
	releases      []string
	changed, next string
	// commands make the change, and cause one conflict each. read prints the live value.
	commands []string
	read     string
}

const (
	readImage    = "kubectl get deployment/web --output=jsonpath='{.spec.template.spec.containers[0].image}'"
	readVariable = "kubectl get deployment/web --output=jsonpath='{.spec.template.spec.containers[0].env[0].value}'"
	readCount    = "kubectl get deployment/web --output=jsonpath='{.spec.replicas}'"
)

var hotfixes = []hotfix{
	{
		name: "scale", spec: "image: web:1, replicas: %s", releases: []string{"2"}, changed: "3", next: "1",
		commands: []string{"kubectl scale deployment/web --replicas=3"}, read: readCount,
	},
	{
		name: "image", spec: "image: %s", releases: []string{"web:1"}, changed: "web:fix", next: "web:2",
		commands: []string{"kubectl set image deployment/web app=web:fix"}, read: readImage,
	},
	{
		name: "env", spec: "image: web:1, env: [{name: LEVEL, value: %s}]", releases: []string{"info"}, changed: "debug", next: "warn",
		commands: []string{"kubectl set env deployment/web LEVEL=debug"}, read: readVariable,
	},
	{
		name: "undo", spec: "image: %s", releases: []string{"web:1", "web:2"}, changed: "web:1", next: "web:3",
		commands: []string{"kubectl rollout undo deployment/web"}, read: readImage,
	},
	{
		name: "service", spec: "image: web:1, port: 8080, expose: %s", releases: []string{"ClusterIP"}, changed: "NodePort", next: "LoadBalancer",
		commands: []string{`kubectl patch service/web --patch='{"spec": {"type": "NodePort"}}'`},
		read:     "kubectl get service/web --output=jsonpath='{.spec.type}'",
	},
}

// scaleAndUndo leaves two entries of the manager kubectl, which differ only in the subresource.
var scaleAndUndo = hotfix{
	name: "scale-and-undo", spec: "%s",
	releases: []string{"image: web:1, replicas: 2", "image: web:2, replicas: 2"},
	changed:  "image: web:1, replicas: 3", next: "image: web:3, replicas: 1",
	commands: []string{"kubectl scale deployment/web --replicas=3", "kubectl rollout undo deployment/web"},
	read:     "kubectl get deployment/web --output=jsonpath='image: {.spec.template.spec.containers[0].image}, replicas: {.spec.replicas}'",
}

var _ = Describe("A user who has only kubectl and the manual", func() {
	It("keeps or undoes each kind of hotfix, adopts a Deployment, and then releases a change of the contested field", func(ctx context.Context) {
		s := newTestNamespace(ctx)
		var running sync.WaitGroup
		start := func(name string, journey func(*kubectlUser)) {
			user := newKubectlUser(s, name)
			running.Go(func() {
				defer GinkgoRecover()
				journey(user)
			})
		}
		for _, h := range hotfixes {
			start("keep-"+h.name, func(u *kubectlUser) { u.keep(ctx, h) })
			start("undo-"+h.name, func(u *kubectlUser) { u.undo(ctx, h) })
		}
		start(scaleAndUndo.name, func(u *kubectlUser) { u.keep(ctx, scaleAndUndo) })
		start("adopted", func(u *kubectlUser) { u.adopt(ctx) })
		running.Wait()
	})
})

// kubectlUser runs the manual's commands for one Application, whose name stands in for web.
type kubectlUser struct {
	*testNamespace

	app, dir string
	// These are the commands of the section "With kubectl alone".
	listConflicts, listEntries, applyFile, awaitSpec, removeEntry string
}

func newKubectlUser(s *testNamespace, app string) *kubectlUser {
	GinkgoHelper()
	commands, err := manual.Commands("deploy/docs/conflicts.md", "## With kubectl alone")
	Expect(err).NotTo(HaveOccurred())
	Expect(commands).To(HaveLen(5))
	return &kubectlUser{
		testNamespace: s,
		app:           app,
		dir:           GinkgoT().TempDir(),
		listConflicts: commands[0].Script,
		listEntries:   commands[1].Script,
		applyFile:     commands[2].Script,
		awaitSpec:     commands[3].Script,
		removeEntry:   commands[4].Script,
	}
}

func (u *kubectlUser) keep(ctx context.Context, h hotfix) {
	owners := u.causeConflicts(ctx, h)
	pods := u.settledPods(ctx)
	u.applySpec(ctx, fmt.Sprintf(h.spec, h.changed))
	u.removeEntries(ctx, owners)
	u.expectValue(ctx, h.read, h.changed)
	Expect(u.settledPods(ctx)).To(ConsistOf(pods), "%s: keeping a change should replace no pod", u.app)
	u.applySpec(ctx, fmt.Sprintf(h.spec, h.next))
	u.expectValue(ctx, h.read, h.next)
}

func (u *kubectlUser) undo(ctx context.Context, h hotfix) {
	u.removeEntries(ctx, u.causeConflicts(ctx, h))
	u.expectValue(ctx, h.read, h.releases[len(h.releases)-1])
	u.applySpec(ctx, fmt.Sprintf(h.spec, h.next))
	u.expectValue(ctx, h.read, h.next)
}

func (u *kubectlUser) adopt(ctx context.Context) {
	const pod = "env: [{name: LEVEL, value: info}], volumeMounts: [{name: cache, mountPath: /cache}]"
	const volumes = "volumes: [{name: cache, emptyDir: {}}]"
	u.write("old.yaml", fmt.Sprintf(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: %[1]s}, spec: {selector: {matchLabels: {app: %[1]s}},
  template: {metadata: {labels: {app: %[1]s}}, spec: {containers: [{name: server, image: web:1, %[2]s}], %[3]s}}}}`, u.app, pod, volumes))
	u.run(ctx, "kubectl apply -f old.yaml")
	pods := u.settledPods(ctx)

	// The message names the two fields and the annotation.
	u.applySpec(ctx, "image: web:1")
	selector := `{"matchLabels":{"app":"adopted"}}`
	annotation := v1alpha1.AnnotationAdopt + "=" + u.app
	Expect(u.application(ctx, u.app).Status.Message).To(ContainSubstring(
		`set the Application's spec.selector to %s and spec.containerName to "server", and annotate the Deployment with %s`, selector, annotation))
	spec := "selector: " + selector + ", containerName: server, " + pod + ", " + volumes + ", image: "
	u.applySpec(ctx, spec+"web:1")
	u.run(ctx, "kubectl annotate deployment/web "+annotation)
	u.expectValue(ctx, readImage, "web:1")
	Expect(u.settledPods(ctx)).To(ConsistOf(pods), "the adoption should replace no pod")

	// The former manager blocks the first release.
	u.applySpec(ctx, spec+"web:2")
	u.removeEntries(ctx, u.awaitConflicts(ctx, 1))
	u.expectValue(ctx, readImage, "web:2")
	u.applySpec(ctx, spec+"web:3")
	u.expectValue(ctx, readImage, "web:3")
	Expect(u.run(ctx, readVariable)).To(Equal("info"))
	Expect(u.deployment(ctx, u.app).Spec.Template.Spec.Volumes).To(ConsistOf(HaveField("Name", "cache")))
}

// causeConflicts rolls out the releases, makes the change, and returns the result of awaitConflicts.
func (u *kubectlUser) causeConflicts(ctx context.Context, h hotfix) []string {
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
	Eventually(u.application).WithContext(ctx).WithArguments(u.app).Should(HaveField("Status.Conflicts", HaveLen(count)), u.app)
	Expect(u.application(ctx, u.app).Status.Message).To(ContainSubstring("remove its entry from the"), u.app)
	return strings.Split(u.run(ctx, u.listConflicts), "\n")
}

// removeEntries removes the entry of the owner of each conflict. If the entry has moved, it lists the entries again.
func (u *kubectlUser) removeEntries(ctx context.Context, conflicts []string) {
	for _, conflict := range conflicts {
		words := strings.Fields(conflict) // KIND/NAME FIELD MANAGER OPERATION [SUBRESOURCE]
		child, owner := words[0], words[2:]
		Eventually(ctx, func() error {
			index := "none"
			for line := range strings.Lines(u.run(ctx, strings.ReplaceAll(u.listEntries, "deployment/web", child))) {
				if entry := strings.Fields(line); slices.Equal(entry[1:], owner) {
					index = entry[0]
				}
			}
			replacer := strings.NewReplacer("deployment/web", child, "/managedFields/1", "/managedFields/"+index, "kubectl-set", owner[0])
			_, err := u.try(ctx, replacer.Replace(u.removeEntry))
			return err
		}).Should(Succeed(), u.app)
	}
}

func (u *kubectlUser) applySpec(ctx context.Context, spec string) {
	u.write("app.yaml", fmt.Sprintf("apiVersion: %s\nkind: Application\nmetadata: {name: %s}\nspec: {%s}\n", v1alpha1.SchemeGroupVersion, u.app, spec))
	u.run(ctx, u.applyFile)
	u.run(ctx, u.awaitSpec)
}

// expectValue waits until the Application is Ready, and checks the live value.
func (u *kubectlUser) expectValue(ctx context.Context, read, want string) {
	u.expectReady(ctx, u.app)
	Expect(u.run(ctx, read)).To(Equal(want), u.app)
}

// settledPods waits for the Deployment's rollout, and returns the UIDs of its pods.
func (u *kubectlUser) settledPods(ctx context.Context) []types.UID {
	Eventually(ctx, func() bool { return podhealth.RolloutOf(u.deployment(ctx, u.app)).Complete }).Should(BeTrue(), u.app)
	list := &corev1.PodList{}
	Expect(env.Client.List(ctx, list, client.InNamespace(u.name), client.MatchingLabels{"app": u.app})).To(Succeed())
	return uids(slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return pod.DeletionTimestamp != nil }))
}

func (u *kubectlUser) write(file, content string) {
	Expect(os.WriteFile(filepath.Join(u.dir, file), []byte(content), 0o600)).To(Succeed())
}

func (u *kubectlUser) run(ctx context.Context, script string) string {
	GinkgoHelper()
	output, err := u.try(ctx, script)
	Expect(err).NotTo(HaveOccurred(), u.app)
	return output
}

// try runs a script in a shell whose PATH has no program, so that kubectl cannot find the plugin.
func (u *kubectlUser) try(ctx context.Context, script string) (string, error) {
	kubectl, err := env.KubectlCommand(ctx)
	if err != nil {
		return "", err
	}
	script = strings.ReplaceAll(script+" ", "/web ", "/"+u.app+" ")
	shell := exec.CommandContext(ctx, "sh", "-c", `kubectl() { "$KUBECTL" --namespace="$NAMESPACE" "$@"; }`+"\n"+script)
	shell.Dir = u.dir
	shell.Env = append(kubectl.Environ(), "PATH="+u.dir, "KUBECTL="+kubectl.Path, "NAMESPACE="+u.name)
	output, err := shell.CombinedOutput()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", script, err, output)
	}
	return strings.TrimSpace(string(output)), nil
}
