package plugin

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

const (
	isUndone = v1alpha1.ReasonReleaseUndone
	isSynced = v1alpha1.ReasonSynced

	badVariable = "env: [{name: DEBUG, value: '1'}]"
)

var _ = Describe("kubectl rollout undo of a release that has only added fields", withControllers, func() {
	DescribeTable("stays, and the message names the field", func(ctx SpecContext, bad, named string) {
		givenUndo(ctx, bad)
		status := theApplication(ctx).Status
		Expect(status.Message).To(ContainSubstring("has gone back to earlier pods, without " + named))
		Expect(status.Conditions).To(ContainElement(And(HaveField("Type", v1alpha1.ConditionStalled), HaveField("Reason", isUndone))))
		Expect(eventsOf(ctx, v1alpha1.ReasonRestored)).To(BeEmpty())
	},
		Entry("for a variable", badVariable, "env"),
		Entry("for an argument", badArguments, "args"),
		Entry("for a probe", "livenessProbe: {tcpSocket: {port: 1}}", "livenessProbe"),
		Entry("for a sidecar", sidecar("proxy:1"), `.spec.template.spec.initContainers[name="proxy"]`),
		Entry("for a sidecar that never became ready", sidecar(unpullableImage), `.spec.template.spec.initContainers[name="proxy"]`),
		Entry("for an additional port of the Service", "additionalPorts: [{name: metrics, port: 9090, servicePort: 9090}]", ""),
	)

	It("stays two releases back", func(ctx SpecContext) {
		givenBadRelease(ctx, badArguments)
		releaseRevision(ctx, withFields(badArguments, badVariable))
		undoRollout(ctx, "--to-revision=1")
		expectPods(ctx, isUndone, "a:1")
	})

	It("stays with a restart before the release, and after the undo", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, withFields())
		mustKubectl(ctx, "rollout", "restart", "deployment/web")
		awaitHistory(ctx)
		releaseRevision(ctx, withFields(badArguments))
		undoRollout(ctx, "--to-revision=1")
		expectPods(ctx, isUndone, "a:1")

		before := podUIDs(ctx)
		mustKubectl(ctx, "rollout", "restart", "deployment/web")
		Eventually(ctx, podUIDs).ShouldNot(ContainElement(BeElementOf(before)))
		expectPods(ctx, isUndone, "a:1")
	})

	It("stays after a scale, a hotfix and other edits of the spec, which are still applied", func(ctx SpecContext) {
		givenUndo(ctx, badArguments, "replicas: 2")

		By("scaling the Deployment, and keeping that count")
		scale(ctx, "kubectl", 1)
		expectPods(ctx, v1alpha1.ReasonFieldConflict, "a:1")
		Expect(theApplication(ctx).Status.Message).To(ContainSubstring("has gone back to earlier pods, without args"))
		applySpec(ctx, withFields(badArguments, "replicas: 1"))
		expectPods(ctx, isUndone, "a:1")

		By("editing the count, the Service and a budget")
		applySpec(ctx, withFields(badArguments, "replicas: 3", "servicePort: 80", "disruptionBudget: {}"))
		expectPods(ctx, isUndone, "a:1")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
		Expect(servicePort(ctx)).To(BeEquivalentTo(80))
		Expect(theApplication(ctx).Status.OptionalChildren).To(ConsistOf("PodDisruptionBudget"))

		By("adding a variable by hand")
		mustKubectl(ctx, "set", "env", "deployment/web", "FIX=1")
		expectPods(ctx, isUndone, "a:1 FIX")
	})

	It("stays while a count replaces the autoscaler", func(ctx SpecContext) {
		givenUndo(ctx, badArguments, "autoscaling: {maxReplicas: 4}")
		applySpec(ctx, withFields(badArguments, "replicas: 2"))
		Eventually(ctx, func(ctx context.Context) error {
			return env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "web"}, &autoscalingv2.HorizontalPodAutoscaler{})
		}).Should(MatchError(ContainSubstring("not found")))
		expectPods(ctx, isUndone, "a:1")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(2)))
	})

	It("stays through a pause, and after the spec adds a Service for a port of the undone release", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'a:1'}")
		releaseRevision(ctx, "{image: 'a:1', port: 8080, "+badArguments+"}")
		undoRollout(ctx)
		expectPods(ctx, isUndone, "a:1")
		applySpec(ctx, withFields(badArguments, "paused: true"))
		expectPods(ctx, v1alpha1.ReasonPaused, "a:1")
		applySpec(ctx, withFields(badArguments))
		expectPods(ctx, isUndone, "a:1")
	})

	It("stays if the release has also reordered a list, and the message says how to scale then", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, withFields("replicas: 1", "env: [{name: A, value: a}, {name: B, value: b}]"))
		const reordered = badArguments + ", env: [{name: B, value: b}, {name: A, value: a}]"
		releaseRevision(ctx, withFields("replicas: 1", reordered))
		undoRollout(ctx)
		expectPods(ctx, isUndone, "a:1 A B")
		applySpec(ctx, withFields("replicas: 2", reordered))
		expectPods(ctx, isUndone, "a:1 A B")
		Expect(theApplication(ctx).Status.Message).To(ContainSubstring("scale the Deployment instead"))

		scale(ctx, "kubectl", 2)
		Eventually(ctx, syncedMessage).ShouldNot(ContainSubstring("scale the Deployment instead"))
		expectPods(ctx, isUndone, "a:1 A B")
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(2)))
	})

	DescribeTable("stays for a hotfix that the manifest has got since,", func(ctx SpecContext, hotfix string, count int32) {
		releaseWorkingRevision(ctx, withFields("replicas: 2"))
		runHere(ctx, hotfix)
		awaitHistory(ctx)
		givenHandled(ctx, withFields("replicas: 2", badVariable))
		undoRollout(ctx)
		if count < 2 {
			Eventually(ctx, syncedMessage).Should(ContainSubstring("has gone back to earlier pods"))
			scale(ctx, "kubectl", 2)
		}
		expectPods(ctx, isUndone, "a:1")
		expectNextRelease(ctx, "replicas: 2")
	},
		Entry("by itself", "kubectl set env deployment/web DEBUG=1", int32(2)),
		Entry("beside a scale down", "kubectl scale deployment/web --replicas=1 && kubectl set env deployment/web DEBUG=1", int32(1)),
	)

	It("stays back to before a write of Reloader", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, withFields())
		mustKubectl(ctx, "set", "env", "deployment/web", "STAKATER_SETTINGS_CONFIGMAP=1", "--field-manager=Reloader")
		awaitHistory(ctx)
		releaseRevision(ctx, withFields(badArguments))
		undoRollout(ctx, "--to-revision=1")
		expectPods(ctx, isUndone, "a:1")
	})

	It("stays if the client keeps the label pod-template-hash, as Fabric8 does", func(ctx SpecContext) {
		givenBadRelease(ctx, badArguments)
		first := namedApp("web").revisions(ctx)[0]
		sendJSONPatch(ctx, "fabric8-kubernetes-client", theDeployment(ctx), setAt("/spec/template", first.Spec.Template))
		expectPods(ctx, isUndone, "a:1")
		expectNextRelease(ctx, "replicas: 1")
	})

	It("is how the removal of a variable just after its commit counts, as with a plain Deployment", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, withFields())
		mustKubectl(ctx, "set", "env", "deployment/web", "DEBUG=1")
		awaitHistory(ctx)
		givenSynced(ctx, withFields(badVariable))
		mustKubectl(ctx, "set", "env", "deployment/web", "DEBUG-")
		expectPods(ctx, isUndone, "a:1")
	})

	DescribeTable("stays through a Helm upgrade that a scale fails, and through its rollback:", func(ctx SpecContext, count int32, next string) {
		h := copyChart(ctx, "testdata/undochart")
		h.run(ctx, "replicas: 2", "helm install"+helmArguments)
		awaitHistory(ctx)
		h.run(ctx, "replicas: 2, "+badArguments, "helm upgrade"+helmArguments)
		expectPods(ctx, isSynced, "a:1 --bad")
		undoRollout(ctx)
		expectPods(ctx, isUndone, "a:1")
		scale(ctx, "kubectl", count)
		awaitConflicts(ctx)

		failed := h.try(ctx, "replicas: 2, "+next, "helm upgrade"+helmArguments+" --rollback-on-failure --timeout=10s")
		Expect(failed.code).NotTo(BeZero())
		Expect(theApplication(ctx).Spec.Args).To(ConsistOf("--bad"), "Helm has returned to the undone release")
		awaitConflicts(ctx)
		scale(ctx, "kubectl", 2)
		expectPods(ctx, isUndone, "a:1")

		h.run(ctx, "replicas: 2, args: [--next]", "helm upgrade"+helmArguments)
		expectPods(ctx, isSynced, "a:1 --next")
	},
		Entry("the revert beside fewer pods", int32(1), ""),
		Entry("the revert at zero", int32(0), ""),
		Entry("a fix beside fewer pods", int32(1), "args: [--fixed]"),
		Entry("a fix at zero", int32(0), "args: [--fixed]"),
	)

	It("stays under Yield", func(ctx SpecContext) { givenUndo(ctx, badArguments, "conflictPolicy: Yield") })

	mirrorImages := func(ctx context.Context) {
		webhook, err := env.ServeMutating(ctx, namespace, func(*admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
			patch := `[{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "mirror/a:1"}]`
			return &admissionv1.AdmissionResponse{Allowed: true, PatchType: new(admissionv1.PatchTypeJSONPatch), Patch: []byte(patch)}
		})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(webhook.Close)
		Eventually(ctx, func(ctx context.Context) string {
			return kubectlInNamespace(ctx, "", "create", "deployment", "probe", "--image=a:1", "--dry-run=server", "--output=yaml")
		}).Should(ContainSubstring("mirror/a:1"))
	}

	It("stays for a committed hotfix beside a scale down, under a policy that mirrors images", func(ctx SpecContext) {
		mirrorImages(ctx)
		releaseWorkingRevision(ctx, withFields("replicas: 2"))
		runHere(ctx, "kubectl scale deployment/web --replicas=1 && kubectl set env deployment/web DEBUG=1")
		awaitHistory(ctx)
		givenHandled(ctx, withFields("replicas: 2", badVariable))
		undoRollout(ctx)
		newBarrier(ctx)(ctx)
		scale(ctx, "kubectl", 2)
		expectPods(ctx, isUndone, "mirror/a:1")
	})

	It("is reversed if the release has only reordered a list", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, withFields("env: [{name: A, value: a}, {name: B, value: b}]"))
		releaseWorkingRevision(ctx, withFields("env: [{name: B, value: b}, {name: A, value: a}]"))
		undoRollout(ctx)
		Eventually(ctx, theContainer).Should(HaveField("Env", HaveExactElements(HaveField("Name", "B"), HaveField("Name", "A"))))
	})

	It("stays under a policy that mirrors images", func(ctx SpecContext) {
		mirrorImages(ctx)
		givenBadRelease(ctx, badArguments, "replicas: 1")
		undoRollout(ctx)
		expectPods(ctx, isUndone, "mirror/a:1")
		pods := podUIDs(ctx)
		applySpec(ctx, withFields(badArguments, "replicas: 2"))
		Eventually(ctx, podUIDs).Should(And(HaveLen(2), ContainElements(pods)))
		expectPods(ctx, isUndone, "mirror/a:1")
	})

	It("stays if no operator runs, and the plugin gives no all-clear meanwhile", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, withFields())
		releaseWorkingRevision(ctx, withFields(badArguments))
		whileOperatorIsStopped(ctx, func() {
			undoRollout(ctx)
			expectPods(ctx, isSynced, "a:1")
			Expect(statusText(ctx)).To(HavePrefix("The last release of Application " + namespace + "/web is undone"))
			Expect(plugin(ctx, "wait", "web", "--timeout=1s").code).To(Equal(1))
		})
		expectPods(ctx, isUndone, "a:1")
	})

	DescribeTable("ends, and the next release goes out,", func(ctx SpecContext, wayOn func(context.Context), pods string) {
		givenUndo(ctx, badArguments)
		wayOn(ctx)
		expectPods(ctx, isSynced, pods)

		Expect(env.ApplyYAML(ctx, "author", namespace, manifest(withFields("args: [--next]")), client.ForceOwnership)).To(Succeed())
		expectPods(ctx, isSynced, "a:1 --next")
	},
		Entry("with the earlier file, which replaces no pod", func(ctx context.Context) {
			pods := podUIDs(ctx)
			givenSynced(ctx, withFields())
			Expect(podUIDs(ctx)).To(Equal(pods))
		}, "a:1"),
		Entry("with a fix forward", func(ctx context.Context) { applySpec(ctx, withFields("args: [--fixed]")) }, "a:1 --fixed"),
		Entry("with a second undo", func(ctx context.Context) { undoRollout(ctx) }, "a:1 --bad"),
		Entry("with one more annotation", func(ctx context.Context) {
			applySpec(ctx, withFields(badArguments, "podAnnotations: {attempt: '2'}"))
		}, "a:1 --bad"),
		Entry("with the command of the message, which replaces no pod", func(ctx context.Context) {
			pods := podUIDs(ctx)
			Eventually(ctx, statusMessage).Should(ContainSubstring("With the plugin, run "))
			_, command, _ := strings.Cut(theApplication(ctx).Status.Message, "With the plugin, run ")
			pasteOnlyCommand(ctx, command)
			awaitRollout(ctx)
			Expect(podUIDs(ctx)).To(Equal(pods))
		}, "a:1"),
	)

	It("ends with the revert of the values under Helm", func(ctx SpecContext) {
		h := copyChart(ctx, "testdata/undochart")
		h.run(ctx, "", "helm install"+helmArguments)
		Eventually(ctx, syncedReason).Should(Equal(isSynced))
		awaitHistory(ctx)
		h.run(ctx, badArguments, "helm upgrade"+helmArguments)
		expectPods(ctx, isSynced, "a:1 --bad")
		undoRollout(ctx)
		expectPods(ctx, isUndone, "a:1")

		Expect(theApplication(ctx).Status.Message).To(ContainSubstring("give only this service the values of its running pods, and upgrade"))
		Expect(nextCommand(ctx)).To(BeEmpty())
		h.run(ctx, "", "helm upgrade"+helmArguments+" --reset-values")
		expectPods(ctx, isSynced, "a:1")
		h.run(ctx, badArguments, "helm upgrade"+helmArguments)
		expectPods(ctx, isSynced, "a:1 --bad")
	})

	DescribeTable("is reversed if the Service would lose its pods", func(ctx SpecContext, bad, pods string) {
		releaseWorkingRevision(ctx, withFields())
		releaseWorkingRevision(ctx, withFields(bad))
		undoRollout(ctx)
		Eventually(ctx, eventsOf).WithArguments(v1alpha1.ReasonRestored).ShouldNot(BeEmpty())
		expectPods(ctx, isSynced, pods)
		Eventually(ctx, readyEndpoints).ShouldNot(BeEmpty())
		Expect(oneLine(statusText(ctx))).NotTo(ContainSubstring("was undone"), "that would read as if the undo had worked")
	},
		Entry("because it selects an added label", "podLabels: {track: new}, service: {spec: {selector: {track: new}}}", "a:1"),
		Entry("because it targets an added sidecar by name", sidecar("proxy:1")+", service: {spec: {ports: [{port: 8080, targetPort: proxy}]}}", "a:1 proxy:1"),
		Entry("because it targets an added sidecar by number", sidecar("proxy:1")+", service: {spec: {ports: [{port: 8080, targetPort: 9000}]}}", "a:1 proxy:1"),
	)
})

