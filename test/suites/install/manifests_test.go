package install

import (
	"context"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("The manifests", func() {
	It("are applied by one command without a warning, and a second apply changes nothing", func(ctx SpecContext) {
		folder := overlay("")
		Expect(install(ctx, folder)).To(ContainSubstring("deployment.apps/application-operator serverside-applied"))
		before := versions(ctx)
		install(ctx, folder)
		Expect(versions(ctx)).To(Equal(before))
	})

	It("are valid with each component, and with all compatible components together", func(ctx SpecContext) {
		installDefault(ctx)
		Expect(env.InstallCRDs(filepath.Join("testdata", "kinds-of-others.yaml"))).To(Succeed())
		Expect(components()).To(ContainElements("network-policy", "single-namespace"))
		for _, component := range components() {
			if component == "single-namespace" {
				continue // it needs a namespace; namespace_test.go covers it
			}
			By(component)
			// A dry run goes through validation and admission, and leaves no policy or webhook that would affect other specs.
			install(ctx, overlay("", component), "--dry-run=server")
		}
		By("combining all compatible components")
		install(ctx, overlay("", compatibleComponents()...), "--dry-run=server")
	})

	It("pass only flags that the operator accepts", func(ctx SpecContext) {
		installDefault(ctx)
		args := container(ctx).Args
		Expect(args).To(ContainElement("--leader-elect"))
		output, err := env.OperatorCommand(ctx, append(slices.Clone(args), "--version")...).CombinedOutput()
		Expect(err).NotTo(HaveOccurred(), string(output))
		Expect(string(output)).To(HavePrefix("application-operator v"))
	})

	It("enforce the restricted Pod Security level, and the operator's pods meet it", func(ctx SpecContext) {
		installDefault(ctx)
		namespace := &corev1.Namespace{}
		Expect(env.Client.Get(ctx, client.ObjectKey{Name: harness.OperatorNamespace}, namespace)).To(Succeed())
		Expect(namespace.Labels).To(HaveKeyWithValue("pod-security.kubernetes.io/enforce", "restricted"))

		pod := podOf(operatorDeployment(ctx))
		Expect(env.Client.Create(ctx, pod, client.DryRunAll)).To(Succeed())

		By("removing each security setting in turn")
		for setting, loosen := range map[string]func(*corev1.Pod){
			"runAsNonRoot": func(p *corev1.Pod) { p.Spec.SecurityContext.RunAsNonRoot = nil },
			"seccomp":      func(p *corev1.Pod) { p.Spec.SecurityContext.SeccompProfile = nil },
			"escalation":   func(p *corev1.Pod) { p.Spec.Containers[0].SecurityContext.AllowPrivilegeEscalation = nil },
			"capabilities": func(p *corev1.Pod) { p.Spec.Containers[0].SecurityContext.Capabilities = nil },
		} {
			loose := podOf(operatorDeployment(ctx))
			loosen(loose)
			// Admission sees the namespace's label only after a delay.
			Eventually(func() error { return env.Client.Create(ctx, loose.DeepCopy(), client.DryRunAll) }).WithContext(ctx).
				Should(MatchError(ContainSubstring("violates PodSecurity")), setting)
		}
		Expect(container(ctx).SecurityContext.ReadOnlyRootFilesystem).To(HaveValue(BeTrue()))
	})

	It("run two replicas that are disrupted one at a time and have enough time to stop", func(ctx SpecContext) {
		installDefault(ctx)
		deployment := operatorDeployment(ctx)
		Expect(deployment.Spec.Replicas).To(HaveValue(BeEquivalentTo(2)))
		Expect(deployment.Spec.Template.Spec.TerminationGracePeriodSeconds).To(
			HaveValue(BeNumerically(">", 30)), "the pod's grace period must exceed the manager's shutdown timeout")
		Expect(deployment.Spec.Template.Spec.TopologySpreadConstraints).To(
			ConsistOf(HaveField("MatchLabelKeys", ConsistOf("pod-template-hash"))), "the old pods must not count in a rollout")

		budget := &policyv1.PodDisruptionBudget{}
		Expect(env.Client.Get(ctx, operatorKey, budget)).To(Succeed())
		Expect(budget.Spec.MaxUnavailable).To(HaveValue(Equal(intstr.FromInt32(1))))
		Expect(budget.Spec.Selector).To(selectLabels(deployment.Spec.Template.Labels))
	})

	It("point the Service at the metrics port, and the readiness probe at the health port", func(ctx SpecContext) {
		installDefault(ctx)
		service := &corev1.Service{}
		Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: harness.OperatorNamespace, Name: "application-operator-metrics"},
			service)).To(Succeed())
		Expect(labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(operatorDeployment(ctx).Spec.Template.Labels))).To(BeTrue())
		Expect(service.Spec.Ports).To(ConsistOf(HaveField("TargetPort", intstr.FromString("metrics"))))

		main := container(ctx)
		ports := map[string]string{}
		for _, port := range main.Ports {
			ports[port.Name] = strconv.Itoa(int(port.ContainerPort))
		}
		Expect(main.Args).To(ContainElements(
			"--metrics-bind-address=:"+ports["metrics"], "--health-probe-bind-address=:"+ports["health"]))
		Expect(main.LivenessProbe).To(BeNil(), "a liveness probe would restart an operator that waits for the API server")
		Expect(main.ReadinessProbe.HTTPGet.Port).To(Equal(intstr.FromString("health")))
	})

	It("give Prometheus a token that can only read metrics, and scrape only the operator's namespace", func(ctx SpecContext) {
		installDefault(ctx)
		Expect(env.InstallCRDs(filepath.Join("testdata", "kinds-of-others.yaml"))).To(Succeed())
		folder := overlay("", "monitoring")
		install(ctx, folder)
		found := objects(render(ctx, folder))
		monitor := found["ServiceMonitor "+harness.OperatorNamespace+" application-operator"]["spec"]
		Expect(monitor).NotTo(HaveKey("namespaceSelector"), "a Service in any other namespace could copy the labels and receive the token")
		Expect(monitor).To(HaveKeyWithValue("endpoints", ConsistOf(And(
			Not(HaveKey("bearerTokenFile")),
			HaveKeyWithValue("authorization", HaveKeyWithValue("credentials", Equal(map[string]any{"name": "application-operator-metrics-reader", "key": "token"})))))))

		secret := &corev1.Secret{}
		Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: harness.OperatorNamespace, Name: "application-operator-metrics-reader"},
			secret)).To(Succeed())
		Expect(secret.Type).To(Equal(corev1.SecretTypeServiceAccountToken))
		account := "system:serviceaccount:" + harness.OperatorNamespace + ":" + secret.Annotations[corev1.ServiceAccountNameKey]
		canI := func(verb, resource string) string {
			output, _ := env.Kubectl(ctx, "auth", "can-i", verb, resource, "--all-namespaces", "--as", account) // kubectl exits with 1 when it prints "no"
			return strings.TrimSpace(output)
		}
		Eventually(canI).WithContext(ctx).WithArguments("get", "/metrics").Should(Equal("yes"))
		Expect(canI("list", "deployments")).To(Equal("no"))
	})

	It("set GOMEMLIMIT to 80% of the memory limit", func(ctx SpecContext) {
		installDefault(ctx)
		main := container(ctx)
		Expect(main.Env).To(ContainElement(HaveField("Name", "GOMEMLIMIT")))
		limit := main.Env[slices.IndexFunc(main.Env, func(e corev1.EnvVar) bool { return e.Name == "GOMEMLIMIT" })].Value
		number, isMiB := strings.CutSuffix(limit, "MiB")
		Expect(isMiB).To(BeTrue(), limit)
		mebibytes, err := strconv.ParseInt(number, 10, 64)
		Expect(err).NotTo(HaveOccurred())
		Expect(5 * mebibytes << 20).To(BeNumerically("~", 4*main.Resources.Limits.Memory().Value(), 30<<20))
	})

	It("let only the API server reach the webhook with the manual's NetworkPolicy overlay", func(ctx SpecContext) {
		installDefault(ctx)
		folder := documented("kind: NetworkPolicy")
		install(ctx, folder, "--dry-run=server")
		policy := &networkingv1.NetworkPolicy{}
		for document := range strings.SplitSeq(render(ctx, folder), "\n---\n") {
			if strings.Contains(document, "\nkind: NetworkPolicy\n") {
				Expect(yaml.UnmarshalStrict([]byte(document), policy)).To(Succeed())
			}
		}
		peers := ConsistOf(HaveField("IPBlock.CIDR", "192.0.2.10/32"))
		Expect(policy.Spec.Ingress).To(ContainElement(And(
			HaveField("Ports", ConsistOf(HaveField("Port", HaveValue(Equal(intstr.FromString("webhook")))))),
			HaveField("From", peers))))
		Expect(policy.Spec.Egress).To(ConsistOf(HaveField("To", peers)))
	})

	It("let one kustomize images entry replace every image", func(ctx SpecContext) {
		rendered := render(ctx, overlay("images: [{name: mycompany.io/application-operator, newName: registry.example/operator, newTag: v9.9.9}]", compatibleComponents()...))
		var images []string
		for document := range strings.SplitSeq(rendered, "\n---\n") {
			if strings.Contains(document, "\nkind: CustomResourceDefinition\n") {
				continue // the CRD's descriptions contain example images
			}
			for line := range strings.Lines(document) {
				if image, found := strings.CutPrefix(strings.TrimSpace(line), "image: "); found {
					images = append(images, image)
				}
			}
		}
		Expect(images).To(ConsistOf("registry.example/operator:v9.9.9"))
	})

	It("move entirely to another namespace with an overlay, including all components", func(ctx SpecContext) {
		installDefault(ctx)
		Expect(env.InstallCRDs(filepath.Join("testdata", "kinds-of-others.yaml"))).To(Succeed())
		Expect(client.IgnoreAlreadyExists(env.Client.Create(ctx, &corev1.Namespace{Name: "elsewhere"}))).To(Succeed())
		folder := overlay("namespace: elsewhere\ntransformers: [DEPLOY/components/webhook-cert-manager/namespace]", compatibleComponents()...)
		Expect(render(ctx, folder)).NotTo(ContainSubstring(harness.OperatorNamespace))
		Expect(render(ctx, folder)).To(And(
			ContainSubstring("- application-operator-webhook.elsewhere.svc\n"),
			ContainSubstring("cert-manager.io/inject-ca-from: elsewhere/application-operator-webhook\n")))
		install(ctx, folder, "--dry-run=server")
	})
})

