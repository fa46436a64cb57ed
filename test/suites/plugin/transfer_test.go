package plugin

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	eventsv1 "k8s.io/api/events/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/fixture"
	"mycompany.io/application-operator/test/support/suite"
)

var operator = managedfields.Applier(v1alpha1.FieldManager)

var _ = Describe("The take command", suite.Core, func() {
	take := func(ctx context.Context, args ...string) result {
		GinkgoHelper()
		return plugin(ctx, append([]string{"take", "web"}, args...)...)
	}

	It("takes back a replica count that was scaled to zero and has no owner", func(ctx SpecContext) {
		givenSynced(ctx, "{image: registry.example/web:ours, replicas: 3}")
		Expect(kubectl(ctx, "", "scale", "deployment/web", "--replicas=0", "--namespace="+namespace).code).To(BeZero())
		awaitConflicts(ctx)
		shown := plugin(ctx, "conflicts", "web", "--output=wide")
		Expect(shown.stdout).To(And(
			ContainSubstring("<nobody> (scaled to zero)"),
			ContainSubstring("kubectl application take web --all")))

		r := take(ctx, "--field=.spec.replicas", "--yes")
		Expect(r.code).To(BeZero(), r.stderr)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
	})

	It("removes only the other managers' ownership of the named field, and records an Event", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		// Both managers apply the same image, and also a pull policy, which they must keep.
		for _, manager := range []string{"gitops", "helm"} {
			Expect(env.ApplyYAML(ctx, manager, namespace, `
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
 spec: {template: {spec: {containers: [{name: app, image: "registry.example/web:theirs", imagePullPolicy: Always}]}}}}`, client.ForceOwnership)).To(Succeed())
		}
		awaitConflicts(ctx)
		before := entries(theDeployment(ctx))

		r := take(ctx, "--field="+imageField, "--yes")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stdout).To(And(
			ContainSubstring(`owner: "gitops" (Apply) and "helm" (Apply) -> "application-operator" (Apply), by its next apply`),
			ContainSubstring(`value: "registry.example/web:theirs" -> "registry.example/web:ours", by its next apply`),
			ContainSubstring("Done.")))

		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		deployment := theDeployment(ctx)
		Expect(liveValue(ctx, imageField)).To(Equal("registry.example/web:ours"))
		Expect(deployment.Spec.Template.Spec.Containers[0].ImagePullPolicy).To(BeEquivalentTo("Always"))
		after := entries(deployment)
		image := fieldpath.NewSet(fixture.Path(imageField))
		for _, manager := range []string{"gitops", "helm"} {
			m := managedfields.Applier(manager)
			Expect(after.Fields(m).String()).To(Equal(before.Fields(m).Difference(image).String()))
		}
		Expect(after.Fields(operator).Has(fixture.Path(imageField))).To(BeTrue())

		Eventually(ctx, eventsOf).WithArguments("FieldTaken").Should(ConsistOf(And(
			HaveField("Note", `admin took fields of Deployment web: `+imageField+` from "gitops" (Apply) and "helm" (Apply)`),
			HaveField("Type", "Normal"), HaveField("Action", "Take"),
			HaveField("Regarding.Kind", v1alpha1.Kind), HaveField("Related.FieldPath", imageField))))
	})

	It("changes nothing if the operator is the field's only owner", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		r := take(ctx, "--field=spec.replicas", "--yes") // without the dot, as kubectl explain writes it
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stdout).To(ContainSubstring("Nothing needs to be changed."))
		Expect(realWrites(auditStart)).To(BeEmpty())
	})

	It("removes the other owner of a shared field, so that the next change of the spec does not conflict", func(ctx SpecContext) {
		scaled.setUp(ctx, ourSpec)
		givenSynced(ctx, strings.Replace(ourSpec, "replicas: 2", "replicas: 5", 1))
		Expect(take(ctx, "--field=.spec.replicas", "--yes").stdout).To(ContainSubstring("value: 5 (stays)"))
		givenSynced(ctx, strings.Replace(ourSpec, "replicas: 2", "replicas: 4", 1))
		Expect(liveValue(ctx, ".spec.replicas")).To(BeEquivalentTo(4))
	})

	It("previews the change, and writes nothing in a dry run or without confirmation", func(ctx SpecContext) {
		scaled.setUp(ctx, ourSpec)
		for _, attempt := range []struct {
			name, input string
			args        []string
		}{
			{name: "running a client dry run", args: []string{"--dry-run=client"}},
			{name: "declining the prompt", input: "n\n"},
			{name: "closing standard input at the prompt"},
			{name: "running a server dry run", args: []string{"--dry-run=server"}}, // last, because only this attempt sends a patch
		} {
			Expect(pluginWrites(auditStart, cluster.OnResource("deployments"))).To(BeEmpty())
			By(attempt.name)
			r := pluginWithInput(ctx, attempt.input, append([]string{"take", "web", "--field=.spec.replicas"}, attempt.args...)...)
			Expect(r.stdout).To(And(ContainSubstring("value: 5 -> 2, by its next apply"), Not(ContainSubstring("Done."))))
			Expect(realWrites(auditStart)).To(BeEmpty())
			if len(attempt.args) > 0 {
				Expect(r.code).To(BeZero(), r.stderr)
				continue
			}
			Expect(r.code).To(Equal(1))
			Expect(r.stderr).To(ContainSubstring("cancelled, nothing was changed; --yes skips the question"))
		}
		Expect(pluginWrites(auditStart, cluster.OnResource("deployments"))).NotTo(BeEmpty())
		Expect(ownersOf(theDeployment(ctx), ".spec.replicas")).To(ConsistOf("kubectl Update scale"))
		Expect(listConflicts(ctx)).To(HaveLen(1))
	})

	It("retries with a new patch if an unrelated field changes after the preview", func(ctx SpecContext) {
		scaled.setUp(ctx, ourSpec)
		prompt := runUntilPrompt(ctx, "take", "web", "--field=.spec.replicas")
		kubectl(ctx, "", "annotate", "deployment/web", "note=changed", "--namespace="+namespace)
		Expect(prompt.reply("y").code).To(BeZero())
		Eventually(ctx, liveValue).WithArguments(".spec.replicas").Should(BeEquivalentTo(2))
		writes := realWrites(auditStart, cluster.OnResource("deployments"))
		// The Deployment controller may also have changed the object, so there can be several retries.
		statusCodes := codes(writes)
		Expect(len(statusCodes)).To(BeNumerically(">=", 2), writes.String())
		Expect(statusCodes[:len(statusCodes)-1]).To(HaveEach(422), writes.String())
		Expect(statusCodes[len(statusCodes)-1]).To(Equal(200), writes.String())
	})

	It("fails and shows the new value if the field changes after the preview", func(ctx SpecContext) {
		scaled.setUp(ctx, ourSpec)
		prompt := runUntilPrompt(ctx, "take", "web", "--field=.spec.replicas")
		kubectl(ctx, "", "scale", "deployment/web", "--replicas=6", "--namespace="+namespace)
		r := prompt.reply("y")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(ContainSubstring("value: 6 -> 2"))
		Expect(r.stderr).To(ContainSubstring("has changed meanwhile"))
		Expect(liveValue(ctx, ".spec.replicas")).To(BeEquivalentTo(6))
		Expect(codes(realWrites(auditStart, cluster.OnResource("deployments")))).To(Equal([]int{422}))
	})

	It("reports that the Deployment was already patched if the Service changes after the preview", func(ctx SpecContext) {
		givenSynced(ctx, exposed)
		imageSet.provoke(ctx)
		edit(ctx, "kubectl-edit", theService(ctx), `{spec: {type: NodePort}}`)
		prompt := runUntilPrompt(ctx, "take", "web", "--all")
		edit(ctx, "kubectl-edit", theService(ctx), `{spec: {type: LoadBalancer}}`)
		r := prompt.reply("y")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(And(
			ContainSubstring("deployment/web was changed as confirmed, but a later step failed: service/web has changed meanwhile"),
			ContainSubstring("service/web has changed meanwhile, so it was not patched")))
		Eventually(ctx, liveValue).WithArguments(imageField).Should(Equal("registry.example/web:ours"))
		Expect(theService(ctx).Spec.Type).To(BeEquivalentTo("LoadBalancer"))
	})

	It("rejects a missing or unsuitable --field, and explains why", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		for _, c := range []struct{ name, message, field string }{
			{"no field", "no field: name one with --field", ""},
			{"a field of no child", "no child of an Application has such a field", ".spec.nothing"},
			{"a field of both children", "choose one with --object", ".metadata.labels.app"},
			{"a field of a child that the spec does not have", "the Application has no Service", ".spec.clusterIP"},
			{"a field that the spec does not set", "set .spec.imagePullPolicy of the Application first", `.spec.template.spec.containers[name="app"].imagePullPolicy`},
			{"the key of a list item", "is the key of a list item", `.spec.template.spec.containers[name="app"].name`},
		} {
			args := []string{"--yes"}
			if c.field != "" {
				args = append(args, "--field="+c.field)
			}
			r := take(ctx, args...)
			Expect(r.code).To(Equal(1), c.name)
			Expect(r.stderr).To(ContainSubstring(c.message), c.name)
		}
		Expect(realWrites(auditStart)).To(BeEmpty())
	})

	It("names the missing patch permission, and only warns if it may not create the Event", func(ctx SpecContext) {
		scaled.setUp(ctx, ourSpec)
		grant(ctx, "reader", "get")
		r := take(ctx, "--field=.spec.replicas", "--yes", "--as=reader")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring(`you may not patch deployments.apps in namespace "` + namespace + `"`))

		grant(ctx, "writer", "get", "patch")
		r = take(ctx, "--field=.spec.replicas", "--yes", "--as=writer")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stderr).To(And(ContainSubstring("Warning: the change was made, but the Event about it could not be created"),
			ContainSubstring("you may not create events in namespace")))
		Eventually(ctx, liveValue).WithArguments(".spec.replicas").Should(BeEquivalentTo(2))
	})

	It("completes --field with the conflicting fields, as the give command completes --to with other managers", func(ctx SpecContext) {
		scaled.setUp(ctx, ourSpec)
		Expect(env.ApplyYAML(ctx, "gitops", namespace, `
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web, labels: {app: web}}}`)).To(Succeed())
		offered := strings.Split(kubectl(ctx, "", "__complete", "application", "take", "web", "--namespace="+namespace, "--field", "").stdout, "\n")
		Expect(offered[:2]).To(HaveExactElements(".spec.replicas", HavePrefix(":")))
		offered = strings.Split(kubectl(ctx, "", "__complete", "application", "release", "web", "--namespace="+namespace, "--to", "").stdout, "\n")
		Expect(offered).To(ContainElements("gitops", "kubectl"))
		Expect(offered).NotTo(ContainElement(v1alpha1.FieldManager))
	})
})

