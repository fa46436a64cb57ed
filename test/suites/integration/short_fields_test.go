package integration

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/test/support/cluster"
)

var _ = Describe("The short fields", func() {
	It("are applied and owned, and are removed when they leave the spec", func(ctx SpecContext) {
		given(ctx, "{"+exposedImage+", replicas: 0}")
		bare, bareService := mustGet(ctx, deployment), mustGet(ctx, service)

		given(ctx, shortForm)
		fields := map[*desired.Kind][]string{
			desired.DeploymentKind: ownedByOperator(mustGet(ctx, deployment)), desired.ServiceKind: ownedByOperator(mustGet(ctx, service)),
		}
		for _, field := range desired.ShortFields(mustGet(ctx, application)) {
			if field.Copied {
				Expect(fields[field.Kind]).To(ContainElement(beWithin(field.Path.String())), field.Name)
			}
		}
		template := mustGet(ctx, deployment).Spec.Template
		Expect(template.Labels).To(And(HaveKeyWithValue("empty", ""), HaveKeyWithValue(v1alpha1.LabelName, "shop"), Not(HaveKey("absent"))))
		Expect(template.Spec.AutomountServiceAccountToken).To(HaveValue(BeFalse()))
		Expect(template.Spec.TerminationGracePeriodSeconds).To(HaveValue(BeZero()))
		Expect(template.Spec.SecurityContext.RunAsUser).To(HaveValue(BeZero()))
		Expect(mustGet(ctx, deployment).Spec).To(And(HaveField("RevisionHistoryLimit", HaveValue(BeZero())),
			HaveField("Strategy", Equal(appsv1.DeploymentStrategy{Type: appsv1.RecreateDeploymentStrategyType}))))
		Expect(mustGet(ctx, deployment).Labels).To(HaveKeyWithValue(v1alpha1.LabelName, "all"))
		Expect(mustGet(ctx, service).Labels).To(And(HaveKeyWithValue("empty", ""), HaveKeyWithValue(v1alpha1.LabelName, "shop"), Not(HaveKey("absent"))))
		expectQuietRestart(ctx)

		given(ctx, "{"+exposedImage+", replicas: 0}")
		Expect(mustGet(ctx, deployment).Labels).To(Equal(bare.Labels))
		Expect(mustGet(ctx, service)).To(And(HaveField("Labels", bareService.Labels), HaveField("Annotations", bareService.Annotations)))
		Expect(mustGet(ctx, deployment).Spec).To(BeComparableTo(bare.Spec))
		Expect(ownedByOperator(mustGet(ctx, deployment))).To(Equal(ownedByOperator(bare)))
	})

	It("apply and remove ports, and move them to the partial objects and back without changing a value", func(ctx SpecContext) {
		given(ctx, "{"+exposedImage+"}")
		bare := mustGet(ctx, deployment)

		given(ctx, shortPorts)
		before, ports := mustGet(ctx, deployment), mustGet(ctx, service).Spec.Ports
		Expect(podSpec(ctx).Containers[0].Ports).To(Equal([]corev1.ContainerPort{
			{Name: "app", ContainerPort: 8080, Protocol: corev1.ProtocolTCP}, {Name: "dns", ContainerPort: 5353, Protocol: corev1.ProtocolUDP},
			{ContainerPort: 5353, Protocol: corev1.ProtocolTCP}, {Name: "metrics", ContainerPort: 9090, Protocol: corev1.ProtocolTCP},
		}))
		Expect(ports).To(Equal([]corev1.ServicePort{
			{Name: "web", Port: 8080, Protocol: corev1.ProtocolTCP, TargetPort: intstr.FromString("app"), AppProtocol: new("http"), NodePort: 30057},
			{Name: "dns", Port: 53, Protocol: corev1.ProtocolUDP, TargetPort: intstr.FromString("dns"), NodePort: ports[1].NodePort},
			{Name: "tcp", Port: 53, Protocol: corev1.ProtocolTCP, TargetPort: intstr.FromInt32(5353), NodePort: ports[2].NodePort},
		}))
		expectQuietRestart(ctx)

		for _, spec := range []string{longPorts, shortPorts} {
			given(ctx, spec)
			Expect(mustGet(ctx, deployment).Spec).To(Equal(before.Spec))
			Expect(mustGet(ctx, service).Spec.Ports).To(Equal(ports))
		}

		given(ctx, "{"+exposedImage+", targetPortsByNumber: true}")
		Expect(mustGet(ctx, deployment).Spec).To(Equal(bare.Spec))
		Expect(mustGet(ctx, service).Spec.Ports).To(HaveExactElements(
			And(HaveField("Name", "app"), HaveField("TargetPort", intstr.FromInt32(8080)), HaveField("AppProtocol", BeNil()))))
		expectNoFailures()
	})

	It("switch the strategy of a live Deployment without changing its pods", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1}")
		before := mustGet(ctx, deployment).Spec.Template
		for _, step := range []struct {
			strategy string
			want     appsv1.DeploymentStrategyType
		}{
			{"{type: Recreate}", appsv1.RecreateDeploymentStrategyType},
			{"{rollingUpdate: {maxUnavailable: 0}}", appsv1.RollingUpdateDeploymentStrategyType},
			{"{type: Recreate}", appsv1.RecreateDeploymentStrategyType},
			{"{type: RollingUpdate}", appsv1.RollingUpdateDeploymentStrategyType},
			{"{type: Recreate}", appsv1.RecreateDeploymentStrategyType},
			{"{}", appsv1.RollingUpdateDeploymentStrategyType},
		} {
			given(ctx, "{image: registry.example/web:1, strategy: "+step.strategy+"}")
			Expect(mustGet(ctx, deployment).Spec).To(And(HaveField("Strategy.Type", step.want), HaveField("Template", before)), step.strategy)
		}
		expectNoFailures()
	})

	It("move to the partial objects and back without a request to a child", func(ctx SpecContext) {
		given(ctx, shortForm)
		waitForQuiet()
		before, mark := mustGet(ctx, deployment), auditMark()

		given(ctx, longForm)
		given(ctx, shortForm)
		whileOperatorIsDown(ctx, func() { write(ctx, longForm) })
		eventuallySynced(ctx)
		waitForQuiet()

		Expect(env.OperatorRequests(mark, cluster.Any(cluster.OnResource("deployments"), cluster.OnResource("services")), cluster.InNamespace(namespace),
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