var _ = Describe("The operator takes for no undo", withControllers, func() {
	It("a release, its revert and the same release again", func(ctx SpecContext) {
		givenBadRelease(ctx, badArguments)
		releaseRevision(ctx, withFields())
		expectPods(ctx, isSynced, "a:1")
		applySpec(ctx, withFields(badArguments))
		expectPods(ctx, isSynced, "a:1 --bad")
	})

	It("a partial removal, even if it is repeated", func(ctx SpecContext) {
		givenBadRelease(ctx, badArguments+", "+badVariable)
		for range 2 {
			mustKubectl(ctx, "set", "env", "deployment/web", "DEBUG-")
			expectPods(ctx, isSynced, "a:1 --bad DEBUG")
		}
	})

	It("a repeated removal from the first release, also after a restart", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, withFields(badVariable))
		remove := func() { mustKubectl(ctx, "set", "env", "deployment/web", "DEBUG-") }
		whileOperatorIsStopped(ctx, remove)
		expectPods(ctx, isSynced, "a:1 DEBUG")
		remove()
		expectPods(ctx, isSynced, "a:1 DEBUG")
	})

	It("the deletion of an undone Deployment", func(ctx SpecContext) {
		givenUndo(ctx, badArguments)
		deleted := theDeployment(ctx)
		Expect(env.Client.Delete(ctx, deleted)).To(Succeed())
		Eventually(ctx, func(ctx context.Context) (*appsv1.Deployment, error) {
			live := &appsv1.Deployment{}
			return live, env.Client.Get(ctx, client.ObjectKeyFromObject(deleted), live)
		}).Should(HaveField("UID", Not(Equal(deleted.UID))))
		expectPods(ctx, isSynced, "a:1 --bad")
	})

	DescribeTable("an undo of which the status has no record", func(ctx SpecContext, digest string) {
		givenUndo(ctx, badArguments)
		whileOperatorIsStopped(ctx, func() {
			mustKubectl(ctx, "patch", "appl/web", "--subresource=status", "--type=merge", `--patch={"status": `+digest+`}`)
		})
		Eventually(ctx, podSummaries).Should(ConsistOf("a:1 --bad"))
	},
		Entry("because it was wiped", "null"),
		Entry("because the record cannot be read", `{"releaseDigest": "nonsense-undone"}`),
	)

	DescribeTable("the remedy of a conflict after the undo of a changed value", func(ctx SpecContext, remedy func(context.Context), pods string) {
		releaseWorkingRevision(ctx, withFields())
		releaseRevision(ctx, strings.Replace(withFields(badArguments), "a:1", "a:2", 1))
		undoRollout(ctx)
		expectPods(ctx, v1alpha1.ReasonFieldConflict, "a:1")
		remedy(ctx)
		expectPods(ctx, isSynced, pods)
	},
		Entry("with the previous manifest", func(ctx context.Context) { applySpec(ctx, withFields()) }, "a:1"),
		Entry("with the Application's image", func(ctx context.Context) { mustKubectl(ctx, "set", "image", "deployment/web", "app=a:2") }, "a:2 --bad"),
		Entry("with the live image", func(ctx context.Context) { applySpec(ctx, withFields(badArguments)) }, "a:1 --bad"),
		Entry("with take", func(ctx context.Context) { succeeds(ctx, "take", "web", "--all", "--yes") }, "a:2 --bad"),
	)
})

