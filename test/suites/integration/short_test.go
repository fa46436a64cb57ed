package integration

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/support/cluster"
)

// The parts of a Deployment that set every copied short field, with many empty values.
const (
	containerFields = `imagePullPolicy: Always, command: [serve], args: [""], env: [{name: A, value: ""}], envFrom: [{configMapRef: {name: a}}],
		resources: {limits: {cpu: 0.5, memory: null}}, livenessProbe: {grpc: {port: 1}}, readinessProbe: {httpGet: {port: 80}},
		startupProbe: {exec: {command: [a]}}, lifecycle: {preStop: {exec: {command: [a]}}}, securityContext: {},
		volumeMounts: [{name: tmp, mountPath: /tmp, readOnly: false, subPath: ""}]`
	podFields = `serviceAccountName: web, automountServiceAccountToken: false, imagePullSecrets: [{name: registry}], nodeSelector: {disk: ""},
		volumes: [{name: tmp, emptyDir: {}}, {name: config, configMap: {name: a}}, {name: token, projected: {sources: [{serviceAccountToken: {path: a}}]}},
			{name: disk, iscsi: {targetPortal: a, iqn: "iqn.2001-04.com.example:a", lun: 0}}],
		initContainers: [{name: proxy, image: proxy, restartPolicy: Always, ports: [{containerPort: 1}], startupProbe: {grpc: {port: 1}},
			env: [{name: A, value: ""}, {name: B, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}],
		tolerations: [{operator: Exists, value: ""}], terminationGracePeriodSeconds: 0,
		affinity: {podAntiAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: {topologyKey: zone}}]}},
		topologySpreadConstraints: [{topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, maxSkew: 1, minDomains: null}]`
	deploymentFields = "replicas: 0, minReadySeconds: 5"
	podLabelValues   = `{empty: "", absent: null, app.kubernetes.io/name: shop}`

	shortForm = "{image: registry.example/web:1, " + containerFields + ", " + podFields + ", " + deploymentFields +
		", podLabels: " + podLabelValues + ", podAnnotations: {a: b}, podSecurityContext: {runAsUser: 0}}"
	longForm = "{image: registry.example/web:1, deployment: {spec: {" + deploymentFields + ", template: {metadata: {labels: " + podLabelValues +
		", annotations: {a: b}}, spec: {" + podFields + ", securityContext: {runAsUser: 0}, containers: [{name: app, " + containerFields + "}]}}}}}"
)

