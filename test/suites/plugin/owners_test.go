package plugin

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/suite"
)

const (
	byOperator = "application-operator Apply"
	byEnvtool  = "envtool Update"
	byDNS      = "dns Apply"
)

var _ = Describe("The owners command", suite.Core, func() {
	const app = `.spec.template.spec.containers[name="app"]`

	It("reports the exact owners of items in keyed lists, from the cluster, a file and a pipe", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:1", replicas: 1, port: 53, expose: ClusterIP, args: [serve], env: [{name: A, value: "1"}, {name: C, value: "3"}]}`)
		edit(ctx, "envtool", theDeployment(ctx), `{metadata: {annotations: {example.com/a.b: x}, finalizers: [example.com/hold]},
			spec: {template: {spec: {tolerations: [{key: a, operator: Exists}], containers: [{name: app, env: [{name: B, value: "2"}]}]}}}}`)
		edit(ctx, "envtool", theDeployment(ctx), `{metadata: {finalizers: null}}`)
		// This uses an apply, because a strategic merge patch would treat 53/UDP and 53/TCP as the same port.
		Expect(env.ApplyYAML(ctx, "dns", namespace, `{apiVersion: apps/v1, kind: Deployment, metadata: {name: web},
			spec: {template: {spec: {containers: [{name: app, ports: [{containerPort: 53, protocol: UDP}]}]}}}}`)).To(Succeed())
		Expect(env.ApplyYAML(ctx, "dns", namespace, `{apiVersion: v1, kind: Service, metadata: {name: web},
			spec: {ports: [{port: 53, protocol: UDP, name: udp, targetPort: 53}]}}`)).To(Succeed())
		// Changing the value makes envtool the owner of the value, while the operator still owns the list item.
		edit(ctx, "envtool", theDeployment(ctx), `{spec: {template: {spec: {containers: [{name: app, env: [{name: C, value: theirs}]}]}}}}`)
		scale(ctx, "hpa", 2)

		fromCluster := listOwners(ctx, "web")
		Expect(fromCluster.ownersOf("Deployment")).To(And(
			HaveKeyWithValue(app+`.env[name="A"]`, ConsistOf(byOperator)),
			HaveKeyWithValue(app+`.env[name="A"].value`, ConsistOf(byOperator)),
			HaveKeyWithValue(app+`.env[name="B"]`, ConsistOf(byEnvtool)),
			HaveKeyWithValue(app+`.env[name="B"].value`, ConsistOf(byEnvtool)),
			HaveKeyWithValue(app+`.env[name="C"]`, ConsistOf(byOperator)),
			HaveKeyWithValue(app+`.env[name="C"].name`, ConsistOf(byOperator)),
			HaveKeyWithValue(app+`.env[name="C"].value`, ConsistOf(byEnvtool)),
			HaveKeyWithValue(app+`.ports[containerPort=53,protocol="TCP"]`, ConsistOf(byOperator)),
			HaveKeyWithValue(app+`.ports[containerPort=53,protocol="UDP"]`, ConsistOf(byDNS)),
			HaveKeyWithValue(app+`.args`, ConsistOf(byOperator)),
			HaveKeyWithValue(`.spec.selector`, ConsistOf(byOperator)),
			HaveKeyWithValue(`.spec.template.spec.tolerations`, ConsistOf(byEnvtool)),
			HaveKeyWithValue(`.metadata.annotations.example.com/a.b`, ConsistOf(byEnvtool)),
			HaveKeyWithValue(`.spec.replicas`, ConsistOf("hpa Update scale")),
			HaveKeyWithValue(`.spec.revisionHistoryLimit`, BeEmpty()),
			HaveKeyWithValue(app+`.imagePullPolicy`, BeEmpty()),
		))
		Expect(fromCluster.ownersOf("Service")).To(And(
			HaveKeyWithValue(`.spec.ports[port=53,protocol="TCP"].targetPort`, ConsistOf(byOperator)),
			HaveKeyWithValue(`.spec.ports[port=53,protocol="UDP"].targetPort`, ConsistOf(byDNS)),
			HaveKeyWithValue(`.spec.selector`, ConsistOf(byOperator)),
			HaveKeyWithValue(`.spec.clusterIP`, BeEmpty()),
		))

		By("reading the same from files and from a pipe")
		for _, format := range []string{"yaml", "json"} {
			var saved string
			Eventually(func(g Gomega) { // the Deployment's status changes during the rollout
				saved = kubectl(ctx, "", "get", "deployment/web", "service/web", "--namespace="+namespace,
					"--show-managed-fields", "--output="+format).stdout
				piped := pluginWithInput(ctx, saved, "owners", "--filename=-", "--output=json")
				g.Expect(readOwners(piped.stdout).ownersOf("Deployment")).To(Equal(listOwners(ctx, "deployment/web").ownersOf("Deployment")))
			}).Should(Succeed())
			file := filepath.Join(GinkgoT().TempDir(), "saved."+format)
			Expect(os.WriteFile(file, []byte(saved), 0o600)).To(Succeed())
			Expect(listOwners(ctx, "--filename="+file).ownersOf("Service")).To(Equal(fromCluster.ownersOf("Service")))
		}
	})

	It("reports the exact owners of the Application's own spec and status fields", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:1", env: [{name: A, value: "1"}], readinessProbe: {grpc: {port: 8080}}}`)
		Expect(env.MergeYAML(ctx, "envtool", theApplication(ctx),
			`{metadata: {finalizers: [example.com/hold]}, spec: {env: [{name: A, value: "1"}, {name: B, value: "2"}]}}`)).To(Succeed())
		DeferCleanup(func(ctx SpecContext) {
			Expect(env.MergeYAML(ctx, "envtool", theApplication(ctx), `{metadata: {finalizers: null}}`)).To(Succeed())
		})

		Expect(listOwners(ctx, "web", "--object=application").ownersOf("Application")).To(And(
			HaveKeyWithValue(`.spec.env[name="A"].value`, ConsistOf("author Apply")),
			HaveKeyWithValue(`.spec.env[name="B"].value`, ConsistOf(byEnvtool)),
			HaveKeyWithValue(`.metadata.finalizers[="example.com/hold"]`, ConsistOf(byEnvtool)),
			HaveKeyWithValue(`.spec.readinessProbe.grpc.service`, BeEmpty()), // a default of the CRD
			HaveKeyWithValue(`.status.phase`, ConsistOf("application-operator-status Apply status")),
		))
		Eventually(func() map[string][]string {
			return listOwners(ctx, "web", "--object=status").ownersOf("Application")
		}).Should(And(
			HaveKeyWithValue(`.status.conditions[type="Synced"].reason`, ConsistOf("application-operator-status Apply status")),
			Not(HaveKey(HavePrefix(".spec"))),
		))
	})

	It("prints the object as valid YAML, with the owners in comments", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:1", replicas: 1}`)
		scale(ctx, "hpa", 2)
		awaitConflicts(ctx)
		output := succeeds(ctx, "owners", "web", "--object=deployment")
		Expect(output).To(MatchRegexp(`(?m)^  replicas: 2 +# hpa \(Update scale\)$`))
		Expect(output).To(MatchRegexp(`(?m)^        image: registry.example/web:1 +# application-operator \(Apply, \d+\w+\)$`))
		Expect(output).To(MatchRegexp(`(?m)^  revisionHistoryLimit: 10 +# nobody$`))
		Expect(output).NotTo(ContainSubstring("\x1b"))
		var printed struct {
			Spec struct{ Replicas int }
		}
		Expect(yaml.Unmarshal([]byte(output), &printed)).To(Succeed())
		Expect(printed.Spec.Replicas).To(Equal(2))

		By("asking for one manager and one field")
		Expect(succeeds(ctx, "owners", "web", "--manager=hpa")).To(HaveSuffix("\nspec:\n  replicas: 2  # hpa (Update scale)\n"))
		Expect(succeeds(ctx, "owners", "web", "--field=.spec.replicas")).To(HaveSuffix("\nspec:\n  replicas: 2  # hpa (Update scale)\n"))

		By("printing an HTML page that lists the conflict")
		page := succeeds(ctx, "owners", "web", "--output=html")
		Expect(page).To(ContainSubstring(`<code>.spec.replicas</code></a> <small>deployment/web</small></td>` +
			`<td data-is="wanted"><code>1</code></td><td data-is="live"><code><b>2</b></code></td><td>hpa (Update, scale)</td>`))
	})

	It("hides the values of variables and Secrets with --redact and in HTML", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:1", env: [{name: A, value: "s3cr3t"}]}`)
		Expect(env.Client.Create(ctx, &corev1.Secret{Name: "pool", Namespace: namespace,
			StringData: map[string]string{"password": "s3cr3t"}})).To(Succeed())
		Expect(succeeds(ctx, "owners", "web")).To(ContainSubstring("s3cr3t"))
		for _, hidden := range [][]string{{"web", "--redact"}, {"web", "--output=html"}, {"web", "--object=application", "--redact"}, {"secret/pool", "--redact"}, {"secret/pool", "--output=html"}} {
			output := succeeds(ctx, append([]string{"owners"}, hidden...)...)
			Expect(output).NotTo(Or(ContainSubstring("s3cr3t"), ContainSubstring("czNjcjN0")), "%v", hidden)
		}
	})

	It("hides the data of a Secret with each filter and format, unless --redact=false is given", func(ctx SpecContext) {
		const encoded = "czNjcjN0"
		kubectlInNamespace(ctx, "{apiVersion: v1, kind: Secret, metadata: {name: pool}, data: {password: "+encoded+"}}", "apply", "--filename=-")
		file := writeFile(kubectlInNamespace(ctx, "", "get", "secrets", "--output=yaml", "--show-managed-fields"))
		for _, source := range []string{"secret/pool", "--filename=" + file, "--type=secrets"} {
			for _, view := range []string{"--output=json", "--output=yaml --field=.data", "--output=json --manager=kubectl*", "--field=.data.password"} {
				args := append([]string{"owners", source}, strings.Fields(view)...)
				Expect(succeeds(ctx, args...)).To(And(ContainSubstring("password"), Not(ContainSubstring(encoded))), "%v", args)
			}
		}
		Expect(succeeds(ctx, "owners", "secret/pool", "--output=html", "--field=.data")).NotTo(ContainSubstring(encoded))
		Expect(succeeds(ctx, "owners", "secret/pool", "--redact=false")).To(ContainSubstring(encoded))
	})

	It("prints an error with the next step if it cannot read the object", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:1"}`)
		for _, test := range []struct {
			args []string
			want string
		}{
			{[]string{"owners", "absent"}, `applications.application.mycompany.io "absent" not found in namespace "` + namespace + `": list the existing objects with "kubectl get applications.application.mycompany.io --namespace=` + namespace + `"`},
			{[]string{"owners", "web", "--object=service"}, "there is no Service of Application web, because its spec does not set expose"},
			{[]string{"owners", "gizmo/web"}, `this cluster does not serve gizmo: list the served resources with "kubectl api-resources"`},
			{[]string{"owners", "node/absent"}, `nodes "absent" not found: list the existing objects with "kubectl get nodes"`},
			{[]string{"owners", "web", "--as=nobody"}, `you may not get applications.application.mycompany.io in namespace "` + namespace + `": ask for a role that allows the verb "get" on the resource "applications" of API group "application.mycompany.io"`},
			{[]string{"owners", "deployment/web", "--as=nobody"}, `you may not get deployments.apps in namespace "` + namespace + `"`},
			{[]string{"owners", "web", "--server=https://127.0.0.1:1"}, "the API server at 127.0.0.1:1 does not respond: check that it is running and that --context selects the right cluster"},
		} {
			r := plugin(ctx, test.args...)
			Expect(r.code).To(Equal(1))
			Expect(r.stdout).To(BeEmpty())
			Expect(r.stderr).To(HavePrefix("error: " + test.want))
		}
	})
})