var _ = Describe("While a release is undone,", withControllers, func() {
	const fact = "has gone back to earlier pods"

	It("no screen of the plugin says that all is well, and no command pretends to act", func(ctx SpecContext) {
		givenUndo(ctx, badArguments)
		file := writeFile(manifest(withFields(badArguments)))
		for _, c := range []struct {
			command string
			code    int
		}{
			{command: "status web", code: 1},
			{command: "wait web", code: 1},
			{command: "wait --rollback-on-failure --filename=" + file, code: 1},
			{command: "diff web", code: 1},
			{command: "diff --field-manager=author --filename=" + file, code: 1},
			{command: "conflicts web"},
			{command: "conflicts"},
			{command: "keep web --all --yes", code: 1},
			{command: "take web --all --yes", code: 1},
			{command: "resolve web", code: 1},
		} {
			r := plugin(ctx, strings.Fields(c.command)...)
			output := oneLine(r.stdout + r.stderr)
			Expect(output).To(And(ContainSubstring(fact), Not(ContainSubstring("No conflicts"))), c.command)
			Expect(r.code).To(Equal(c.code), c.command)
		}
		Expect(succeeds(ctx, "tree", "web")).To(ContainSubstring(isUndone))
		Expect(<-streamPages(context.WithoutCancel(ctx), openUI(ctx, "web"))).To(And(ContainSubstring(fact), Not(ContainSubstring("No conflicts"))))
		expectPods(ctx, isUndone, "a:1")

		By("asking for the undone revision, and following the refusal")
		refused := plugin(ctx, "rollback", "web", "--to-revision=2", "--yes")
		Expect(refused.code).To(Equal(1))
		Expect(refused.stderr).To(ContainSubstring("kubectl application status web"))
		Expect(plugin(ctx, "status", "web").stdout).To(ContainSubstring("podAnnotations"))
		applySpec(ctx, withFields(badArguments, "podAnnotations: {attempt: '2'}"))
		expectPods(ctx, isSynced, "a:1 --bad")

		By("undoing again, and following status twice")
		undoRollout(ctx)
		expectPods(ctx, isUndone, "a:1")
		remedy := nextCommand(ctx)
		for range 2 {
			pasteOnlyCommand(ctx, remedy)
			expectPods(ctx, isSynced, "a:1")
		}
	})
})
