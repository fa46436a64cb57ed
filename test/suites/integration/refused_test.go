package integration

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// refused is a spec that the API server refuses as invalid, because of what another manager owns of the child.
type refused struct {
	// before and after are the rest of the spec; theirs is what the manager "other" applies to the Deployment in between.
	before, theirs, after string
	conflict, against     string
}

const podTemplate = "\nspec:\n  template:\n    spec:\n      "

var _ = Describe("R6: What others own makes the Deployment invalid", func() {
	DescribeTable("which is a conflict, held back under Abort, left to them under Yield, and ended by a release:",
		func(ctx SpecContext, r refused) {
			spec := func(policy, image, rest string) string {
				return "{image: " + image + ", conflictPolicy: " + policy + ", " + rest + "}"
			}
			given(ctx, spec("Abort", "registry.example/web:1", r.before))
			applyDeployment(ctx, "other", r.theirs)
			conflict := onDeployment(r.conflict, "other", byApply)
			conflict.Name = web

			By("holding the child back")
			write(ctx, spec("Abort", "registry.example/web:1", r.after))
			Eventually(ctx, application).Should(haveConflicts(conflict))
			Expect(the(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict,
				ContainSubstring("%s is owned by %q (Apply), and excludes the desired %s", r.conflict, "other", r.against)))

			By("pausing")
			write(ctx, spec("Abort", "registry.example/web:1", "paused: true, "+r.after))
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonPaused))
			Expect(the(ctx, application).Status.Conflicts).To(ConsistOf(conflict))

			By("yielding: the rest goes in, and nothing is sent at rest")
			write(ctx, spec("Yield", "registry.example/web:2", r.after))
			Eventually(ctx, application).Should(haveYielded(conflict))
			Expect(the(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))
			waitForQuiet()
			atRest := now()
			touch(ctx, "again")
			expectNoWrites(atRest)

			By("letting go")
			applyDeployment(ctx, "other", "")
			eventuallySynced(ctx)
			Expect(the(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, Not(BeEmpty())))
			Expect(writesSince(atRest, cluster.WithCode(400, 403, 404, 409, 422, 500))).To(BeEmpty())
		},
		Entry("a memory limit below the wanted request", refused{
			theirs:   podTemplate + "containers: [{name: app, resources: {limits: {memory: 64Mi}}}]",
			after:    "resources: {requests: {memory: 128Mi}}",
			conflict: appField("resources.limits.memory"),
			against:  appField("resources.requests.memory"),
		}),
		Entry("a container that mounts a volume which leaves the spec", refused{
			before:   "deployment: {spec: {template: {spec: {volumes: [{name: data, emptyDir: {}}]}}}}",
			theirs:   podTemplate + "containers: [{name: sidecar, image: registry.example/sidecar, volumeMounts: [{name: data, mountPath: /data}]}]",
			conflict: `.spec.template.spec.containers[name="sidecar"].volumeMounts[mountPath="/data"].name`,
			against:  `.spec.template.spec.volumes[name="data"].emptyDir`,
		}),
		Entry("a limit of a container which leaves the spec", refused{
			before:   "deployment: {spec: {template: {spec: {containers: [{name: sidecar, image: registry.example/sidecar}]}}}}",
			theirs:   podTemplate + "containers: [{name: sidecar, resources: {limits: {memory: 64Mi}}}]",
			conflict: `.spec.template.spec.containers[name="sidecar"].resources.limits.memory`,
			against:  `.spec.template.spec.containers[name="sidecar"].image`,
		}),
		Entry("a seccomp profile of a type that is not wanted any more", refused{
			before:   "deployment: {spec: {template: {spec: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: a.json}}}}}}",
			theirs:   podTemplate + "securityContext: {seccompProfile: {localhostProfile: a.json}}",
			after:    "deployment: {spec: {template: {spec: {securityContext: {seccompProfile: {type: RuntimeDefault}}}}}}",
			conflict: ".spec.template.spec.securityContext.seccompProfile.localhostProfile",
			against:  ".spec.template.spec.securityContext.seccompProfile.type",
		}),
		Entry("a container that moves to the init containers", refused{
			before:   "deployment: {spec: {template: {spec: {containers: [{name: proxy, image: registry.example/proxy}]}}}}",
			theirs:   podTemplate + "containers: [{name: proxy, image: registry.example/proxy}]",
			after:    "deployment: {spec: {template: {spec: {initContainers: [{name: proxy, image: registry.example/proxy, restartPolicy: Always}]}}}}",
			conflict: `.spec.template.spec.containers[name="proxy"]`,
			against:  `.spec.template.spec.initContainers[name="proxy"]`,
		}),
		Entry("the host's processes for a pod whose containers share theirs", refused{
			theirs:   podTemplate + "hostPID: true",
			after:    "deployment: {spec: {template: {spec: {shareProcessNamespace: true}}}}",
			conflict: ".spec.template.spec.hostPID",
			against:  ".spec.template.spec.shareProcessNamespace",
		}),
		Entry("the host's IPC for a pod with users of its own", refused{
			theirs:   podTemplate + "hostIPC: true",
			after:    "deployment: {spec: {template: {spec: {hostUsers: false}}}}",
			conflict: ".spec.template.spec.hostIPC",
			against:  ".spec.template.spec.hostUsers",
		}),
		Entry("a deadline that is over before a pod counts as ready", refused{
			theirs:   "\nspec: {minReadySeconds: 300}",
			after:    "deployment: {spec: {progressDeadlineSeconds: 120}}",
			conflict: ".spec.minReadySeconds",
			against:  ".spec.progressDeadlineSeconds",
		}),
		Entry("no surge where none may be unavailable", refused{
			theirs:   "\nspec: {strategy: {rollingUpdate: {maxSurge: 0}}}",
			after:    "deployment: {spec: {strategy: {rollingUpdate: {maxUnavailable: 0}}}}",
			conflict: ".spec.strategy.rollingUpdate.maxSurge",
			against:  ".spec.strategy.rollingUpdate.maxUnavailable",
		}),
		Entry("a startup probe of an init container that is no sidecar any more", refused{
			before:   "deployment: {spec: {template: {spec: {initContainers: [{name: proxy, image: registry.example/proxy, restartPolicy: Always}]}}}}",
			theirs:   podTemplate + "initContainers: [{name: proxy, startupProbe: {exec: {command: [ready]}}}]",
			after:    "deployment: {spec: {template: {spec: {initContainers: [{name: proxy, image: registry.example/proxy}]}}}}",
			conflict: `.spec.template.spec.initContainers[name="proxy"].startupProbe.exec.command`,
			against:  `.spec.template.spec.initContainers[name="proxy"].restartPolicy`,
		}),
	)

	DescribeTable("which is no contest, however often others change the child,", func(ctx SpecContext, policy string, synced metav1.ConditionStatus, reason string) {
		given(ctx, "{image: registry.example/web:1}")
		applyDeployment(ctx, "other", podTemplate+"containers: [{name: app, resources: {limits: {memory: 64Mi}}}]")
		write(ctx, "{image: registry.example/web:1, conflictPolicy: "+policy+", resources: {requests: {memory: 128Mi}}}")
		isTold := haveCondition(v1alpha1.ConditionSynced, synced, reason)
		Eventually(ctx, application).Should(isTold)
		asked := now()
		for i, last := 0, 0; last < 10; i++ { // ten more than the budget has writes
			edit(ctx, "somebody", theDeployment(), fmt.Sprintf("{metadata: {labels: {note: '%d'}}}", i))
			if len(writesSince(asked, cluster.Any(cluster.WithCode(422), cluster.WithCode(409)))) >= 19 { // one of 20 was sent before; lost races count, too
				last++
			}
		}
		waitForQuiet()
		Expect(the(ctx, application)).To(isTold)
		Expect(reasons(ctx)).NotTo(ContainElement(ContainSubstring(v1alpha1.ReasonThrottled)))
	},
		Entry("under Abort", "Abort", metav1.ConditionFalse, v1alpha1.ReasonFieldConflict),
		Entry("under Yield", "Yield", metav1.ConditionTrue, v1alpha1.ReasonFieldsYielded),
	)

	It("stays in the status beside a mistake in the spec, between the retries", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		applyDeployment(ctx, "other", podTemplate+"containers: [{name: app, resources: {limits: {memory: 64Mi}}}]")
		write(ctx, `{image: registry.example/web:1, resources: {requests: {memory: 128Mi}},
			deployment: {spec: {template: {spec: {containers: [{name: app, terminationMessagePolicy: Sometimes}]}}}}}`)
		Eventually(ctx, application).Should(And(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid), HaveField("Status.Conflicts", HaveLen(1))))
		mark := now()
		Eventually(func() int { return len(writesSince(mark, cluster.WithCode(422))) }).Should(BeNumerically(">=", 2))
		Expect(writesSince(mark, cluster.OnResource("applications/status"))).To(BeEmpty())
	})

	It("is told apart from a mistake in the spec, which is nobody else's", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		applyDeployment(ctx, "other", podTemplate+"containers: [{name: app, resources: {limits: {memory: 64Mi}}}]")
		write(ctx, "{image: registry.example/web:1, deployment: {spec: {template: {spec: {containers: [{name: app, terminationMessagePolicy: Sometimes}]}}}}}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid, ContainSubstring("terminationMessagePolicy")))
		Expect(the(ctx, application).Status.Conflicts).To(BeEmpty())
	})

	It("is told apart from a value that is written wrong, under Yield as well", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, conflictPolicy: Yield}")
		applyDeployment(ctx, "other", podTemplate+"containers: [{name: app, env: [{name: DEBUG, value: '1'}]}]")
		write(ctx, "{image: registry.example/web:2, conflictPolicy: Yield, deployment: {spec: {template: {metadata: {labels: {tier: a b}}}}}}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid, ContainSubstring("labels")))
		Expect(the(ctx, application).Status.Conflicts).To(BeEmpty())
	})

	It("is told apart from the API server's defaults, which whoever created the Deployment owns as well", func(ctx SpecContext) {
		const gracePeriod = ".spec.template.spec.terminationGracePeriodSeconds"
		spec := func(more string) string {
			return "{image: registry.example/web:1, conflictPolicy: Yield, deployment: {spec: {template: {spec: {" + more +
				"containers: [{name: app, lifecycle: {preStop: {sleep: {seconds: 45}}}}]}}}}}"
		}
		kubectl(ctx, "create", "-f", writeFile(deploymentManifest(consent(web)+fittingSpec)))
		Expect(owned(the(ctx, deployment), "kubectl-create", byUpdate, "")).To(ContainElement(gracePeriod))
		write(ctx, spec(""))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("less than terminationGracePeriodSeconds (30)")))
		Expect(the(ctx, application)).To(haveNoConflicts())

		By("needing more time than the default deadline of a rollout")
		write(ctx, partialDeployment("{minReadySeconds: 700}"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("greater than minReadySeconds")))
		Expect(the(ctx, application)).To(haveNoConflicts())

		By("asking for another value")
		write(ctx, spec("terminationGracePeriodSeconds: 60, "))
		Eventually(ctx, application).Should(haveYielded(onDeployment(gracePeriod, "kubectl-create", byUpdate)))
		Expect(podSpec(ctx).Containers[0].Lifecycle).To(BeNil())
	})

	It("is told apart from a grace period that nobody owns: that stays as it is", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		edit(ctx, "ops", theDeployment(), "{spec: {template: {spec: {terminationGracePeriodSeconds: 40}}}}")
		forget(ctx, "ops", theDeployment())
		before := the(ctx, deployment)
		write(ctx, partialPod("{containers: [{name: app, lifecycle: {preStop: {sleep: {seconds: 45}}}}]}"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("less than terminationGracePeriodSeconds (40)")))

		By("taking the hook back")
		given(ctx, "{image: registry.example/web:1}")
		Expect(snapshot(the(ctx, deployment))).To(Equal(snapshot(before)))
	})

	It("which is no conflict if nobody owns it, a name that only one may have as well: it goes", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		applyDeployment(ctx, "other", podTemplate+"containers: [{name: proxy, image: registry.example/proxy}]")
		forget(ctx, "other", theDeployment())
		given(ctx, "{image: registry.example/web:1, deployment: {spec: {template: {spec: {initContainers: [{name: proxy, image: registry.example/proxy}]}}}}}")
		Expect(podSpec(ctx).Containers).To(HaveLen(1))
		expectRest(ctx)
	})

	DescribeTable("D10: which is Invalid if nobody owns the limit, until the spec sets it,", func(ctx SpecContext, policy string) {
		given(ctx, "{image: registry.example/web:1}")
		editApp(ctx, "ops", "resources: {limits: {memory: 64Mi}}")
		forget(ctx, "ops", theDeployment())
		before := the(ctx, deployment)
		write(ctx, "{image: registry.example/web:2, conflictPolicy: "+policy+", resources: {requests: {memory: 128Mi}}}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring(appField("resources.limits.memory")+", which no manager owns")))
		Expect(the(ctx, deployment)).To(Equal(before))
		given(ctx, "{image: registry.example/web:2, conflictPolicy: "+policy+", resources: {requests: {memory: 128Mi}, limits: {memory: 128Mi}}}")
		expectRest(ctx)
	},
		Entry("under Abort", "Abort"),
		Entry("under Yield", "Yield"),
	)
})

