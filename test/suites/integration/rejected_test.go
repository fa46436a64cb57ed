package integration

import (
	"cmp"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// rejectionCase is a spec change that makes the Deployment invalid in combination with another manager's field.
type rejectionCase struct {
	// before and after are spec fragments. The manager "other" applies theirs to the Deployment between the two.
	// conflict is the path of that manager's field, and against is the path of the desired field that it excludes.
	before, theirs, after string
	conflict, against     string
	// relation joins the two paths in the message, if the second field has left the spec.
	relation string
}

var _ = Describe("A live field outside the spec that makes the desired Deployment invalid", func() {
	DescribeTable("blocks the apply under Abort and is yielded under Yield, until its manager gives it up:",
		func(ctx SpecContext, r rejectionCase) {
			spec := func(policy, image, rest string) string {
				return "{image: " + image + ", conflictPolicy: " + policy + ", " + rest + "}"
			}
			given(ctx, spec("Abort", "registry.example/web:1", r.before))
			applyDeployment(ctx, "other", r.theirs)
			conflict := onDeployment(r.conflict, "other", byApply)
			conflict.Name = web

			By("checking that the conflict blocks the Deployment under Abort")
			write(ctx, spec("Abort", "registry.example/web:1", r.after))
			Eventually(ctx, application).Should(haveConflicts(conflict))
			Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict,
				ContainSubstring("%s is owned by %q (Apply), and %s %s", r.conflict, "other", cmp.Or(r.relation, "excludes the desired"), r.against)))

			By("pausing the Application")
			write(ctx, spec("Abort", "registry.example/web:1", "paused: true, "+r.after))
			Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonPaused))
			Expect(mustGet(ctx, application).Status.Conflicts).To(ConsistOf(conflict))

			By("switching to Yield, which applies the other fields and then sends no more writes")
			write(ctx, spec("Yield", "registry.example/web:2", r.after))
			Eventually(ctx, application).Should(haveYielded(conflict))
			Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))
			waitForQuiet()
			atRest := auditMark()
			touch(ctx, "again")
			expectNoWrites(atRest)

			By("releasing the other manager's field")
			applyDeployment(ctx, "other", "")
			eventuallySynced(ctx)
			Expect(mustGet(ctx, application)).To(haveCondition(v1alpha1.ConditionSynced, "True", v1alpha1.ReasonSynced, Not(BeEmpty())))
			Expect(writesSince(atRest, cluster.WithCode(400, 403, 404, 409, 422, 500))).To(BeEmpty())
		},
		Entry("a memory limit below the desired request", rejectionCase{
			theirs:   podTemplate + "containers: [{name: app, resources: {limits: {memory: 64Mi}}}]",
			after:    "resources: {requests: {memory: 128Mi}}",
			conflict: appField("resources.limits.memory"),
			against:  appField("resources.requests.memory"),
		}),
		Entry("a container that mounts a volume that is removed from the spec", rejectionCase{
			before:   "deployment: {spec: {template: {spec: {volumes: [{name: data, emptyDir: {}}]}}}}",
			theirs:   podTemplate + "containers: [{name: sidecar, image: registry.example/sidecar, volumeMounts: [{name: data, mountPath: /data}]}]",
			conflict: `.spec.template.spec.containers[name="sidecar"].volumeMounts[mountPath="/data"].name`,
			against:  `.spec.template.spec.volumes[name="data"].emptyDir`,
			relation: "prevents the removal of",
		}),
		Entry("a resource limit on a container that is removed from the spec", rejectionCase{
			before:   "deployment: {spec: {template: {spec: {containers: [{name: sidecar, image: registry.example/sidecar}]}}}}",
			theirs:   podTemplate + "containers: [{name: sidecar, resources: {limits: {memory: 64Mi}}}]",
			conflict: `.spec.template.spec.containers[name="sidecar"].resources.limits.memory`,
			against:  `.spec.template.spec.containers[name="sidecar"].image`,
			relation: "prevents the removal of",
		}),
		Entry("a localhost seccomp profile when the spec changes the profile type", rejectionCase{
			before:   "deployment: {spec: {template: {spec: {securityContext: {seccompProfile: {type: Localhost, localhostProfile: a.json}}}}}}",
			theirs:   podTemplate + "securityContext: {seccompProfile: {localhostProfile: a.json}}",
			after:    "deployment: {spec: {template: {spec: {securityContext: {seccompProfile: {type: RuntimeDefault}}}}}}",
			conflict: ".spec.template.spec.securityContext.seccompProfile.localhostProfile",
			against:  ".spec.template.spec.securityContext.seccompProfile.type",
		}),
		Entry("a container that the spec moves to the init containers", rejectionCase{
			before:   "deployment: {spec: {template: {spec: {containers: [{name: proxy, image: registry.example/proxy}]}}}}",
			theirs:   podTemplate + "containers: [{name: proxy, image: registry.example/proxy}]",
			after:    "deployment: {spec: {template: {spec: {initContainers: [{name: proxy, image: registry.example/proxy, restartPolicy: Always}]}}}}",
			conflict: `.spec.template.spec.containers[name="proxy"]`,
			against:  `.spec.template.spec.initContainers[name="proxy"]`,
		}),
		Entry("hostPID when the spec sets shareProcessNamespace", rejectionCase{
			theirs:   podTemplate + "hostPID: true",
			after:    "deployment: {spec: {template: {spec: {shareProcessNamespace: true}}}}",
			conflict: ".spec.template.spec.hostPID",
			against:  ".spec.template.spec.shareProcessNamespace",
		}),
		Entry("hostIPC when the spec sets hostUsers to false", rejectionCase{
			theirs:   podTemplate + "hostIPC: true",
			after:    "deployment: {spec: {template: {spec: {hostUsers: false}}}}",
			conflict: ".spec.template.spec.hostIPC",
			against:  ".spec.template.spec.hostUsers",
		}),
		Entry("minReadySeconds above the desired progress deadline", rejectionCase{
			theirs:   "\nspec: {minReadySeconds: 300}",
			after:    "deployment: {spec: {progressDeadlineSeconds: 120}}",
			conflict: ".spec.minReadySeconds",
			against:  ".spec.progressDeadlineSeconds",
		}),
		Entry("a maxSurge of 0 when the spec sets maxUnavailable to 0", rejectionCase{
			theirs:   "\nspec: {strategy: {rollingUpdate: {maxSurge: 0}}}",
			after:    "deployment: {spec: {strategy: {rollingUpdate: {maxUnavailable: 0}}}}",
			conflict: ".spec.strategy.rollingUpdate.maxSurge",
			against:  ".spec.strategy.rollingUpdate.maxUnavailable",
		}),
		Entry("a startup probe on an init container that stops being a sidecar", rejectionCase{
			before:   "deployment: {spec: {template: {spec: {initContainers: [{name: proxy, image: registry.example/proxy, restartPolicy: Always}]}}}}",
			theirs:   podTemplate + "initContainers: [{name: proxy, startupProbe: {exec: {command: [ready]}}}]",
			after:    "deployment: {spec: {template: {spec: {initContainers: [{name: proxy, image: registry.example/proxy}]}}}}",
			conflict: `.spec.template.spec.initContainers[name="proxy"].startupProbe.exec.command`,
			against:  `.spec.template.spec.initContainers[name="proxy"].restartPolicy`,
			relation: "prevents the removal of",
		}),
	)

	DescribeTable("does not get the Application throttled, however often other managers change the Deployment,",
		func(ctx SpecContext, policy string, synced metav1.ConditionStatus, reason string) {
			given(ctx, "{image: registry.example/web:1}")
			applyDeployment(ctx, "other", podTemplate+"containers: [{name: app, resources: {limits: {memory: 64Mi}}}]")
			write(ctx, "{image: registry.example/web:1, conflictPolicy: "+policy+", resources: {requests: {memory: 128Mi}}}")
			haveReason := haveCondition(v1alpha1.ConditionSynced, synced, reason)
			Eventually(ctx, application).Should(haveReason)
			asked := auditMark()
			for i, last := 0, 0; last < 10; i++ { // ten more edits after the write budget is used up
				edit(ctx, "somebody", deploymentStub(), fmt.Sprintf("{metadata: {labels: {note: '%d'}}}", i))
				// The budget is 20 writes, one of which was sent before the mark. Lost races count too.
				if len(writesSince(asked, cluster.Any(cluster.WithCode(422), cluster.WithCode(409)))) >= 19 {
					last++
				}
			}
			waitForQuiet()
			Expect(mustGet(ctx, application)).To(haveReason)
			Expect(eventReasons(ctx)).NotTo(ContainElement(ContainSubstring(v1alpha1.ReasonThrottled)))
		},
		Entry("under Abort", "Abort", metav1.ConditionFalse, v1alpha1.ReasonFieldConflict),
		Entry("under Yield", "Yield", metav1.ConditionTrue, v1alpha1.ReasonFieldsYielded),
	)

	It("stays in status.conflicts between retries when the spec also has an error of its own", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		applyDeployment(ctx, "other", podTemplate+"containers: [{name: app, resources: {limits: {memory: 64Mi}}}]")
		write(ctx, `{image: registry.example/web:1, resources: {requests: {memory: 128Mi}},
			deployment: {spec: {template: {spec: {containers: [{name: app, terminationMessagePolicy: Sometimes}]}}}}}`)
		Eventually(ctx, application).Should(And(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid),
			HaveField("Status.Conflicts", HaveLen(1))))
		mark := auditMark()
		Eventually(func() int { return len(writesSince(mark, cluster.WithCode(422))) }).Should(BeNumerically(">=", 2))
		Expect(writesSince(mark, cluster.OnResource("applications/status"))).To(BeEmpty())
	})

	It("is not blamed for an unrelated error in the spec", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		applyDeployment(ctx, "other", podTemplate+"containers: [{name: app, resources: {limits: {memory: 64Mi}}}]")
		write(ctx, "{image: registry.example/web:1, deployment: {spec: {template: {spec: {containers: [{name: app, terminationMessagePolicy: Sometimes}]}}}}}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("terminationMessagePolicy")))
		Expect(mustGet(ctx, application).Status.Conflicts).To(BeEmpty())
	})

	It("is not blamed for a malformed value in the spec under Yield", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, conflictPolicy: Yield}")
		applyDeployment(ctx, "other", podTemplate+"containers: [{name: app, env: [{name: DEBUG, value: '1'}]}]")
		write(ctx, "{image: registry.example/web:2, conflictPolicy: Yield, deployment: {spec: {template: {metadata: {labels: {tier: a b}}}}}}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid, ContainSubstring("labels")))
		Expect(mustGet(ctx, application).Status.Conflicts).To(BeEmpty())
	})

	It("is not a conflict when it is an API server default that the Deployment's creator happens to own", func(ctx SpecContext) {
		const gracePeriod = ".spec.template.spec.terminationGracePeriodSeconds"
		spec := func(more string) string {
			return "{image: registry.example/web:1, conflictPolicy: Yield, deployment: {spec: {template: {spec: {" + more +
				"containers: [{name: app, lifecycle: {preStop: {sleep: {seconds: 45}}}}]}}}}}"
		}
		kubectl(ctx, "create", "-f", writeFile(deploymentManifest(consent(web)+adoptableSpec)))
		Expect(owned(mustGet(ctx, deployment), "kubectl-create", byUpdate, "")).To(ContainElement(gracePeriod))
		write(ctx, spec(""))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("less than terminationGracePeriodSeconds (30)")))
		Expect(mustGet(ctx, application)).To(haveNoConflicts())

		By("setting minReadySeconds above the default progress deadline")
		write(ctx, partialDeployment("{minReadySeconds: 700}"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("greater than minReadySeconds")))
		Expect(mustGet(ctx, application)).To(haveNoConflicts())

		By("setting a different grace period in the spec")
		write(ctx, spec("terminationGracePeriodSeconds: 60, "))
		Eventually(ctx, application).Should(haveYielded(onDeployment(gracePeriod, "kubectl-create", byUpdate)))
		Expect(podSpec(ctx).Containers[0].Lifecycle).To(BeNil())
	})

	It("causes the reason Invalid and stays unchanged if it has no owner, such as a too short grace period", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		edit(ctx, "ops", deploymentStub(), "{spec: {template: {spec: {terminationGracePeriodSeconds: 40}}}}")
		dropManager(ctx, "ops", deploymentStub())
		before := mustGet(ctx, deployment)
		write(ctx, partialPod("{containers: [{name: app, lifecycle: {preStop: {sleep: {seconds: 45}}}}]}"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("less than terminationGracePeriodSeconds (40)")))

		By("removing the preStop hook")
		given(ctx, "{image: registry.example/web:1}")
		Expect(snapshot(mustGet(ctx, deployment))).To(Equal(snapshot(before)))
	})

	It("is removed without a conflict if it is a container that has no owner and the name of a desired init container", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		applyDeployment(ctx, "other", podTemplate+"containers: [{name: proxy, image: registry.example/proxy}]")
		dropManager(ctx, "other", deploymentStub())
		given(ctx, "{image: registry.example/web:1, deployment: {spec: {template: {spec: {initContainers: [{name: proxy, image: registry.example/proxy}]}}}}}")
		Expect(podSpec(ctx).Containers).To(HaveLen(1))
		expectQuietRestart(ctx)
	})

	DescribeTable("causes the reason Invalid if it is a resource limit without an owner, until the spec sets that limit,", func(ctx SpecContext, policy string) {
		given(ctx, "{image: registry.example/web:1}")
		editApp(ctx, "ops", "resources: {limits: {memory: 64Mi}}")
		dropManager(ctx, "ops", deploymentStub())
		before := mustGet(ctx, deployment)
		write(ctx, "{image: registry.example/web:2, conflictPolicy: "+policy+", resources: {requests: {memory: 128Mi}}}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring(appField("resources.limits.memory")+", which no manager owns")))
		Expect(mustGet(ctx, deployment)).To(Equal(before))
		given(ctx, "{image: registry.example/web:2, conflictPolicy: "+policy+", resources: {requests: {memory: 128Mi}, limits: {memory: 128Mi}}}")
		expectQuietRestart(ctx)
	},
		Entry("under Abort", "Abort"),
		Entry("under Yield", "Yield"),
	)
})

