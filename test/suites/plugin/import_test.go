package plugin

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("The import command", func() {
	DescribeTable("adopts live objects without changing them, and later spec changes roll out", withControllers, func(ctx SpecContext, args ...string) {
		args = append(args, "--filename=-", "--namespace="+namespace)
		Expect(kubectl(ctx, shop, args...).code).To(BeZero())
		awaitTwoReplicas(ctx)
		deployment, service, before := theDeployment(ctx).Spec, theService(ctx).Spec, replicaSets(ctx)

		By("previewing the import")
		shown := plugin(ctx, "import", "deployment/web")
		Expect(shown.code).To(BeZero(), shown.stderr)
		Expect(shown.stderr).To(And(
			ContainSubstring("Adopting deployment/web changes nothing in its spec. No pods will restart."),
			ContainSubstring("these labels:\n  app=web\n  app.kubernetes.io/instance=web\n  owner=application-operator\n"),
			ContainSubstring("Adopting service/web changes nothing in its spec.")))
		Expect(shown.stdout).To(And(ContainSubstring("\n  containerName: server\n"),
			ContainSubstring("\n    port: 8080\n"), ContainSubstring("\n    servicePort: 80\n"),
			ContainSubstring("protocol: TCP"), ContainSubstring("Helm tracks Deployment web")))
		for _, absent := range []string{"terminationMessagePath", "progressDeadlineSeconds", "clusterIP", "defaultMode", "last-applied", "revision"} {
			Expect(shown.stdout).NotTo(ContainSubstring(absent))
		}
		Expect(apierrors.IsNotFound(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "web"}, &v1alpha1.Application{}))).To(BeTrue())

		By("adopting the objects")
		adopted := plugin(ctx, "import", "deployment/web", "service/web", "--adopt", "--yes", asKubectl)
		Expect(adopted.code).To(BeZero(), adopted.stderr)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		app := theApplication(ctx)
		Expect(metav1.IsControlledBy(theDeployment(ctx), app)).To(BeTrue())
		Expect(metav1.IsControlledBy(theService(ctx), app)).To(BeTrue())
		Expect(theDeployment(ctx).Spec).To(Equal(deployment))
		Expect(theService(ctx).Spec).To(Equal(service))
		Expect(replicaSets(ctx)).To(Equal(before), "the adoption must not start a rollout")
		Expect(app.Status.Conflicts).To(BeEmpty())

		By("applying the reviewed file")
		again := kubectl(ctx, shown.stdout, "apply", "--server-side", "--filename=-")
		Expect(again.code).To(BeZero(), again.stderr)
		Expect(theApplication(ctx).Generation).To(Equal(app.Generation))
		Expect(theDeployment(ctx).Annotations).To(And(Not(HaveKey(v1alpha1.AnnotationAdopt)), HaveKey("meta.helm.sh/release-name")))
		Expect(theService(ctx).Annotations).NotTo(HaveKey(v1alpha1.AnnotationAdopt))
		Expect(adopted.stderr).To(MatchRegexp(`(?s)Take the fields from .*deployment/web: adopted.*helm.sh/resource-policy: keep`))

		By("releasing a new image, and removing containers, variables, volumes and a probe")
		Expect(env.MergeYAML(ctx, "kubectl", app, `{spec: {image: "registry.example/shop:2", env: null, readinessProbe: null,
			initContainers: null, volumes: null, volumeMounts: null, deployment: {spec: {template: {spec: null}}}}}`)).To(Succeed())
		Eventually(ctx, func(ctx context.Context) corev1.PodSpec { return theDeployment(ctx).Spec.Template.Spec }).Should(And(
			HaveField("InitContainers", BeEmpty()), HaveField("Volumes", BeEmpty()),
			HaveField("Containers", ConsistOf(And(HaveField("Image", "registry.example/shop:2"), HaveField("Env", BeEmpty()),
				HaveField("VolumeMounts", BeEmpty()), HaveField("ReadinessProbe", BeNil()))))))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
	},
		Entry("for objects from kubectl apply", "apply"),
		Entry("for objects from kubectl create", "create"),
		Entry("for objects from Helm 4, which uses Server-Side Apply", "apply", "--server-side", "--field-manager=helm"),
	)

	DescribeTable("leaves the replica count to an autoscaler", func(ctx SpecContext, replicas, source string) {
		manifests := strings.Replace(shop, "  replicas: 2\n", replicas, 1)
		Expect(kubectl(ctx, manifests+hpa, "apply", "--filename=-", "--namespace="+namespace).code).To(BeZero())
		scale(ctx, "kube-controller-manager", 5)
		adopted := pluginWithInput(ctx, manifests, "import", source, "--adopt", "--yes", asKubectl)
		Expect(adopted.code).To(BeZero(), adopted.stderr)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(succeeds(ctx, "export", "web")).NotTo(ContainSubstring("replicas:"))
		Expect(theDeployment(ctx).ManagedFields).To(ContainElement(HaveField("Subresource", "scale")))

		scale(ctx, "kube-controller-manager", 6)
		Expect(env.MergeYAML(ctx, "author", theApplication(ctx), `{spec: {deployment: {metadata: {annotations: {is: new}}}}}`)).To(Succeed())
		Eventually(ctx, theDeployment).Should(HaveField("Annotations", HaveKeyWithValue("is", "new")))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(6)))
	},
		Entry("that has taken the count from another manager", "  replicas: 2\n", "deployment/web"),
		Entry("that was the first to set a count", "", "deployment/web"),
		Entry("that exists in the cluster but not in the imported file", "  replicas: 2\n", "--filename=-"),
	)

	It("leaves the annotations and variables that controllers added under those controllers' ownership", func(ctx SpecContext) {
		Expect(kubectl(ctx, shop, "apply", "--filename=-", "--namespace="+namespace).code).To(BeZero())
		Expect(kubectl(ctx, "", "set", "env", "deployment/web", "--containers=server", "LEVEL=debug", "--namespace="+namespace).code).To(BeZero())
		restart := func(when string) {
			edit(ctx, "rancher", theDeployment(ctx), "{spec: {template: {metadata: {annotations: {cattle.io/timestamp: "+when+"}}}}}")
			edit(ctx, "vault-secrets-operator", theDeployment(ctx),
				"{spec: {template: {metadata: {annotations: {vso.secrets.hashicorp.com/restartedAt: "+when+"}}}}}")
			edit(ctx, "Reloader", theDeployment(ctx),
				"{spec: {template: {spec: {containers: [{name: server, env: [{name: STAKATER_DB_SECRET, value: "+when+"}]}]}}}}")
			edit(ctx, "controller", theService(ctx), "{metadata: {annotations: {metallb.io/ip-allocated-from-pool: "+when+"}}}")
		}
		restart("monday")
		before := theDeployment(ctx).Spec
		adopted := plugin(ctx, "import", "deployment/web", "--adopt", "--yes", asKubectl)
		Expect(adopted.code).To(BeZero(), adopted.stderr)
		unwrapped := regexp.MustCompile(`\n *# `).ReplaceAllString(adopted.stdout, " ")
		Expect(unwrapped).To(And(ContainSubstring("- name: LEVEL\n"), Not(ContainSubstring("monday")),
			ContainSubstring("The pods keep the annotation cattle.io/timestamp, which is not in the spec because Rancher manages it."),
			ContainSubstring("Container server keeps the variable STAKATER_DB_SECRET, which is not in the spec because Reloader manages it.")))
		Expect(adopted.stderr).To(And(ContainSubstring("Adopting deployment/web changes nothing"),
			ContainSubstring("Adopting service/web changes nothing"),
			ContainSubstring("kubectl-set"), Not(ContainSubstring("Reloader")), Not(ContainSubstring("vault"))))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(theDeployment(ctx).Spec).To(Equal(before))

		Expect(theDeployment(ctx).ManagedFields).To(And(Not(ContainElement(HaveField("Manager", "kubectl-set"))),
			ContainElements(HaveField("Manager", "rancher"), HaveField("Manager", "vault-secrets-operator"), HaveField("Manager", "Reloader"))))

		restart("friday")
		Expect(env.MergeYAML(ctx, "author", theApplication(ctx),
			`{spec: {deployment: {metadata: {annotations: {is: new}}}, service: {metadata: {annotations: {is: new}}}}}`)).To(Succeed())
		isNew := HaveField("Annotations", HaveKeyWithValue("is", "new"))
		Eventually(ctx, theDeployment).Should(isNew)
		Eventually(ctx, theService).Should(And(isNew, HaveField("Annotations", HaveKeyWithValue("metallb.io/ip-allocated-from-pool", "friday"))))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(theDeployment(ctx).Spec.Template).To(And(
			HaveField("Annotations", And(HaveKeyWithValue("cattle.io/timestamp", "friday"),
				HaveKeyWithValue("vso.secrets.hashicorp.com/restartedAt", "friday"))),
			HaveField("Spec.Containers", ContainElement(HaveField("Env", ContainElement(corev1.EnvVar{Name: "STAKATER_DB_SECRET", Value: "friday"}))))))
	})

	It("lets the Service of kubectl create target a new port of the printed file, and keeps the port of its clients", func(ctx SpecContext) {
		mustKubectl(ctx, "create", "deployment", "web", "--image=a:1", "--port=3000")
		mustKubectl(ctx, "create", "service", "clusterip", "web", "--tcp=3000:3000")
		file := succeeds(ctx, "import", "web", "--adopt", "--yes")
		mustKubectl(ctx, "apply", "--filename="+writeFile(strings.Replace(file, " port: 3000\n", " port: 4000\n", 1)))
		Eventually(ctx, theService).Should(HaveField("Spec.Ports", ConsistOf(HaveField("TargetPort.IntVal", BeEquivalentTo(4000)))))
		Expect(servicePort(ctx)).To(BeEquivalentTo(3000))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
	})

	It("omits the defaults of a headless Service without ports", func(ctx SpecContext) {
		headless, _, _ := strings.Cut(shop, "  ports: [{name: web,")
		Expect(kubectl(ctx, headless+"  clusterIP: None\n", "apply", "--server-side", "--filename=-", "--namespace="+namespace).code).To(BeZero())
		r := plugin(ctx, "import", "deployment/web")
		Expect(r.code).To(BeZero())
		Expect(r.stderr).To(And(Not(ContainSubstring("Warning")), ContainSubstring("Adopting service/web changes nothing")))
		Expect(r.stdout).To(And(ContainSubstring("clusterIP: None"), Not(ContainSubstring("ipFamil")), Not(ContainSubstring("sessionAffinity"))))
	})

	It("creates the Application under the --field-manager name, so that this manager can later change and remove fields", func(ctx SpecContext) {
		Expect(kubectl(ctx, shop, "apply", "--filename=-", "--namespace="+namespace).code).To(BeZero())
		adopted := plugin(ctx, "import", "deployment/web", "--adopt", "--yes", "--field-manager="+toolManager)
		Expect(adopted.code).To(BeZero(), adopted.stderr)
		edited := strings.NewReplacer("image: registry.example/shop:1\n", "image: registry.example/shop:2\n",
			"  replicas: 2\n", "").Replace(adopted.stdout)
		again := kubectl(ctx, edited, "apply", "--server-side", "--field-manager="+toolManager, "--filename=-", "--namespace="+namespace)
		Expect(again.code).To(BeZero(), again.stderr)
		Expect(theApplication(ctx).Spec).To(And(HaveField("Image", "registry.example/shop:2"), HaveField("Replicas", BeNil())))
	})

	It("needs only a namespace administrator's permissions, even if owner references are enforced", func(ctx SpecContext) {
		everything := []string{rbacv1.VerbAll}
		allow(ctx, "owner",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: everything},
			rbacv1.PolicyRule{APIGroups: []string{"", "apps", "autoscaling"}, Resources: []string{"*"}, Verbs: everything},
		)
		Eventually(func() string { // RBAC changes take effect after a delay
			return pluginWithInput(ctx, manifest("{image: 'registry.example/web:1'}"), "diff", "--filename=-", "--as=owner").stdout
		}).Should(ContainSubstring("blockOwnerDeletion: true"))

		Expect(kubectl(ctx, shop, "apply", "--filename=-", "--namespace="+namespace).code).To(BeZero())
		adopted := plugin(ctx, "import", "deployment/web", "--adopt", "--yes", asKubectl, "--as=owner")
		Expect(adopted.code).To(BeZero(), adopted.stderr)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
	})

	It("prints the command to finish the adoption if an admission policy denies the ownership change", func(ctx SpecContext) {
		allow(ctx, "creator",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"create", "patch"}},
			rbacv1.PolicyRule{APIGroups: []string{"", "apps", "autoscaling"}, Resources: []string{"*"}, Verbs: []string{rbacv1.VerbAll}},
		)
		createDeployment(ctx, "web")
		policy := fmt.Sprintf(`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: %[1]s}, spec: {
			matchConstraints: {resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [UPDATE], resources: [deployments]}]},
			validations: [{message: denied by the test, expression: "request.userInfo.username != 'creator' || request.namespace != '%[1]s' ||
			!has(oldObject.metadata.ownerReferences) && !has(object.spec.paused)"}]}}
---
{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: %[1]s}, spec: {policyName: %[1]s, validationActions: [Deny]}}`, namespace)
		policy = "---\n" + strings.ReplaceAll(policy, "\t", " ")
		Expect(kubectl(ctx, policy, "create", "--filename=-").code).To(BeZero())
		DeferCleanup(func(ctx SpecContext) { Expect(kubectl(ctx, policy, "delete", "--filename=-").code).To(BeZero()) })
		Eventually(func() string { // policies and RBAC changes take effect after a delay
			return kubectl(ctx, "", "patch", "deployment/web", `--patch={"spec":{"paused":true}}`,
				"--dry-run=server", "--as=creator", "--namespace="+namespace).stderr
		}).Should(ContainSubstring("denied by the test"))

		r := plugin(ctx, "import", "web", "--adopt", "--yes", "--as=creator")
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stderr).To(MatchRegexp(`deployment/web: pending: .*denied by the test`))
		Expect(commandsIn(r.stderr)).To(ConsistOf(HavePrefix("kubectl application import deployment/web --adopt")))
		succeeds(ctx, "import", "web", "--adopt", "--yes")
		expectRelease(ctx, "web")
	})

	It("adopts nothing, even with --yes, if the adoption would change a value", func(ctx SpecContext) {
		Expect(kubectl(ctx, shop, "apply", "--filename=-", "--namespace="+namespace).code).To(BeZero())
		r := pluginWithInput(ctx, strings.Replace(shop, "replicas: 2", "replicas: 3", 1), "import", "--filename=-", "--adopt", "--yes", asKubectl)
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(And(ContainSubstring(`deployment/web: .spec.replicas has another value, and is owned by "kubectl-client-side-apply" (Update)`),
			ContainSubstring("nothing was changed, because the adoption would change values")))
		Expect(realWrites(auditStart)).To(BeEmpty())
	})

	It("adopts the objects of kubectl create and kubectl expose, and keeps their existing owner label", func(ctx SpecContext) {
		createDeployment(ctx, "web")
		mustKubectl(ctx, "label", "deployment/web", "owner=payments")
		mustKubectl(ctx, "expose", "deployment/web", "--port=80", "--type=LoadBalancer")
		Expect(succeeds(ctx, "import", "web", "--adopt", "--yes")).To(And(ContainSubstring("\n  replicas: 1\n"),
			Not(ContainSubstring("externalTrafficPolicy")), Not(ContainSubstring("allocateLoadBalancerNodePorts"))))

		Expect(env.MergeYAML(ctx, "kubectl", theApplication(ctx), "{spec: {expose: ClusterIP, replicas: 2}}")).To(Succeed())
		expectRelease(ctx, "web")
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeClusterIP))
		Expect(theDeployment(ctx).Labels).To(HaveKeyWithValue("owner", "payments"))
	})

	DescribeTable("lets the next apply of the printed file remove a field", func(ctx SpecContext, modes ...string) {
		createDeployment(ctx, "web")
		mustKubectl(ctx, "set", "env", "deployment/web", "OLD=1")
		file := succeeds(ctx, "import", "web", "--adopt", "--yes")
		removals := []string{"  env:\n  - name: OLD\n    value: \"1\"\n", "  replicas: 1\n"}
		for n, mode := range modes {
			Expect(file).To(ContainSubstring(removals[n]))
			file = strings.Replace(file, removals[n], "", 1)
			r := kubectl(ctx, strings.Replace(file, "/web:1", fmt.Sprintf("/web:%d", n+2), 1), "apply", mode, "--filename=-")
			Expect(r.code).To(BeZero(), r.stderr)
			Expect(r.stderr).To(BeEmpty())
		}
		Expect(theApplication(ctx).Spec.Replicas == nil).To(Equal(len(modes) > 1))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(theDeployment(ctx).Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Env", BeEmpty())))
	},
		Entry("with a client-side apply and then a server-side apply", "--server-side=false", "--server-side"),
		Entry("with a server-side apply", "--server-side"),
	)

	It("adopts all Deployments of a namespace after one confirmation, and names those that it cannot import", func(ctx SpecContext) {
		givenSynced(ctx, "{image: 'registry.example/web:1'}")
		for _, name := range []string{"2048-game", "a", "b"} {
			createDeployment(ctx, name)
		}
		preview := plugin(ctx, "import", "--all")
		Expect(preview.code).To(Equal(1))
		Expect(strings.Count(preview.stdout, "\nkind: Application\n")).To(Equal(2))
		Expect(pluginWithInput(ctx, "n\n", "import", "--all", "--adopt").code).To(Equal(1))
		Expect(realWrites(auditStart)).To(BeEmpty())

		r := pluginWithInput(ctx, "y\n", "import", "--all", "--adopt")
		Expect(r.code).To(Equal(1))
		Expect(strings.Count(r.stderr, "Proceed?")).To(Equal(1))
		Expect(r.stderr).To(And(ContainSubstring("[1/4] deployment/2048-game: failed: 2048-game is not a valid Application name"),
			ContainSubstring("[4/4] deployment/web: already adopted\n"), ContainSubstring("[2/2] deployment/b: adopted\n"),
			HaveSuffix("Total: 4 (2 adopted, 0 pending, 1 already adopted, 1 failed)\n")))
		expectRelease(ctx, "b")
	})

	It("ends the import of a namespace with one list of the objects that it leaves out", func(ctx SpecContext) {
		mustKubectl(ctx, "apply", "--filename="+writeFile(withCompanions), "--filename="+writeFile(withNamedPort))
		mustKubectl(ctx, "create", "deployment", "2048-game", "--image=a:1")
		mustKubectl(ctx, "expose", "deployment/2048-game", "--name=game", "--port=80")
		mustKubectl(ctx, "expose", "deployment/api", "--name=api-internal", "--port=80")
		mustKubectl(ctx, "autoscale", "deployment/api", "--name=scaler", "--max=3")
		mustKubectl(ctx, "create", "service", "externalname", "db", "--external-name=db.example")
		const list = `Not adopted, keep their manifests:
  - deployment/2048-game: its import failed
  - horizontalpodautoscaler/scaler: .+
  - service/api-internal: it selects the pods of deployment/api, .+
  - service/db: it does not belong to any Deployment
  - service/game: the import of deployment/2048-game failed
Total: 3 .+
$`
		preview := plugin(ctx, "import", "--all").stderr
		Expect(preview).To(And(MatchRegexp(list), ContainSubstring("scaler: its name differs")))
		Expect(strings.Count(preview, v1alpha1.LabelManagedBy)).To(Equal(1))
		for range 2 { // the second run finds the Applications
			Expect(plugin(ctx, "import", "--all", "--adopt", "--yes").stderr).To(MatchRegexp(list))
		}
	})

	It("prints the command to finish the adoption if no operator runs, and that command keeps the spec", func(ctx SpecContext) {
		createDeployment(ctx, "a")
		createDeployment(ctx, "web")
		Expect(env.StopOperator()).To(Succeed())
		r := plugin(ctx, "import", "--all", "--adopt", "--yes", "--timeout=300ms")
		Expect(env.MergeYAML(ctx, "author", theApplication(ctx), "{spec: {conflictPolicy: Yield}}")).To(Succeed())
		Expect(env.StartOperator(ctx)).To(Succeed())
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stderr).To(And(ContainSubstring("deployment/web: pending: timed out"), ContainSubstring("0 adopted, 2 pending")))

		Expect(commandsIn(r.stderr)).To(HaveLen(1))
		finished := paste(ctx, commandsIn(r.stderr)[0])
		Expect(finished.code).To(BeZero(), finished.stderr)
		Expect(finished.stdout).To(ContainSubstring("conflictPolicy: Yield"))
		Expect(theApplication(ctx).Spec.ConflictPolicy).To(Equal(v1alpha1.ConflictYield))
		Expect(theDeployment(ctx).Annotations).NotTo(HaveKey(v1alpha1.AnnotationAdopt))
		expectRelease(ctx, "a")
	})

	It("prints a command that takes back only the imported fields after Helm has applied them again", func(ctx SpecContext) {
		apply := func() {
			chart := strings.Replace(shop, "fieldRef: {", "fieldRef: {apiVersion: v1, ", 1) // an atomic field conflicts without its default
			Expect(kubectl(ctx, chart, "apply", "--server-side", "--field-manager=helm", "--filename=-", "--namespace="+namespace).code).To(BeZero())
		}
		apply()
		r := plugin(ctx, "import", "web", "--adopt", "--yes", asKubectl)
		apply()
		mustKubectl(ctx, "set", "env", "deployment/web", "--containers=server", "HOTFIX=1")
		Expect(commandsIn(r.stderr)).To(HaveLen(1))
		Expect(paste(ctx, commandsIn(r.stderr)[0]).code).To(BeZero())
		expectRelease(ctx, "web")
		Expect(theDeployment(ctx).ManagedFields).To(ContainElement(HaveField("Manager", "kubectl-set")))
	})

	It("does not let an unrelated Application of the same name adopt the Deployment", func(ctx SpecContext) {
		createDeployment(ctx, "web")
		applySpec(ctx, "{image: 'registry.example/other:1'}")
		r := plugin(ctx, "import", "web", "--adopt", "--yes")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring("there is an Application web already"))
		Expect(realWrites(auditStart)).To(BeEmpty())
	})

	It("advises merging two host aliases of one address, after which the import succeeds", func(ctx SpecContext) {
		createDeployment(ctx, "web")
		setAliases := func(aliases string) {
			mustKubectl(ctx, "patch", "deployment/web", "--type=merge", "--patch=spec: {template: {spec: {hostAliases: "+aliases+"}}}")
		}
		setAliases("[{ip: 192.0.2.1, hostnames: [a]}, {ip: 192.0.2.1, hostnames: [b]}]")
		Expect(plugin(ctx, "import", "web").stderr).To(And(ContainSubstring("merge them"), ContainSubstring("kubectl replace"), Not(ContainSubstring("probes"))))
		setAliases("[{ip: 192.0.2.1, hostnames: [a, b]}]")
		Expect(succeeds(ctx, "import", "web")).To(ContainSubstring("192.0.2.1"))
	})

	It("advises on a port with two names in an order that keeps the Service's endpoints", withControllers, func(ctx SpecContext) {
		const deployment = `---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}}, template: {metadata: {labels: {app: web}},
  spec: {containers: [{name: app, image: "a:1", ports: [{name: http, containerPort: 80}, {name: metrics, containerPort: 80}]}]}}}}`
		kubectlInNamespace(ctx, deployment+`
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web},
  ports: [{name: http, port: 80, targetPort: http}, {name: metrics, port: 81, targetPort: metrics}]}}`, "create", "--filename=-")
		Expect(plugin(ctx, "import", "web").stderr).To(MatchRegexp("first point Services.* at the name that stays.*kubectl replace.*delete both"))

		mustKubectl(ctx, "patch", "service/web", "--patch=spec: {ports: [{port: 81, targetPort: http}]}")
		kubectlInNamespace(ctx, strings.Replace(deployment, ", {name: metrics, containerPort: 80}", "", 1), "replace", "--filename=-")
		succeeds(ctx, "import", "web", "--adopt", "--yes")
		expectRelease(ctx, "web")
		awaitRollout(ctx)
		Eventually(ctx, readyEndpoints).Should(Equal(map[string]int32{"web/http": 80, "web/metrics": 80}))
	})

	Context("beside two Services", func() {
		BeforeEach(func(ctx SpecContext) {
			createDeployment(ctx, "web")
			mustKubectl(ctx, "expose", "deployment/web", "--port=80")
			mustKubectl(ctx, "expose", "deployment/web", "--port=81", "--name=front")
		})
		controlled := func(ctx SpecContext) string {
			return kubectlInNamespace(ctx, "", "get", "services", "--output=jsonpath={.items[?(@.metadata.ownerReferences)].metadata.name}")
		}

		It("prints a command that adopts the named Service, and can be repeated", func(ctx SpecContext) {
			preview := plugin(ctx, "import", "deployment/web", "service/front").stderr
			pasteOnlyCommand(ctx, preview)
			Expect(controlled(ctx)).To(Equal("front"))
			Expect(pasteOnlyCommand(ctx, preview).stderr).To(ContainSubstring("There is nothing to do"))
		})

		It("fails if the left-out Service is named after the adoption", func(ctx SpecContext) {
			succeeds(ctx, "import", "web", "--adopt", "--yes")
			r := plugin(ctx, "import", "deployment/web", "service/front", "--adopt", "--yes")
			Expect(r.stderr).To(ContainSubstring("keep the Service's manifest"))
			Expect(r.code).To(Equal(1))
			Expect(controlled(ctx)).To(Equal("web"))
		})

		It("can be repeated with a named Service that no Application can have", func(ctx SpecContext) {
			mustKubectl(ctx, "create", "service", "externalname", "alias", "--external-name=a.example")
			for range 2 {
				succeeds(ctx, "import", "deployment/web", "service/alias", "--adopt", "--yes")
			}
			Expect(controlled(ctx)).To(BeEmpty())
		})
	})

	It("leaves a Service to its managers while its Deployment cannot be adopted, and then adopts both", func(ctx SpecContext) {
		mustKubectl(ctx, "create", "deployment", "web", "--image=a:1", "--port=8080")
		mustKubectl(ctx, "expose", "deployment", "web", "--port=8080")
		mustKubectl(ctx, "annotate", "deployment/web", "service/web", v1alpha1.AnnotationAdopt+"=web")
		before := theService(ctx)
		applySpec(ctx, "{image: 'a:1', port: 8080, expose: ClusterIP}")
		Eventually(ctx, synced).Should(Equal(metav1.ConditionFalse))

		listed := plugin(ctx, "conflicts", "web")
		Expect(listed.stderr).To(ContainSubstring("is not adopted until the Application controls Deployment web"))
		Expect(listed.stdout).NotTo(ContainSubstring("take"))
		plugin(ctx, "take", "web", "--all", "--yes")
		Expect(theService(ctx)).To(BeComparableTo(before))

		givenSynced(ctx, `{image: 'a:1', port: 8080, expose: ClusterIP, selector: {matchLabels: {app: web}}, containerName: a, portName: ""}`)
		Expect(theService(ctx).Spec).To(BeComparableTo(before.Spec))
	})

	It("does not offer to adopt a Deployment that has another controller", func(ctx SpecContext) {
		Expect(kubectl(ctx, shop, "apply", "--filename=-", "--namespace="+namespace).code).To(BeZero())
		owner := &corev1.ConfigMap{Name: "owner", Namespace: namespace}
		Expect(env.Client.Create(ctx, owner)).To(Succeed())
		Expect(env.MergeYAML(ctx, "somebody", theDeployment(ctx),
			fmt.Sprintf("{metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: %s, controller: true}]}}", owner.UID))).To(Succeed())
		r := pluginWithInput(ctx, "y\n", "import", "deployment/web", "--adopt")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(And(ContainSubstring("deployment/web cannot be adopted: it is already controlled by ConfigMap owner"),
			Not(ContainSubstring("Proceed?"))))
		Expect(realWrites(auditStart)).To(BeEmpty())
	})

	It("keeps the objects when the adoption is reverted", func(ctx SpecContext) {
		Expect(kubectl(ctx, shop, "apply", "--filename=-", "--namespace="+namespace).code).To(BeZero())
		before := []client.Object{theDeployment(ctx), theService(ctx)}
		Expect(plugin(ctx, "import", "deployment/web", "--adopt", "--yes", asKubectl).code).To(BeZero())
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))

		By("reverting the commit, as Flux does: the former manifests are applied, and then the Application is pruned")
		reverted := kubectl(ctx, shop, "apply", "--server-side", "--force-conflicts", "--field-manager=kustomize-controller", "--filename=-",
			"--namespace="+namespace)
		Expect(reverted.code).To(BeZero(), reverted.stderr)
		app := theApplication(ctx)
		Expect(env.Client.Delete(ctx, app)).To(Succeed())
		Eventually(ctx, func(ctx context.Context) bool {
			return apierrors.IsNotFound(env.Client.Get(ctx, client.ObjectKeyFromObject(app), app))
		}).Should(BeTrue())
		for n, object := range []client.Object{theDeployment(ctx), theService(ctx)} {
			Expect(object.GetUID()).To(Equal(before[n].GetUID()))
			Expect(object.GetOwnerReferences()).To(BeEmpty(), "the garbage collector would delete an object whose owner is gone")
		}
	})

	It("adopts the remaining Deployments of a file if some are already adopted", func(ctx SpecContext) {
		manifests, file := "", filepath.Join(GinkgoT().TempDir(), "all.yaml")
		for _, name := range []string{"a", "b", "c"} {
			manifests += strings.ReplaceAll(`{apiVersion: apps/v1, kind: Deployment, metadata: {name: %}, spec: {selector: {matchLabels: {app: %}},
				template: {metadata: {labels: {app: %}}, spec: {containers: [{name: %, image: registry.example/shop}]}}}}`, "%", name) + "\n---\n"
		}
		Expect(os.WriteFile(file, []byte(manifests), 0o600)).To(Succeed())
		Expect(kubectl(ctx, manifests, "apply", "--filename=-", "--namespace="+namespace).code).To(BeZero())
		Expect(plugin(ctx, "import", "deployment/a", "--adopt", "--yes").code).To(BeZero())
		Expect(kubectl(ctx, "", "label", "deployment/c", "kustomize.toolkit.fluxcd.io/name=shop", "--namespace="+namespace).code).To(BeZero())

		r := pluginWithInput(ctx, "y\n", "import", "--filename="+file, "--adopt")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stderr).To(And(ContainSubstring("deployment/a: already adopted"), ContainSubstring("Flux keeps track of deployment/c")))
		applications := &v1alpha1.ApplicationList{}
		Expect(env.Client.List(ctx, applications, client.InNamespace(namespace))).To(Succeed())
		Expect(applications.Items).To(ConsistOf(HaveField("Name", "a"), HaveField("Name", "b"), HaveField("Name", "c")))
	})

	It("converts a file without access to a cluster", func(ctx SpecContext) {
		r := kubectl(ctx, shop, "application", "import", "--filename=-", "--kubeconfig=/dev/null")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stderr).To(ContainSubstring("If a Deployment is already running"))
		checked := kubectl(ctx, r.stdout, "apply", "--server-side", "--dry-run=server", "--filename=-", "--namespace="+namespace)
		Expect(checked.code).To(BeZero(), checked.stderr)
	})
})

