package plugin

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	eventsv1 "k8s.io/api/events/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

func haveConflictOn(suffix string) OmegaMatcher {
	return HaveField("Status.Conflicts", ConsistOf(HaveField("Field", HaveSuffix(suffix))))
}

var _ = Describe("Another manager's value stays", func() {
	It("if an adopted Service targets a proxy", func(ctx SpecContext) {
		Expect(env.CreateYAML(ctx, "kubectl-create", namespace, proxiedService)).To(Succeed())
		givenHandled(ctx, absorbing(adoptingFields+"port: 8080, portName: http, expose: ClusterIP"))
		Expect(theService(ctx).Spec.Ports[0].TargetPort.String()).To(Equal("4180"))
		Expect(theApplication(ctx)).To(haveConflictOn(".targetPort"))
	})

	DescribeTable("if the spec sets the pull policy only after the image has been absorbed:", func(ctx SpecContext, patched, later string) {
		givenSynced(ctx, absorbing("image: a:1"))
		edit(ctx, "kubectl-patch", theDeployment(ctx), containerPatch("image: a:fix, imagePullPolicy: "+patched))
		awaitConflicts(ctx)
		givenSynced(ctx, absorbing("image: a:fix"))
		givenHandled(ctx, absorbing("image: a:2, imagePullPolicy: "+later))
		Expect(theContainer(ctx).ImagePullPolicy).To(BeEquivalentTo(patched))
		Expect(theApplication(ctx)).To(haveConflictOn(".imagePullPolicy"))
	},
		Entry("Never, which is no default", "Never", "Always"),
		Entry("Always, which is the default only for other tags", "Always", "IfNotPresent"),
	)

	It("after take --all --manager, until the user runs the printed command", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1}")
		edit(ctx, "kubectl-set", theDeployment(ctx), containerPatch("image: a:fix, env: [{name: X, value: x}], resources: {limits: {cpu: 1}}"))
		printed := succeeds(ctx, "take", "web", "--all", "--manager=kubectl-set", "--yes")
		givenSynced(ctx, "{image: a:2, env: [{name: A, value: a}], resources: {limits: {memory: 1Gi}}}")
		givenSynced(ctx, "{image: a:1}")
		Expect(theContainer(ctx).Env).To(ConsistOf(corev1.EnvVar{Name: "X", Value: "x"}))
		Expect(theContainer(ctx).Resources.Limits).To(HaveKey(corev1.ResourceCPU))
		Expect(printed).To(MatchRegexp(`(?s)keep their owner.*env\[name="X"\].*Done`))

		pasteOnlyCommand(ctx, printed)
		Eventually(ctx, theContainer).Should(And(HaveField("Env", BeEmpty()), HaveField("Resources.Limits", BeEmpty())))
		expectNextRelease(ctx, "")
	})

	It("after take --all --manager, outside the containers too, and the printed command spares a third manager", func(ctx SpecContext) {
		const restartedAt = "kubectl.kubernetes.io/restartedAt"
		givenSynced(ctx, "{image: a:1}")
		edit(ctx, "tuner", theDeployment(ctx), containerPatch("resources: {requests: {memory: 1Gi}}"))
		edit(ctx, "kubectl-patch", theDeployment(ctx), containerPatch("image: a:fix, args: [x], resources: {limits: {cpu: 1}}"))
		edit(ctx, "kubectl-patch", theDeployment(ctx),
			"spec: {strategy: {rollingUpdate: {maxUnavailable: 2}}, template: {metadata: {annotations: {"+restartedAt+": today}}}}")
		pasteOnlyCommand(ctx, succeeds(ctx, "take", "web", "--all", "--manager=kubectl-patch", "--yes"))
		givenSynced(ctx, "{image: a:2, podAnnotations: {a: b}, strategy: {rollingUpdate: {maxSurge: 2}}}")
		givenSynced(ctx, "{image: a:1}")
		Expect(theContainer(ctx).Resources.Requests).To(HaveKey(corev1.ResourceMemory))
		Expect(theDeployment(ctx).Spec.Template.Annotations).To(HaveKey(restartedAt))
		Expect(theDeployment(ctx).Spec.Strategy.RollingUpdate.MaxUnavailable.String()).To(Equal("2"))
	})

	It("after take --all --manager in an autoscaler, whose defaults block no release", func(ctx SpecContext) {
		const autoscaled = "{image: a:1, autoscaling: {maxReplicas: 4, "
		autoscaler := func() *autoscalingv2.HorizontalPodAutoscaler {
			return get(ctx, &autoscalingv2.HorizontalPodAutoscaler{})
		}
		givenSynced(ctx, autoscaled+"behavior: {scaleUp: {stabilizationWindowSeconds: 30}}}}")
		edit(ctx, "kubectl-patch", autoscaler(), "spec: {minReplicas: 2, behavior: {scaleDown: {stabilizationWindowSeconds: 900}}}")
		edit(ctx, "kubectl-patch", autoscaler(), "spec: {minReplicas: null}")
		printed := succeeds(ctx, "take", "web", "--all", "--manager=kubectl-patch", "--yes")
		givenSynced(ctx, autoscaled+"minReplicas: 3}}")
		Expect(autoscaler().Spec.Behavior).To(HaveField("ScaleDown.StabilizationWindowSeconds", HaveValue(BeEquivalentTo(900))))
		Expect(printed).To(MatchRegexp(`keep their owner.*\n.*scaleDown.stabilizationWindowSeconds`))
	})

	It("inside an empty struct of the spec, if a release of several applies fails halfway", func(ctx SpecContext) {
		const fields = "image: a:1, securityContext: {}, volumes: [{name: data, emptyDir: {}}], "
		const recreated = fields + "strategy: {type: Recreate}, "
		givenSynced(ctx, absorbing(fields))
		edit(ctx, "kubectl-patch", theDeployment(ctx), containerPatch("securityContext: {runAsUser: 5}"))
		givenHandled(ctx, absorbing(recreated+"volumeMounts: [{name: dta, mountPath: /data}]"))
		Expect(synced(ctx)).To(Equal(metav1.ConditionFalse))
		givenSynced(ctx, absorbing(recreated+"volumeMounts: [{name: data, mountPath: /data}]"))
		Expect(theContainer(ctx).SecurityContext).To(HaveField("RunAsUser", HaveValue(BeEquivalentTo(5))))
	})

	DescribeTable("if only a failed adoption had it in the spec:", func(ctx SpecContext, manager, obstacle string) {
		if manager == flaggedManager {
			useOneTimeFlag(ctx)
		}
		Expect(env.CreateYAML(ctx, manager, namespace, adoptableDeployment)).To(Succeed())
		givenHandled(ctx, absorbing(adoptingFields+"env: [{name: A, value: a}, "+obstacle+"]"))
		Expect(synced(ctx)).To(Equal(metav1.ConditionFalse))
		givenSynced(ctx, absorbing(adoptingFields))
		Expect(theContainer(ctx).Env).To(ConsistOf(corev1.EnvVar{Name: "A", Value: "a"}, corev1.EnvVar{Name: "B", Value: "b"}))
		expectNextRelease(ctx, "selector: {matchLabels: {app: web}}")
	},
		Entry("a conflict under Absorb", "kubectl-client-side-apply", "{name: B, value: x}"),
		Entry("a conflict under --one-time-field-managers", flaggedManager, "{name: B, value: x}"),
		Entry("a rejected apply", "kubectl-client-side-apply", "{name: C, valueFrom: {fieldRef: {fieldPath: unknown}}}"),
	)

	It("if it replaces the Service's temporary target, and the spec is then invalid for a while", withControllers, func(ctx SpecContext) {
		const exposed = "image: a:1, port: 8080, expose: ClusterIP, "
		const stuck = exposed + "portName: http, nodeSelector: {pool: none}, "
		releaseWorkingRevision(ctx, absorbing(exposed))
		releaseRevision(ctx, absorbing(stuck+"deployment: {spec: {template: {spec: {schedulingGates: [{name: closed}]}}}}"))
		valid := theApplication(ctx).Spec.Deployment
		edit(ctx, "kubectl-patch", theService(ctx), "spec: {ports: [{port: 8080, targetPort: 4180}]}")
		awaitConflicts(ctx)
		givenHandled(ctx, absorbing(stuck+"deployment: {spec: {template: {spec: {nodeSelector: {pool: other}}}}}"))
		givenHandled(ctx, absorbing(stuck+"deployment: "+string(valid.Raw)))
		Expect(theApplication(ctx)).To(haveConflictOn(".targetPort"))
		Expect(theService(ctx).Spec.Ports[0].TargetPort.String()).To(Equal("4180"))
	})

	It("if it was patched through autoscaling/v1, and the import is repeated", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1, autoscaling: {maxReplicas: 4, targetCPUUtilizationPercentage: 70}}")
		edit(ctx, "kubectl-patch", get(ctx, &autoscalingv1.HorizontalPodAutoscaler{}), "spec: {targetCPUUtilizationPercentage: 40}")
		awaitConflicts(ctx)
		r := plugin(ctx, "import", "web", "--adopt", "--yes")
		givenHandled(ctx, "{image: a:2, autoscaling: {maxReplicas: 4, targetCPUUtilizationPercentage: 70}}")
		Expect(get(ctx, &autoscalingv1.HorizontalPodAutoscaler{}).Spec.TargetCPUUtilizationPercentage).To(HaveValue(BeEquivalentTo(40)))
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring("A conflict blocks every release"))
	})

	It("if it was patched through autoscaling/v1 into a field that the spec lacks, and the import is repeated", func(ctx SpecContext) {
		const autoscaled = "{image: a:1, autoscaling: {maxReplicas: 4, targetCPUUtilizationPercentage: 70"
		givenSynced(ctx, autoscaled+"}}")
		edit(ctx, "kubectl-patch", get(ctx, &autoscalingv1.HorizontalPodAutoscaler{}),
			`metadata: {annotations: {autoscaling.alpha.kubernetes.io/behavior: '{"ScaleDown": {"StabilizationWindowSeconds": 600,
				"SelectPolicy": "Max", "Policies": [{"Type": "Pods", "Value": 1, "PeriodSeconds": 60}]}}'}}`)
		succeeds(ctx, "import", "web", "--adopt", "--yes")
		givenHandled(ctx, autoscaled+", behavior: {scaleDown: {stabilizationWindowSeconds: 60}}}}")
		Expect(get(ctx, &autoscalingv2.HorizontalPodAutoscaler{}).Spec.Behavior.ScaleDown.StabilizationWindowSeconds).
			To(HaveValue(BeEquivalentTo(600)))
	})
})