var _ = Describe("A LoadBalancer Service that another manager changed to ClusterIP under Yield", func() {
	DescribeTable("keeps the type ClusterIP, and the operator also omits the LoadBalancer field", func(ctx SpecContext, rest string) {
		const spec = "{conflictPolicy: Yield, image: registry.example/web:1, port: 8080, expose: LoadBalancer, service: {spec: {sessionAffinity: %s, %s}}}"
		given(ctx, fmt.Sprintf(spec, "None", rest))
		edit(ctx, "ops", serviceStub(), "{spec: {type: ClusterIP}}")
		write(ctx, fmt.Sprintf(spec, "ClientIP", rest))
		Eventually(ctx, application).Should(haveYielded(onService(".spec.type", "ops", byUpdate)))
		Expect(mustGet(ctx, service).Spec.SessionAffinity).To(BeEquivalentTo("ClientIP"))
		Expect(mustGet(ctx, service).Spec.Type).To(BeEquivalentTo("ClusterIP"))
		waitForQuiet()
		atRest := auditMark()
		touch(ctx, "again")
		expectNoWrites(atRest)
	},
		Entry("externalTrafficPolicy", "externalTrafficPolicy: Local"),
		Entry("loadBalancerClass", "loadBalancerClass: example.com/a"),
		Entry("allocateLoadBalancerNodePorts", "allocateLoadBalancerNodePorts: false"),
		Entry("nodePort", "ports: [{port: 8080, nodePort: 30123}]"),
		Entry("healthCheckNodePort", "externalTrafficPolicy: Local, healthCheckNodePort: 30124"),
	)
})