var _ = Describe("On objects of any kind,", func() {
	It("the owners command with --type finds a manually edited object in a list of several pages", func(ctx SpecContext) {
		for i := range 120 {
			Expect(env.ApplyYAML(ctx, "git", namespace,
				fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: c%d, labels: {tier: a}}, data: {a: x}}", i))).To(Succeed())
		}
		Expect(env.ApplyYAML(ctx, "git", namespace, configMapManifest("{a: x}"))).To(Succeed())
		edit(ctx, "kubectl-edit", get(ctx, &corev1.ConfigMap{}), "{data: {a: edited}}")

		table := succeeds(ctx, "owners", "--type=cm", "--manager=kubectl*", "--output=table")
		Expect(table).To(MatchRegexp(`^OBJECT +MANAGER +OPERATION +AGE +FIELDS\nconfigmap/web +kubectl-edit +Update +\w+ +\.data\.a\n$`))
		Expect(succeeds(ctx, "owners", "--type=cm", "-A", "--manager=*-edit", "--output=table")).To(MatchRegexp(namespace + " +configmap/web"))
		Expect(strings.Count(succeeds(ctx, "owners", "--type=cm", "-l", "tier=a", "--output=table"), "configmap/")).To(Equal(120))
		Expect(listOwners(ctx, "--type=cm", "--manager=git").Items).To(HaveLen(120))
		Expect(listOwners(ctx, "--type=cm", "--manager=unknown").Items).To(BeEmpty())
	})
})