var _ = Describe("The give command", suite.Core, func() {
	give := func(ctx context.Context, args ...string) result {
		GinkgoHelper()
		return plugin(ctx, append([]string{"release", "web", "--yes"}, args...)...)
	}

	DescribeTable("hands a field to another manager without a change of its value:", func(ctx SpecContext, field string, theirs string) {
		givenSynced(ctx, ourSpec)
		value := liveValue(ctx, field)
		r := give(ctx, "--field="+field, "--to=gitops")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(ownersOf(theDeployment(ctx), field)).To(ConsistOf("application-operator Apply", "gitops Apply"))
		Eventually(ctx, eventsOf).WithArguments("FieldReleased").Should(
			ConsistOf(HaveField("Note", fmt.Sprintf(`admin gave fields of Deployment web: %s to "gitops" (Apply)`, field))))

		By("pasting the command that it prints")
		Expect(paste(ctx, lastLine(r.stdout)).code).To(BeZero())
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Eventually(ctx, func(ctx context.Context) []string { return ownersOf(theDeployment(ctx), field) }).Should(ConsistOf("gitops Apply"))
		Expect(liveValue(ctx, field)).To(Equal(value))

		By("changing the field as the new owner, without force")
		Expect(env.ApplyYAML(ctx, "gitops", namespace,
			`{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: `+theirs+`}`)).To(Succeed())
		Expect(liveValue(ctx, field)).NotTo(Equal(value))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(listConflicts(ctx)).To(BeEmpty())
	},
		Entry("the replica count", ".spec.replicas", `{replicas: 6}`),
		Entry("a variable", modeField, `{template: {spec: {containers: [{name: app, env: [{name: MODE, value: theirs}]}]}}}`),
	)

	It("hands a field to an Update manager, which can then change it without a conflict", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		edit(ctx, "autoscaler", theDeployment(ctx), `{metadata: {annotations: {seen: "yes"}}}`)
		r := give(ctx, "--field=.spec.replicas", "--to=autoscaler")
		Expect(ownersOf(theDeployment(ctx), ".spec.replicas")).To(ConsistOf("application-operator Apply", "autoscaler Update"))
		Expect(paste(ctx, lastLine(r.stdout)).code).To(BeZero())
		Eventually(ctx, func(ctx context.Context) []string { return ownersOf(theDeployment(ctx), ".spec.replicas") }).Should(ConsistOf("autoscaler Update"))
		edit(ctx, "autoscaler", theDeployment(ctx), `{spec: {replicas: 9}}`)
		Expect(listConflicts(ctx)).To(BeEmpty())
	})

	It("explains that a required field, such as the image, cannot be removed from the spec", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		r := give(ctx, "--field="+imageField, "--to=gitops")
		Expect(r.code).To(BeZero())
		Expect(r.stdout).To(ContainSubstring("cannot be removed from the Application's spec, so it stays shared while all its owners " +
			"apply the same value. Under conflictPolicy Abort, another value causes a conflict"))
	})

	It("ends the operator's ownership at once if the field was removed from a paused Application's spec", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		paused := "{paused: true, image: 'registry.example/web:ours', env: [{name: FIRST, value: x}]}"
		applySpec(ctx, paused)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionFalse))
		Expect(give(ctx, "--field=.spec.replicas", "--field="+modeField).code).To(BeZero())
		Expect(ownersOf(theDeployment(ctx), ".spec.replicas")).To(BeEmpty())

		givenSynced(ctx, strings.Replace(paused, "paused: true, ", "", 1))
		Expect(liveValue(ctx, ".spec.replicas")).To(BeEquivalentTo(2))
		Expect(liveValue(ctx, modeField)).To(Equal("it's ours"))
		Expect(entries(theDeployment(ctx)).Fields(operator).Has(fixture.Path(modeField))).To(BeFalse())
	})

	It("rejects arguments that would have no effect, and prints the next step", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		for _, c := range []struct {
			name, message string
			args          []string
		}{
			{"replicas without --to", "remove .spec.replicas from the Application, and the operator hands it over", []string{"--field=.spec.replicas"}},
			{"a variable without --to", "name the new owner with --to, and then remove .spec.env[name=\"MODE\"].value from the Application", []string{"--field=" + modeField}},
			{"a field that is not the operator's", "the operator does not own .spec.paused", []string{"--field=.spec.paused", "--to=gitops"}},
			{"the operator as recipient", "is the operator itself", []string{"--field=.spec.replicas", "--to=application-operator"}},
			{"an unknown operation", "must be Apply or Update", []string{"--field=.spec.replicas", "--to=gitops", "--to-operation=Force"}},
		} {
			r := give(ctx, c.args...)
			Expect(r.code).To(Equal(1), c.name)
			Expect(r.stderr).To(ContainSubstring(c.message), c.name)
		}
		Expect(realWrites(auditStart)).To(BeEmpty())
	})
})

