package plugin

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	nodev1 "k8s.io/api/node/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// expectRollbackToFirstRevision rolls back, and expects the first revision's ReplicaSet to roll out again. It returns the preview.
func expectRollbackToFirstRevision(ctx context.Context, first *appsv1.Deployment, args ...string) string {
	GinkgoHelper()
	before := replicaSets(ctx)
	preview := succeeds(ctx, append([]string{"rollback", "web", "--yes"}, args...)...)
	Expect(preview).To(ContainSubstring("to revision 1 "))
	Eventually(ctx, theDeployment).Should(HaveField("Spec.Template", BeComparableTo(first.Spec.Template)))
	awaitHistory(ctx)
	Expect(replicaSets(ctx)).To(ConsistOf(before))
	return preview
}

// injectSidecar registers a webhook that adds a sidecar to Deployments and pulls their images from a mirror. It waits until the webhook is called.
func injectSidecar(ctx context.Context) {
	GinkgoHelper()
	webhook, err := env.ServeMutating(ctx, namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
		deployment := &appsv1.Deployment{}
		if json.Unmarshal(request.Object.Raw, deployment) != nil {
			return &admissionv1.AdmissionResponse{}
		}
		containers := deployment.Spec.Template.Spec.Containers
		if !slices.ContainsFunc(containers, func(c corev1.Container) bool { return c.Name == "mesh" }) {
			containers = append(containers, corev1.Container{Name: "mesh", Image: "mesh:1"})
		}
		for i := range containers {
			containers[i].Image = "mirror/" + strings.TrimPrefix(containers[i].Image, "mirror/")
		}
		patch, err := json.Marshal([]map[string]any{{"op": "add", "path": "/spec/template/spec/containers", "value": containers}})
		return &admissionv1.AdmissionResponse{Allowed: err == nil, PatchType: new(admissionv1.PatchTypeJSONPatch), Patch: patch}
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(webhook.Close)
	Eventually(ctx, func(ctx context.Context) string {
		return kubectlInNamespace(ctx, "", "create", "deployment", "probe", "--image=a:1", "--dry-run=server", "--output=yaml")
	}).Should(ContainSubstring("mirror/a:1"))
}

var _ = Describe("The rollback command", withControllers, func() {
	const (
		first = `{image: 'a:1', command: [old], env: [{name: OLD, value: x}, {name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}],
envFrom: [{configMapRef: {name: old}}], resources: {limits: {cpu: 500m}}, readinessProbe: {httpGet: {port: 80}}, livenessProbe: {exec: {command: [ok]}},
port: 80, portName: http, podAnnotations: {old: x}, serviceAccountName: old, initContainers: [{name: log, image: log, restartPolicy: Always}],
volumes: [{name: a, configMap: {name: old}}, {name: b, emptyDir: {}}, {name: c, hostPath: {path: /}}], volumeMounts: [{name: a, mountPath: /a}],
deployment: {spec: {template: {spec: {containers: [{name: proxy, image: 'p:1', ports: [{containerPort: 81}]}, {name: app, args: [old]}]}}}}}`
		second = `{image: 'a:2', env: [{name: A, value: z}, {name: NEW, value: x}], livenessProbe: {tcpSocket: {port: 80}, periodSeconds: 5},
containerName: web, podLabels: {new: x}, volumes: [{name: b, secret: {secretName: new}}],
deployment: {spec: {template: {spec: {containers: [{name: web, args: [new]}]}}}}}`
		exposed = "servicePort: 80, expose: ClusterIP"
		broken  = "image: '" + unpullableImage + ":2'"
	)

	DescribeTable("restores the previous revision until the manifest is applied again,", func(ctx SpecContext, before, after string) {
		apply := func(mode, spec string) {
			GinkgoHelper()
			applyFile(ctx, mode, spec)
			Eventually(ctx, synced).Should(BeEquivalentTo("True"))
			awaitHistory(ctx)
		}
		Expect(env.Client.Create(ctx, &corev1.ServiceAccount{Namespace: namespace, Name: "old"})).To(Succeed())
		kubectlSucceedsHere(ctx, "create", "configmap", "old")
		apply(before, first)
		firstSpec, firstDeployment := theApplication(ctx).Spec, theDeployment(ctx)
		apply(before, second)
		Expect(env.ApplyYAML(ctx, "platform", namespace, manifest("{replicas: 1}"))).To(Succeed())
		secondSpec, secondTemplate := theApplication(ctx).Spec, theDeployment(ctx).Spec.Template
		firstSpec.Replicas = secondSpec.Replicas

		Expect(expectRollbackToFirstRevision(ctx, firstDeployment)).To(showChange(".spec.image", "a:2", "a:1"))
		Expect(theApplication(ctx).Spec).To(BeComparableTo(firstSpec))
		Expect(eventsOf(ctx, "RolledBack")).To(ConsistOf(HaveField("Note", "admin rolled Application web back to revision 1")))

		apply(after, second)
		Expect(theApplication(ctx).Spec).To(BeComparableTo(secondSpec))
		Expect(theDeployment(ctx).Spec.Template).To(BeComparableTo(secondTemplate))
	},
		Entry("with client-side applies", clientSide, clientSide),
		Entry("with server-side applies", serverSide, serverSide),
		Entry("with a server-side apply after client-side applies", clientSide, serverSide),
		Entry("with a client-side apply after server-side applies", serverSide, clientSide),
	)

	DescribeTable("scales up the ReplicaSet that worked, after", func(ctx SpecContext, working string, later ...string) {
		releaseWorkingRevision(ctx, "{"+working+"}")
		spec, deployment := theApplication(ctx).Spec, theDeployment(ctx)
		for _, release := range later {
			releaseRevision(ctx, "{"+release+"}")
		}
		expectRollbackToFirstRevision(ctx, deployment)
		Expect(theApplication(ctx).Spec).To(BeComparableTo(spec))
		awaitRollout(ctx)
	},
		Entry("a failing image on another port", "image: 'a:1', port: 8080, "+exposed, broken+", port: 9090, "+exposed),
		Entry("a change of the port, its variable and its probe",
			"image: 'a:1', port: 8080, env: [{name: PORT, value: '8080'}], readinessProbe: {httpGet: {port: 8080}}, "+exposed,
			"image: 'a:1', port: 8081, env: [{name: PORT, value: '8081'}], readinessProbe: {httpGet: {port: 8081}}, "+exposed),
		Entry("a change of the number, the order and the count of the additional ports",
			"image: 'a:1', port: 8080, additionalPorts: [{name: grpc, port: 9000, servicePort: 90}, {port: 53, protocol: UDP}], "+exposed,
			broken+", port: 8080, additionalPorts: [{name: new, port: 1, servicePort: 1}, {name: grpc, port: 9001, servicePort: 90}], "+exposed),
		Entry("a field in an empty struct", "image: 'a:1', securityContext: {}", broken+", securityContext: {runAsNonRoot: true}"),
		Entry("an empty struct that the operator has left out", "image: 'a:1'", broken, broken+", securityContext: {}"),
		Entry("a change of a volume's ConfigMap", "image: 'a:1', volumes: [{name: v, configMap: {name: c-1}}]",
			"image: 'a:1', volumes: [{name: v, configMap: {name: c-2}}]"),
		Entry("two failing releases under the strategy Recreate", "image: 'a:1', deployment: {spec: {strategy: {type: Recreate}}}",
			broken+", deployment: {spec: {strategy: {type: Recreate}}}", broken+", args: [a], deployment: {spec: {strategy: {type: Recreate}}}"),
	)

	It("looks past a restart, shows the history, and finds a reused ReplicaSet by its former number", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'a:1'}")
		releaseWorkingRevision(ctx, "{image: 'a:2'}")
		releaseWorkingRevision(ctx, "{image: 'a:1'}")
		Expect(succeeds(ctx, "rollback", "web", "--to-revision=1", "--yes")).To(ContainSubstring("needs no change"))
		releaseWorkingRevision(ctx, "{image: 'a:2'}")
		kubectlSucceedsHere(ctx, "rollout", "restart", "deployment/web")
		awaitHistory(ctx)

		Expect(succeeds(ctx, "status", "web")).To(MatchRegexp(`REVISION .*\n1 .* a:1\n2 .* a:2\n`))
		Expect(succeeds(ctx, "rollback", "web", "--yes")).To(And(MatchRegexp(`\n3 .* a:1 +chosen\n`), ContainSubstring("restartedAt")))
		Expect(theApplication(ctx).Spec).To(BeComparableTo(v1alpha1.ApplicationSpec{Image: "a:1"}))
	})

	It("leaves the changes of admission out of the spec", func(ctx SpecContext) {
		injectSidecar(ctx)
		releaseWorkingRevision(ctx, "{image: 'a:1'}")
		deployment := theDeployment(ctx)
		releaseRevision(ctx, "{image: 'a:2', args: [a]}")
		expectRollbackToFirstRevision(ctx, deployment)
		Expect(theApplication(ctx).Spec).To(BeComparableTo(v1alpha1.ApplicationSpec{Image: "a:1"}))
	})

	It("removes a field that a kubectl command shares with the spec", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'a:1'}")
		deployment := theDeployment(ctx)
		kubectlSucceedsHere(ctx, "set", "env", "deployment/web", "DEBUG=1")
		releaseRevision(ctx, "{image: 'a:1', env: [{name: DEBUG, value: '1'}]}")
		expectRollbackToFirstRevision(ctx, deployment)
	})

	It("needs only to patch the Application, and to read its Deployment and ReplicaSets", func(ctx SpecContext) {
		allow(ctx, "releaser",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"get", "patch"}},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"get"}},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"replicasets"}, Verbs: []string{"list"}})
		releaseWorkingRevision(ctx, "{image: 'a:1', port: 8080, podLabels: {a: b}, envFrom: [{secretRef: {name: keys}}], "+exposed+"}")
		deployment := theDeployment(ctx)
		releaseRevision(ctx, "{image: 'a:2', port: 9090, "+exposed+"}")
		Eventually(ctx, func(ctx context.Context) int {
			return kubectl(ctx, "", "auth", "can-i", "list", "replicasets", "--as=releaser", "--namespace="+namespace).code
		}).Should(BeZero())
		Expect(plugin(ctx, "rollback", "web", "--dry-run=client", "--as=releaser").stderr).To(ContainSubstring("was not checked: Secret keys"))
		expectRollbackToFirstRevision(ctx, deployment, "--as=releaser")
	})

	It("refuses a revision whose ConfigMap, PriorityClass or RuntimeClass was deleted, unless the user names it", func(ctx SpecContext) {
		needed := []client.Object{
			configMap("old"),
			&schedulingv1.PriorityClass{Name: namespace},
			&nodev1.RuntimeClass{Name: namespace, Handler: "runc"},
		}
		for _, object := range needed {
			Expect(env.Client.Create(ctx, object)).To(Succeed())
		}
		releaseWorkingRevision(ctx, "{image: 'a:1', envFrom: [{configMapRef: {name: old}}, {secretRef: {name: extra, optional: true}}], "+
			"priorityClassName: "+namespace+", deployment: {spec: {template: {spec: {runtimeClassName: "+namespace+"}}}}}")
		releaseWorkingRevision(ctx, "{image: 'a:2'}")
		Expect(succeeds(ctx, "rollback", "web", "--dry-run=client")).To(ContainSubstring("to revision 1 "))
		kubectlSucceedsHere(ctx, "create", "rolebinding", "admin", "--clusterrole=cluster-admin", "--user=tenant")
		Eventually(ctx, func(ctx context.Context) result {
			return plugin(ctx, "rollback", "web", "--dry-run=client", "--as=tenant")
		}).
			Should(WithTransform(func(r result) string { return fmt.Sprint(r.code, r.stderr) }, MatchRegexp("^0Warning: .*not checked: PriorityClass")))
		for _, object := range needed {
			Expect(env.Client.Delete(ctx, object)).To(Succeed())
		}

		r := plugin(ctx, "rollback", "web", "--yes")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring("missing objects: PriorityClass %[1]s, RuntimeClass %[1]s, ConfigMap old. ", namespace))
		Expect(realWrites(auditStart)).To(BeEmpty())
		r = plugin(ctx, "rollback", "web", "--to-revision=1", "--yes")
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stderr).To(MatchRegexp("Warning: .*ConfigMap old"))
	})

	It("refuses a revision that another manager's port of the Service would not reach", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'a:1', port: 8080, "+exposed+"}")
		releaseWorkingRevision(ctx, "{image: 'a:2', port: 9090, "+exposed+"}")
		edit(ctx, "monitoring", theService(ctx), "{spec: {ports: [{name: metrics, port: 81, targetPort: 9090}]}}")
		r := plugin(ctx, "rollback", "web", "--yes")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring(`.spec.ports[port=81,protocol="TCP"] of Service web targets the container port 9090`))
		Expect(realWrites(auditStart)).To(BeEmpty())
	})

	It("restores a manual hotfix that blocked a rollout, and the next spec change rolls out", func(ctx SpecContext) {
		releaseRevision(ctx, "{image: 'a:1'}")
		hotfix(ctx)
		applySpec(ctx, "{image: 'a:broken'}")
		awaitConflicts(ctx)
		kubectlInNamespace(ctx, "", "rollout", "status", "deployment/web")
		for _, command := range commandsIn(succeeds(ctx, "rollback", "web", "--yes")) {
			Expect(paste(ctx, command).code).To(BeZero(), command)
		}
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:2"))
		Expect(replicaSets(ctx)).To(HaveLen(2))
		expectNextRelease(ctx, "")
	})

	It("previews the revision that still has pods, and writes only after confirmation", func(ctx SpecContext) {
		applySpec(ctx, "{image: 'a:1', env: [{name: TOKEN, value: hunter2}]}")
		awaitRollout(ctx)
		nothing := plugin(ctx, "rollback", "web")
		Expect(nothing.code).To(Equal(1))
		Expect(nothing.stderr).To(ContainSubstring("no earlier revision"))
		releaseRevision(ctx, "{image: '"+unpullableImage+":2'}")
		releaseRevision(ctx, "{image: '"+unpullableImage+":3', port: 80}")
		Expect(env.MergeYAML(ctx, "flux", theApplication(ctx), "{metadata: {labels: {kustomize.toolkit.fluxcd.io/name: shop}}}")).To(Succeed())

		r := plugin(ctx, "rollback", "web", "--dry-run=server", "--redact")
		Expect(r.code).To(BeZero())
		Expect(r.stdout).To(And(ContainSubstring("to revision 1"), showChange(".spec.port", "80", "<none>"),
			ContainSubstring("TOKEN"), Not(ContainSubstring("hunter2"))))
		Expect(r.stderr).To(ContainSubstring("Flux tracks Application web"))
		Expect(succeeds(ctx, "rollback", "web", "--to-revision=2", "--dry-run=client")).To(ContainSubstring(unpullableImage + ":2"))
		Expect(plugin(ctx, "rollback", "web", "--to-revision=9").stderr).To(ContainSubstring("kubectl rollout history deployment/web"))
		Expect(pluginWithInput(ctx, "n\n", "rollback", "web").code).To(Equal(1))
		Expect(realWrites(auditStart)).To(BeEmpty())

		prompt := runUntilPrompt(ctx, "rollback", "web")
		applySpec(ctx, "{image: 'a:4'}")
		Expect(prompt.reply("y").stderr).To(ContainSubstring("changed after the preview"))
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:4"))
	})

	DescribeTable("refuses after kubectl rollout undo, shows both values, and prints a command for each",
		func(ctx SpecContext, policy string, choice int, want string) {
			releaseWorkingRevision(ctx, "{image: 'a:1', conflictPolicy: "+policy+"}")
			releaseWorkingRevision(ctx, "{image: 'a:2', conflictPolicy: "+policy+"}")
			kubectlSucceedsHere(ctx, "rollout", "undo", "deployment/web")
			awaitConflicts(ctx)
			awaitReplicaSet(ctx)

			refused := plugin(ctx, "rollback", "web", "--yes")
			Expect(refused.code).To(Equal(1))
			Expect(refused.stderr).To(MatchRegexp(`is "a:1", .* the spec has "a:2"`))
			commands := commandsIn(refused.stderr)
			Expect(commands).To(HaveLen(2))
			chosen := paste(ctx, commands[choice])
			Expect(chosen.code).To(BeZero(), chosen.stderr)
			for _, next := range commandsIn(chosen.stdout) {
				Expect(paste(ctx, next).code).To(BeZero(), next)
			}
			awaitRollout(ctx)
			Expect(theApplication(ctx).Spec.Image).To(Equal(want))
			Expect(theContainer(ctx).Image).To(Equal(want))
			expectNextRelease(ctx, "conflictPolicy: "+policy)
		},
		Entry("the first command keeps the running image under Abort", "Abort", 0, "a:1"),
		Entry("the first command keeps the running image under Yield", "Yield", 0, "a:1"),
		Entry("the second command deploys the spec's image", "Abort", 1, "a:2"),
	)

	It("prints the command that completes the spec if it has skipped a yielded image", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'a:1', conflictPolicy: Yield}")
		releaseWorkingRevision(ctx, "{image: 'a:2', env: [{name: BUG, value: 'on'}], conflictPolicy: Yield}")
		kubectlSucceedsHere(ctx, "set", "image", "deployment/web", "app=a:1")
		awaitConflicts(ctx)
		awaitReplicaSet(ctx)

		commands := commandsIn(succeeds(ctx, "rollback", "web", "--to-revision=1", "--yes"))
		keep := commands[len(commands)-1]
		Expect(keep).To(HavePrefix("kubectl application keep web"))
		Expect(paste(ctx, keep).code).To(BeZero())
		Expect(theApplication(ctx).Spec).To(And(HaveField("Image", "a:1"), HaveField("Env", BeEmpty())))
		expectNextRelease(ctx, "conflictPolicy: Yield")
	})

	It("skips fields that other managers own, and removes the shared ownership left by kubectl set", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'a:1'}")
		kubectlSucceedsHere(ctx, "set", "image", "deployment/web", "app=a:2")
		awaitConflicts(ctx)
		awaitReplicaSet(ctx)
		unchanged := plugin(ctx, "rollback", "web", "--yes")
		Expect(unchanged.code).To(Equal(1))
		Expect(unchanged.stderr).To(And(ContainSubstring(`"kubectl-set"`), ContainSubstring("kubectl application take web")))
		Expect(succeeds(ctx, "rollback", "web", "--to-revision=1", "--yes")).To(And(
			ContainSubstring(`skipped: owned by "kubectl-set"`), ContainSubstring("kubectl application take web")))
		Expect(realWrites(auditStart)).To(BeEmpty())

		givenSynced(ctx, "{image: 'a:2', hotfixPolicy: Share}")
		kubectlSucceedsHere(ctx, "set", "env", "deployment/web", "DEBUG=1")
		Expect(succeeds(ctx, "rollback", "web", "--to-revision=1", "--yes")).To(And(
			ContainSubstring(`one-time claims of "kubectl-set"`), ContainSubstring(`env[name="DEBUG"]`)))
		awaitRollout(ctx)
		Expect(theApplication(ctx).Spec.Env).To(BeEmpty())
		Expect(theContainer(ctx)).To(And(HaveField("Image", "a:1"), HaveField("Env", ConsistOf(corev1.EnvVar{Name: "DEBUG", Value: "1"}))))
		givenSynced(ctx, "{image: 'a:3'}")
		Expect(theContainer(ctx).Image).To(Equal("a:3"))
	})
})