var _ = Describe("The API server's values in an absorbed hotfix", func() {
	It("leave with their probe", func(ctx SpecContext) {
		const probe = "livenessProbe: {httpGet: {port: 80}}"
		givenSynced(ctx, absorbing("image: a:1"))
		edit(ctx, "kubectl-patch", theDeployment(ctx), containerPatch(probe))
		givenSynced(ctx, absorbing("image: a:1, "+probe))
		expectNextRelease(ctx, "")
		Expect(theContainer(ctx).LivenessProbe).To(BeNil())
	})

	It("leave with their Service port", func(ctx SpecContext) {
		const exposed = "image: a:1, port: 8080, expose: NodePort, servicePort: "
		givenSynced(ctx, absorbing(exposed+"80"))
		mustKubectl(ctx, "patch", "service/web", "--type=json", `--patch=[{"op": "replace", "path": "/spec/ports/0/port", "value": 81}]`)
		givenSynced(ctx, absorbing(exposed+"81"))
		Expect(statusText(ctx)).NotTo(ContainSubstring("nodePort"))
		givenSynced(ctx, absorbing(exposed+"82"))
		Expect(theService(ctx).Spec.Ports).To(ConsistOf(HaveField("Port", BeEquivalentTo(82))))
	})
})

var _ = It("take --all --manager leaves none of the API server's values with the creator of an adopted Deployment", func(ctx SpecContext) {
	const probe = "readinessProbe: {grpc: {port: 8080}}"
	created := strings.Replace(adoptableDeployment, "env: [{name: A, value: a}, {name: B, value: b}]", "ports: [{containerPort: 8080}], "+probe, 1)
	Expect(env.CreateYAML(ctx, "kubectl-create", namespace, created)).To(Succeed())
	givenSynced(ctx, "{"+adoptingFields+"port: 8080, "+probe+"}")
	Expect(succeeds(ctx, "take", "web", "--all", "--manager=kubectl-create", "--yes")).NotTo(MatchRegexp("keep their owner|--remove"))
	expectNextRelease(ctx, "selector: {matchLabels: {app: web}}, strategy: {type: Recreate}")
	Expect(theContainer(ctx)).To(And(HaveField("Ports", BeEmpty()), HaveField("ReadinessProbe", BeNil())))
})