var operatorKey = client.ObjectKey{Namespace: harness.OperatorNamespace, Name: "application-operator"}

func operatorDeployment(ctx context.Context) *appsv1.Deployment {
	GinkgoHelper()
	deployment := &appsv1.Deployment{}
	Expect(env.Client.Get(ctx, operatorKey, deployment)).To(Succeed())
	return deployment
}

func container(ctx context.Context) *corev1.Container {
	GinkgoHelper()
	containers := operatorDeployment(ctx).Spec.Template.Spec.Containers
	Expect(containers).To(HaveLen(1))
	return &containers[0]
}

// podOf returns a pod built from the Deployment's template, as the ReplicaSet controller would create it.
func podOf(deployment *appsv1.Deployment) *corev1.Pod {
	template := deployment.Spec.Template.DeepCopy()
	pod := &corev1.Pod{ObjectMeta: template.ObjectMeta, Spec: template.Spec}
	pod.Namespace, pod.GenerateName = deployment.Namespace, deployment.Name+"-"
	pod.Spec.AutomountServiceAccountToken = new(false) // the test cluster provides no token volume
	return pod
}

func selectLabels(set map[string]string) types.GomegaMatcher {
	return WithTransform(func(selector *metav1.LabelSelector) (bool, error) {
		s, err := metav1.LabelSelectorAsSelector(selector)
		return err == nil && !s.Empty() && s.Matches(labels.Set(set)), err
	}, BeTrue())
}

// versions returns the resource version of each object of the default installation, by kind and name.
func versions(ctx context.Context) string {
	GinkgoHelper()
	output, err := env.Kubectl(ctx, "get", "-k", overlay(""), "--output",
		`jsonpath={range .items[*]}{.kind} {.metadata.name} {.metadata.resourceVersion}{"\n"}{end}`)
	Expect(err).NotTo(HaveOccurred())
	Expect(strings.Count(output, "\n")).To(BeNumerically(">=", 12))
	return output
}