var _ = It("A rollback warns in one line of the ConfigMaps and Secrets that were written since its revision", withControllers, func(ctx SpecContext) {
	const uses = `envFrom: [{configMapRef: {name: edited}}, {configMapRef: {name: labelled}}, {configMapRef: {name: earlier}},
		{secretRef: {name: keys, optional: true}}, {secretRef: {name: absent, optional: true}}]}`
	change := func(object string) { mustKubectl(ctx, "patch", object, `--patch={"data": {"a": "bmV3"}}`) }
	awaitNextSecond := func() { // timestamps have whole seconds
		Eventually(ctx, time.Now).Should(BeTemporally(">", time.Now().Truncate(time.Second).Add(time.Second)))
	}
	for _, name := range []string{"edited", "labelled", "earlier", "unused"} {
		mustKubectl(ctx, "create", "configmap", name, "--from-literal=a=old")
	}
	mustKubectl(ctx, "create", "secret", "generic", "keys", "--from-literal=a=old")

	By("editing a ConfigMap between two rollouts of the same ReplicaSet")
	releaseWorkingRevision(ctx, "{image: a:1, "+uses)
	releaseWorkingRevision(ctx, "{image: a:2, "+uses)
	awaitNextSecond()
	change("configmap/earlier")
	releaseWorkingRevision(ctx, "{image: a:1, "+uses)
	releaseRevision(ctx, "{image: '"+unpullableImage+"', "+uses)
	Expect(plugin(ctx, "rollback", "web", "--dry-run=client").stderr).To(BeEmpty())

	By("editing objects after the last rollout")
	awaitNextSecond()
	change("configmap/edited")
	change("configmap/unused")
	change("secret/keys")
	mustKubectl(ctx, "label", "configmap/labelled", "a=b")
	namesChanges := MatchRegexp(`Warning: .*does not restore.*were written since.*perhaps only their labels: ConfigMap edited at \S+Z, Secret keys at \S+Z\. `)
	Expect(plugin(ctx, "rollback", "web", "--dry-run=client").stderr).To(namesChanges)
	Expect(plugin(ctx, "wait", "web", "--rollback-on-failure", "--timeout=1s").stderr).To(namesChanges)
})