var _ = Describe("The export command", func() {
	DescribeTable("prints no command that the Application's deployment tool would undo", func(ctx SpecContext, manager, metadata, step string) {
		givenSynced(ctx, "{image: 'registry.example/web:1'}")
		Expect(env.MergeYAML(ctx, manager, theApplication(ctx), "{metadata: {"+metadata+"}}")).To(Succeed())
		exported := plugin(ctx, "export", "web")
		Expect(exported.code).To(BeZero(), exported.stderr)
		Expect(exported.stderr).To(And(MatchRegexp(step), Not(ContainSubstring("kubectl "))))
	},
		Entry("for Argo CD", "argocd-controller", "labels: {a: b}", `(?s)Argo CD deploys .*deletionPolicy: Orphan.*in the background`),
		Entry("for Flux", "kustomize-controller", "labels: {a: b}", `Flux deploys .*deletionPolicy: Orphan.*\n$`),
		Entry("for Helm", "helm", helmMarks, `Helm deploys .*deletionPolicy: Orphan.*\n$`),
		Entry("for Terraform", "Terraform", "labels: {a: b}", `adopt-terraform.md#going-back`),
	)

	It("prints manifests and commands that replace an Application with plain objects, and keeps the pods", withControllers, func(ctx SpecContext) {
		givenSynced(ctx, "{image: 'registry.example/web:1', replicas: 2, port: 8080, expose: ClusterIP}")
		awaitTwoReplicas(ctx)
		before := replicaSets(ctx)
		exported := plugin(ctx, "export", "web")
		Expect(exported.code).To(BeZero(), exported.stderr)
		for _, absent := range []string{"ownerReferences", "managed-by: application-operator\n  name:", "terminationMessagePath", "clusterIP", "uid", "status"} {
			Expect(exported.stdout).NotTo(ContainSubstring(absent))
		}
		pasted := 0
		for line := range strings.Lines(exported.stderr) {
			if strings.HasPrefix(line, "  KUBECONFIG="+env.Kubeconfig()+" kubectl ") { // KUBECONFIG pins the command to this cluster
				Expect(paste(ctx, line).code).To(BeZero())
				pasted++
			}
		}
		Expect(pasted).To(Equal(2))
		Eventually(ctx, func(ctx context.Context) []metav1.OwnerReference { return theDeployment(ctx).OwnerReferences }).Should(BeEmpty())
		applied := kubectl(ctx, exported.stdout, "apply", "--server-side", "--field-manager=author", "--filename=-")
		Expect(applied.code).To(BeZero(), applied.stderr)
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeClusterIP))
		Expect(replicaSets(ctx)).To(Equal(before), "the export must not start a rollout")
	})
})