var _ = Describe("Another manager's value that Kubernetes removes with its list item", func() {
	removals := func(ctx context.Context) ([]eventsv1.Event, error) { return eventsOf(ctx, "FieldsRemoved") }

	DescribeTable("is named by diff before the release, and by a Warning Event after it:", func(ctx SpecContext, object, patch, change, field string) {
		diff := func(spec string) result {
			return pluginWithInput(ctx, manifest(spec), "diff", "--filename=-", "--field-manager=author")
		}
		const exposed = "{image: a:bad, expose: ClusterIP, conflictPolicy: Yield, "
		givenSynced(ctx, exposed+"port: 8080, env: [{name: A, value: a}]}")
		mustKubectl(ctx, "patch", object, "--patch="+patch)

		By("releasing a spec that removes only the operator's own item")
		Expect(diff(exposed + "port: 8080}").stderr).To(BeEmpty())
		givenSynced(ctx, exposed+"port: 8080}")

		By("releasing a spec that removes the patched item")
		namesField := And(ContainSubstring(field), ContainSubstring(`"kubectl-patch"`), Not(ContainSubstring("private")))
		predicted := diff(exposed + change + "}")
		Expect(predicted.code).To(Equal(1))
		Expect(predicted.stderr).To(And(HavePrefix("Warning:"), namesField))
		givenSynced(ctx, exposed+change+"}")
		Eventually(ctx, removals).Should(ConsistOf(And(HaveField("Type", "Warning"), HaveField("Note", namesField))))
	},
		Entry("the image of a renamed container",
			"deployment/web", containerPatch("image: a:private"), "port: 8080, containerName: main", `containers[name="app"].image`),
		Entry("the appProtocol of a moved port",
			"service/web", "spec: {ports: [{port: 8080, appProtocol: private}]}", "port: 9090", `ports[port=8080,protocol="TCP"].appProtocol`),
	)

	It("does not include a node port that the API server gives to the renumbered port", func(ctx SpecContext) {
		const exposed = "{image: a:1, expose: NodePort, "
		diff := func(spec string) string {
			return pluginWithInput(ctx, manifest(spec), "diff", "--filename=-", "--field-manager=author").stderr
		}
		givenSynced(ctx, exposed+"port: 8080}")
		edit(ctx, "kubectl-patch", theService(ctx), "spec: {ports: [{port: 8080, nodePort: 30017, appProtocol: http}]}")
		Expect(diff(exposed+"port: 9090, servicePortName: other}")).To(ContainSubstring("].nodePort"), "a port with another name loses it")

		namesOnlyProtocol := And(ContainSubstring("].appProtocol"), Not(ContainSubstring("].nodePort")))
		Expect(diff(exposed + "port: 9090}")).To(namesOnlyProtocol)
		givenSynced(ctx, exposed+"port: 9090}")
		Eventually(ctx, removals).Should(ConsistOf(HaveField("Note", namesOnlyProtocol)))
		Expect(theService(ctx).Spec.Ports).To(ConsistOf(HaveField("NodePort", BeEquivalentTo(30017))))
	})

	DescribeTable("is named by rollback, which does not call it an obstacle:", withControllers, func(ctx SpecContext, policy, manager string) {
		releaseWorkingRevision(ctx, "{image: a:1, conflictPolicy: "+policy+"}")
		releaseWorkingRevision(ctx, "{image: a:2, conflictPolicy: "+policy+", env: [{name: A, value: a}]}")
		edit(ctx, manager, theDeployment(ctx), containerPatch("env: [{name: A, value: fixed}]"))
		awaitConflicts(ctx)
		r := plugin(ctx, "rollback", "web", "--to-revision=1", "--yes")
		Expect(r.code).To(BeZero(), r.stderr)
		Eventually(ctx, theContainer).Should(And(HaveField("Image", "a:1"), HaveField("Env", BeEmpty())))
		Expect(r.stderr).To(MatchRegexp(`Warning: .*would lose .*env\[name="A"\].value.*` + manager))
		Expect(r.stdout + r.stderr).NotTo(MatchRegexp("cannot roll out|not restored|application take"))
	},
		Entry("a hotfix under Abort", "Abort", "kubectl-patch"),
		Entry("a controller's value under Yield", "Yield", "tuner"),
	)
})