var _ = Describe("The short fields", func() {
	It("are applied and owned, and are removed when they leave the spec", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 0}")
		bare := mustGet(ctx, deployment)

		given(ctx, shortForm)
		fields := ownedByOperator(mustGet(ctx, deployment))
		for _, field := range desired.ShortFields(mustGet(ctx, application)) {
			if field.Copied {
				Expect(fields).To(ContainElement(beWithin(field.Path.String())), field.Name)
			}
		}
		template := mustGet(ctx, deployment).Spec.Template
		Expect(template.Labels).To(And(HaveKeyWithValue("empty", ""), HaveKeyWithValue(v1alpha1.LabelName, "shop"), Not(HaveKey("absent"))))
		Expect(template.Spec.AutomountServiceAccountToken).To(HaveValue(BeFalse()))
		Expect(template.Spec.TerminationGracePeriodSeconds).To(HaveValue(BeZero()))
		Expect(template.Spec.SecurityContext.RunAsUser).To(HaveValue(BeZero()))
		expectQuietRestart(ctx)

		given(ctx, "{image: registry.example/web:1, replicas: 0}")
		Expect(mustGet(ctx, deployment).Spec).To(BeComparableTo(bare.Spec))
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(Equal(ownedByOperator(bare)))
	})

	It("move to spec.deployment and back without a request to the Deployment", func(ctx SpecContext) {
		given(ctx, shortForm)
		waitForQuiet()
		before, mark := mustGet(ctx, deployment), auditMark()

		given(ctx, longForm)
		given(ctx, shortForm)
		whileOperatorIsDown(ctx, func() { write(ctx, longForm) })
		eventuallySynced(ctx)
		waitForQuiet()

		Expect(env.OperatorRequests(mark, cluster.OnResource("deployments"), cluster.InNamespace(namespace),
			cluster.Except(cluster.WithVerb("list", "watch")))).To(BeEmpty(), "not even a read or a dry run")
		Expect(mustGet(ctx, deployment)).To(Equal(before))
	})

	It("move without a write or a rollout while a webhook pins the image to another digest", func(ctx SpecContext) {
		_, push := pinImages(ctx)
		move := func(ctx context.Context, spec string) {
			write(ctx, spec)
			Eventually(ctx, application).Should(haveCondition("Synced", "True", "FieldsMutated"))
			waitForQuiet()
		}
		move(ctx, shortForm)
		push("@sha256:b")
		before, mark := mustGet(ctx, deployment), auditMark()

		move(ctx, longForm)
		whileOperatorIsDown(ctx, func() { write(ctx, shortForm) })
		move(ctx, shortForm)

		Expect(writesSince(mark, cluster.OnResource("deployments"))).To(BeEmpty())
		Expect(mustGet(ctx, deployment)).To(Equal(before))
	})

	It("let two managers of an Application own different items of a list", func(ctx SpecContext) {
		items := func(name string) string {
			return strings.ReplaceAll(`volumes: [{name: N, emptyDir: {}}], volumeMounts: [{name: N, mountPath: /N}], imagePullSecrets: [{name: N}],
				initContainers: [{name: N, image: N}], podLabels: {N: N}`, "N", name)
		}
		given(ctx, "{image: registry.example/web:1, "+items("a")+"}")
		Expect(env.ApplyYAML(ctx, "platform", namespace, manifest("{"+items("b")+"}"))).To(Succeed())
		eventuallySynced(ctx)
		Expect(podSpec(ctx)).To(And(HaveField("Volumes", HaveLen(2)), HaveField("InitContainers", HaveLen(2)),
			HaveField("ImagePullSecrets", ConsistOf(corev1.LocalObjectReference{Name: "a"}, corev1.LocalObjectReference{Name: "b"})),
			HaveField("Containers", HaveExactElements(HaveField("VolumeMounts", HaveLen(2))))))
	})

	It("make kubectl apply reject a misspelt field", func(ctx SpecContext) {
		for typo, spec := range map[string]string{
			"configmap":    "volumes: [{name: a, configmap: {name: a}}]",
			"runAsNonroot": "initContainers: [{name: a, securityContext: {runAsNonroot: true}}]",
			"label":        "volumes: [{name: a, ephemeral: {volumeClaimTemplate: {metadata: {label: {a: b}}, spec: {}}}}]",
		} {
			_, err := env.Kubectl(ctx, "apply", "--namespace="+namespace, "--filename="+writeFile(specManifest("image: a\n  "+spec)))
			Expect(err).To(MatchError(And(ContainSubstring("unknown field"), ContainSubstring(typo))))
		}
	})

	It("are named in the status when the API server rejects a value, or another program rewrites an annotation", func(ctx SpecContext) {
		write(ctx, "{image: registry.example/web:1, volumeMounts: [{name: missing, mountPath: /a}], podSecurityContext: {runAsUser: -1}}")
		Eventually(ctx, application).Should(haveCondition("Synced", "False", v1alpha1.ReasonInvalid,
			ContainSubstring(` spec.volumeMounts[mountPath="/a"].name: `), ContainSubstring(" spec.podSecurityContext.runAsUser: ")))

		given(ctx, "{image: registry.example/web:1, podAnnotations: {kubectl.kubernetes.io/restartedAt: then}}")
		Expect(mustGet(ctx, application).Status.Message).To(ContainSubstring("restartedAt in spec.podAnnotations has no effect"))
	})
})