// pendingPrompt is a running plugin that waits for the reply to its confirmation prompt.
type pendingPrompt struct {
	stdin          io.WriteCloser
	stdout, stderr *bytes.Buffer
	wait           func() int
}

// runUntilPrompt starts the plugin, and returns once it has printed its confirmation prompt.
func runUntilPrompt(ctx context.Context, args ...string) *pendingPrompt {
	GinkgoHelper()
	command, err := env.KubectlCommand(ctx, append([]string{"application"}, append(args, "--namespace="+namespace)...)...)
	Expect(err).NotTo(HaveOccurred())
	a := &pendingPrompt{stdout: &bytes.Buffer{}, stderr: &bytes.Buffer{}}
	prompt := gbytes.NewBuffer()
	command.Stdout, command.Stderr = a.stdout, io.MultiWriter(a.stderr, prompt)
	a.stdin, err = command.StdinPipe()
	Expect(err).NotTo(HaveOccurred())
	Expect(command.Start()).To(Succeed())
	a.wait = func() int {
		_ = command.Wait() // the caller checks the exit code
		return command.ProcessState.ExitCode()
	}
	Eventually(ctx, prompt).Should(gbytes.Say(`\[y/N\]`))
	return a
}

func (a *pendingPrompt) reply(word string) result {
	GinkgoHelper()
	_, err := io.WriteString(a.stdin, word+"\n")
	Expect(err).NotTo(HaveOccurred())
	code := a.wait()
	return result{stdout: a.stdout.String(), stderr: a.stderr.String(), code: code}
}