var _ = Describe("A Service whose type somebody has changed under Yield", func() {
	DescribeTable("yields that and what depends on it:", func(ctx SpecContext, rest string) {
		const spec = "{conflictPolicy: Yield, image: registry.example/web:1, port: 8080, expose: LoadBalancer, service: {spec: {sessionAffinity: %s, %s}}}"
		given(ctx, fmt.Sprintf(spec, "None", rest))
		edit(ctx, "ops", theService(), "{spec: {type: ClusterIP}}")
		write(ctx, fmt.Sprintf(spec, "ClientIP", rest))
		Eventually(ctx, application).Should(haveYielded(onService(".spec.type", "ops", byUpdate)))
		Expect(the(ctx, service).Spec.SessionAffinity).To(BeEquivalentTo("ClientIP"))
		Expect(the(ctx, service).Spec.Type).To(BeEquivalentTo("ClusterIP"))
		waitForQuiet()
		atRest := now()
		touch(ctx, "again")
		expectNoWrites(atRest)
	},
		Entry("the traffic policy", "externalTrafficPolicy: Local"),
		Entry("the class", "loadBalancerClass: example.com/a"),
		Entry("whether it needs ports of the nodes", "allocateLoadBalancerNodePorts: false"),
		Entry("a port of the nodes", "ports: [{port: 8080, nodePort: 30123}]"),
		Entry("a port for health checks", "externalTrafficPolicy: Local, healthCheckNodePort: 30124"),
	)
})