func entries(object client.Object) managedfields.Entries {
	GinkgoHelper()
	managed, err := managedfields.Parse(object.GetManagedFields())
	Expect(err).NotTo(HaveOccurred())
	return managed
}

// ownersOf returns the owners of a child's field, each as "MANAGER OPERATION[ SUBRESOURCE]".
func ownersOf(child client.Object, field string) []string {
	GinkgoHelper()
	var owners []string
	for _, entry := range entries(child).Owners(fixture.Path(field)) {
		owners = append(owners, strings.TrimSpace(fmt.Sprintf("%s %s %s", entry.Name, entry.Operation, entry.Subresource)))
	}
	return owners
}

// eventsOf returns the Events about the Application that have this reason.
func eventsOf(ctx context.Context, reason string) ([]eventsv1.Event, error) {
	list := &eventsv1.EventList{}
	err := env.Client.List(ctx, list, client.InNamespace(namespace))
	var found []eventsv1.Event
	for _, event := range list.Items {
		if event.Reason == reason && event.Regarding.Name == "web" {
			found = append(found, event)
		}
	}
	return found, err
}

// grant lets a user get Applications, and use the verbs on Deployments, in the spec's namespace. It waits until the
// permissions take effect.
func grant(ctx context.Context, user string, verbs ...string) {
	GinkgoHelper()
	Expect(env.Client.Create(ctx, &rbacv1.Role{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: user},
		Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"get"}},
			{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: verbs},
		},
	})).To(Succeed())
	Expect(env.Client.Create(ctx, &rbacv1.RoleBinding{
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: user},
		RoleRef:    rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "Role", Name: user},
		Subjects:   []rbacv1.Subject{{Kind: rbacv1.UserKind, APIGroup: rbacv1.GroupName, Name: user}},
	})).To(Succeed())
	// The API server's authorizer sees the new binding only after a delay.
	Eventually(ctx, func(ctx context.Context) int {
		return kubectl(ctx, "", "auth", "can-i", verbs[len(verbs)-1], "deployments.apps", "--as="+user, "--namespace="+namespace, "--quiet").code
	}).Should(BeZero())
}

func codes(requests cluster.Events) []int {
	var codes []int
	for _, request := range requests {
		codes = append(codes, request.Code())
	}
	return codes
}

func lastLine(text string) string {
	lines := strings.Split(strings.TrimSpace(text), "\n")
	return strings.TrimSpace(lines[len(lines)-1])
}
