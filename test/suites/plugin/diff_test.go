package plugin

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

const handedOver = `.spec.replicas keeps its value, which "application-operator-handover" owns until another manager writes it: 2`

var _ = Describe("The diff command", suite.Core, func() {
	diffFile := func(ctx context.Context, spec string, args ...string) result {
		GinkgoHelper()
		return pluginWithInput(ctx, manifest(spec), append([]string{"diff", "--filename=-", "--field-manager=author"}, args...)...)
	}

	suite.AfterEachAttempt(func() {
		Expect(realWrites(auditStart, cluster.Except(cluster.OnResource("events")))).To(BeEmpty(), "diff must not change the cluster")
	})

	It("exits with 0 and prints nothing if nothing would change", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		for _, r := range []result{plugin(ctx, "diff", "web"), diffFile(ctx, ourSpec)} {
			Expect(r).To(Equal(result{}))
		}
	})

	// Each prediction is checked by applying the spec: the diff must then be empty, and each added line must be in the
	// live objects. An expected text that starts with "not: " must be absent from the diff.
	DescribeTable("predicts the result of", func(ctx SpecContext, before, after string, expected ...string) {
		givenSynced(ctx, before)
		r := diffFile(ctx, after)
		Expect(r.code).To(Equal(1), r.stderr)
		for _, text := range expected {
			if absent, found := strings.CutPrefix(text, "not: "); found {
				Expect(r.stdout).NotTo(ContainSubstring(absent))
				continue
			}
			Expect(r.stdout).To(ContainSubstring(text))
		}
		givenSynced(ctx, after)
		Eventually(ctx, func(ctx context.Context) result { return diffFile(ctx, after) }).Should(Equal(result{}))
		live := kubectl(ctx, "", "get", "deployment,service", "--output=yaml", "--namespace="+namespace).stdout
		for line := range strings.Lines(r.stdout) {
			if added, found := strings.CutPrefix(line, "+ "); found {
				Expect(live).To(ContainSubstring(strings.TrimSpace(added)))
			}
		}
	},
		Entry("a new image", ourSpec, strings.Replace(ourSpec, "web:ours", "web:next", 1),
			"deployment/web in namespace ", " would be changed\n", "\n-        image: registry.example/web:ours\n+        image: registry.example/web:next\n", "not: released", "not: service/web", "not: resourceVersion"),
		Entry("emptying a struct", "{image: a, securityContext: {runAsUser: 1}}", "{image: b, securityContext: {capabilities: {}}}",
			"\n-          runAsUser: 1\n", "\n+          capabilities: {}\n"),
		Entry("adding an empty struct beside a change outside the pods", "{image: a}", "{image: a, securityContext: {}, minReadySeconds: 5}",
			"\n+  minReadySeconds: 5\n", "not: securityContext"),
		Entry("adding a Service", ourSpec, strings.Replace(ourSpec, "}]}", "}], port: 80, expose: NodePort}", 1),
			"# service/web in namespace ", " would be created\n", "\n@@ -0,0 +1,", "\n+  type: NodePort\n", "not: clusterIP", "not: nodePort"),
		Entry("removing the Service", "{image: 'registry.example/web:1', port: 80, expose: ClusterIP}", "{image: 'registry.example/web:1', port: 80}",
			"# service/web in namespace ", " would be deleted\n", "\n-  type: ClusterIP\n", "not: deployment/web"),
		Entry("removing replicas from the spec, which keeps the live count", ourSpec, strings.Replace(ourSpec, "replicas: 2, ", "", 1), "released: "+handedOver, "not: replicas: 1"),
		Entry("changing the port", "{image: a, port: 80, expose: ClusterIP}", "{image: a, port: 90, expose: ClusterIP}",
			`released: .spec.ports[port=80,protocol="TCP"] is removed`, "not: targetPort is removed"),
		Entry("removing a variable", ourSpec, "{image: 'registry.example/web:ours', replicas: 2, env: [{name: FIRST, value: x}]}",
			`released: `+modeField+" is removed\n", "\n-        - name: MODE\n"),
		Entry("a strategy type that excludes the defaulted rollingUpdate", ourSpec, strings.Replace(ourSpec, "replicas: 2", "replicas: 3, deployment: {spec: {strategy: {type: Recreate}}}", 1),
			"\n-  replicas: 2\n+  replicas: 3\n", "\n-    rollingUpdate:\n", "\n+    type: Recreate\n"),
		Entry("removing a node port, which the API server then allocates", "{image: a, port: 80, expose: NodePort, nodePort: 30023}",
			"{image: a, port: 81, portName: http, expose: NodePort, servicePort: 80}", ".nodePort is allocated by the API server\n", "not: falls back", "not: +    nodePort"),
		Entry("removing a field that the API server then defaults", strings.Replace(ourSpec, "replicas", "imagePullPolicy: Never, replicas", 1), ourSpec,
			`imagePullPolicy falls back to the API server's default: "IfNotPresent"`, "\n-        imagePullPolicy: Never\n+        imagePullPolicy: IfNotPresent\n"),
	)

	It("predicts the new count when replicas is removed from the spec and later set again", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		givenSynced(ctx, strings.Replace(ourSpec, "replicas: 2, ", "", 1))
		r := diffFile(ctx, strings.Replace(ourSpec, "replicas: 2", "replicas: 4", 1))
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stdout).To(ContainSubstring("\n-  replicas: 2\n+  replicas: 4\n"))
	})

	It("predicts the removal of unowned fields that are mutually exclusive with desired fields", func(ctx SpecContext) {
		givenSynced(ctx, "{image: 'registry.example/web:1', port: 8080}")
		edit(ctx, "gone", theDeployment(ctx), `{spec: {template: {spec: {containers: [{name: app,
 env: [{name: MODE, valueFrom: {fieldRef: {fieldPath: metadata.name}}}], livenessProbe: {exec: {command: ["true"]}}}]}}}}`)
		// The Deployment controller may be writing, too.
		Expect(retry.RetryOnConflict(retry.DefaultBackoff, func() error {
			deployment := theDeployment(ctx)
			deployment.ManagedFields = slices.DeleteFunc(deployment.ManagedFields,
				func(e metav1.ManagedFieldsEntry) bool { return e.Manager == "gone" })
			return env.Client.Update(ctx, deployment)
		})).To(Succeed())

		const after = "{image: 'registry.example/web:1', port: 8080, env: [{name: MODE, value: next}], livenessProbe: {tcpSocket: {port: app}}}"
		r := diffFile(ctx, after)
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stdout).To(And(ContainSubstring("\n-          valueFrom:\n"), ContainSubstring("\n+          value: next\n"),
			ContainSubstring("\n-          exec:\n"), ContainSubstring("\n+          tcpSocket:\n")))
		givenSynced(ctx, after)
		Expect(diffFile(ctx, after)).To(Equal(result{}))
		Expect(theContainer(ctx).Env).To(HaveExactElements(HaveField("ValueFrom", BeNil())))
	})

	It("predicts the creation of all children of a new Application", func(ctx SpecContext) {
		r := diffFile(ctx, "{image: 'registry.example/web:1', port: 80, expose: ClusterIP}")
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stdout).To(And(ContainSubstring("# deployment/web in namespace "+namespace+" would be created\n"),
			ContainSubstring("# service/web in namespace "+namespace+" would be created\n"), Not(ContainSubstring("uid:"))))
	})

	It("reports that a conflict blocks the update of a child under Abort", func(ctx SpecContext) {
		scaled.setUp(ctx, ourSpec)
		blocked := "# deployment/web in namespace " + namespace + " would be left as it is, because updates are blocked by conflicts, under conflictPolicy Abort\n" +
			"#   conflict: .spec.replicas is 1, desired 2, owned by \"kubectl\" (Update, subresource scale)\n"

		stored := plugin(ctx, "diff", "web")
		Expect(stored.code).To(Equal(1), stored.stderr)
		Expect(stored.stdout).To(Equal(blocked + "#   to see the remedies: kubectl application conflicts web --namespace=" + namespace + "\n"))

		By("omitting that command for a file, because it knows only the stored spec")
		file := diffFile(ctx, strings.Replace(ourSpec, "web:ours", "web:next", 1), "--server-side")
		Expect(file.code).To(Equal(2), file.stderr)
		Expect(file.stdout).To(Equal("# Application " + namespace + "/web, assuming \"kubectl apply --server-side --field-manager=author\"\n" + blocked))
	})

	It("predicts that the operator delays a Deployment's update until its Service can be updated", func(ctx SpecContext) {
		const spec = "{image: 'registry.example/web:1', port: 8080, expose: ClusterIP}"
		const next = "{image: 'registry.example/web:2', port: 8080, portName: http, expose: ClusterIP}"
		const waits = "is not updated until the Service can follow"
		givenSynced(ctx, spec)
		service := &corev1.Service{Namespace: namespace, Name: "web"}
		Expect(env.MergeYAML(ctx, "kubectl-patch", service, "{spec: {type: NodePort}}")).To(Succeed())

		r := diffFile(ctx, next)
		Expect(r.code).To(Equal(2), r.stderr)
		Expect(r.stdout).To(And(ContainSubstring(waits), Not(ContainSubstring("web:2"))))
		applySpec(ctx, next)
		Eventually(ctx, func(ctx context.Context) string {
			return kubectl(ctx, "", "get", "appl/web", "--output=jsonpath={.status.message}", "--namespace="+namespace).stdout
		}).Should(ContainSubstring(waits))
	})

	It("shows the applied changes and the yielded fields under Yield", func(ctx SpecContext) {
		scaled.setUp(ctx, ourSpec)
		r := diffFile(ctx, strings.Replace(ourSpec, "replicas: 2", "replicas: 3, imagePullPolicy: Always, conflictPolicy: Yield", 1))
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stdout).To(And(ContainSubstring("# deployment/web in namespace "+namespace+" would be changed\n"),
			ContainSubstring(`#   conflict: .spec.replicas is 1, desired 3, owned by "kubectl" (Update, subresource scale), and is yielded under conflictPolicy Yield`),
			ContainSubstring("\n+        imagePullPolicy: Always\n"), Not(ContainSubstring("\n-  replicas"))))
	})

	It("predicts a client-side apply if the Application was last applied client-side", func(ctx SpecContext) {
		const spec = "{image: 'registry.example/web:1', port: 80, expose: ClusterIP}"
		Expect(kubectl(ctx, manifest(spec), "apply", "--filename=-").code).To(BeZero())
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		const without = "{image: 'registry.example/web:1', port: 80}"
		r := pluginWithInput(ctx, manifest(without), "diff", "--filename=-")
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stderr).To(BeEmpty())
		Expect(r.stdout).To(HavePrefix("# Application " + namespace + "/web, assuming \"kubectl apply\" (see --server-side)\n"))
		Expect(r.stdout).To(ContainSubstring("service/web in namespace " + namespace + " would be deleted"))

		By("choosing --server-side, with which kubectl takes over its client-side fields")
		other := pluginWithInput(ctx, manifest(without), "diff", "--filename=-", "--server-side")
		Expect(other.code).To(Equal(1), other.stderr)
		Expect(other.stdout).To(ContainSubstring("service/web in namespace " + namespace + " would be deleted"))
		Expect(kubectl(ctx, manifest(without), "apply", "--server-side", "--filename=-").code).To(BeZero())
		Expect(theApplication(ctx).Spec.Expose).To(BeEmpty())
	})

	DescribeTable("predicts the removal of a field that the Application's new manifest omits", func(ctx SpecContext, after string) {
		givenSynced(ctx, "{image: 'registry.example/web:1', env: [{name: MODE, value: x}]}")
		r := pluginWithInput(ctx, manifest(after), "diff", "--filename=-")
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stderr).To(BeEmpty())
		Expect(r.stdout).To(HavePrefix("# Application " + namespace + "/web, assuming \"kubectl apply --server-side --field-manager=author\" (see"))
		Expect(r.stdout).To(ContainSubstring("\n-        - name: MODE\n"))
	},
		Entry("if nothing else changes", "{image: 'registry.example/web:1'}"),
		Entry("if the image changes too", "{image: 'registry.example/web:2'}"),
	)

	It("predicts the removal of a field even if the apply of the Application conflicts", func(ctx SpecContext) {
		givenSynced(ctx, "{image: 'registry.example/web:1', env: [{name: MODE, value: x}]}")
		Expect(env.MergeYAML(ctx, "somebody", theApplication(ctx), "{spec: {image: 'registry.example/web:2'}}")).To(Succeed())
		r := pluginWithInput(ctx, manifest("{image: 'registry.example/web:3'}"), "diff", "--filename=-")
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stderr).To(And(ContainSubstring(`.spec.image by "somebody" (Update)`), ContainSubstring("--field-manager")))
		Expect(r.stdout).To(And(ContainSubstring("image: registry.example/web:3\n"), ContainSubstring("\n-        - name: MODE\n")))
	})

	It("warns that it must guess the kind of apply if the Application was never applied", func(ctx SpecContext) {
		Expect(kubectl(ctx, manifest("{image: 'registry.example/web:1', args: [a]}"), "create", "--filename=-").code).To(BeZero())
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		r := pluginWithInput(ctx, manifest("{image: 'registry.example/web:1'}"), "diff", "--filename=-")
		Expect(r.code).To(BeZero())
		Expect(r.stderr).To(ContainSubstring("the Application has no record of an earlier apply"))
	})

	It("predicts a client-side apply after a server-side apply with --server-side=false", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		without := strings.Replace(ourSpec, "replicas: 2, ", "", 1)
		Expect(diffFile(ctx, without).stdout).To(HavePrefix("# Application " + namespace + `/web, assuming "kubectl apply --server-side --field-manager=author" (see`))
		Expect(diffFile(ctx, without, "--server-side=false")).To(Equal(result{}), "without an earlier client-side apply, no field is removed")
		r := plugin(ctx, "diff", "web", "--server-side")
		Expect(r.code).To(Equal(2))
		Expect(r.stderr).To(ContainSubstring("--server-side applies only to files: name one with --filename"))
	})

	It("warns of a conflict on the Application itself, and shows the result of a forced apply", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		r := pluginWithInput(ctx, manifest(strings.Replace(ourSpec, "web:ours", "web:next", 1)), "diff", "--filename=-", "--field-manager=somebody")
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stderr).To(And(ContainSubstring("would conflict"), ContainSubstring(`.spec.image by "author" (Apply)`)))
		Expect(r.stdout).To(ContainSubstring("\n+        image: registry.example/web:next\n"))
	})

	It("warns that the changes of a paused Application wait until it is resumed", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		applySpec(ctx, strings.Replace(ourSpec, "replicas: 2", "replicas: 3, paused: true", 1))
		r := plugin(ctx, "diff", "web")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring("is paused: these changes are applied once spec.paused is false"))
		Expect(r.stdout).To(ContainSubstring("\n+  replicas: 3\n"))
	})

	It("reports that an unrelated Deployment of the same name stays unchanged", func(ctx SpecContext) {
		Expect(kubectl(ctx, "", "create", "deployment", "web", "--image=other", "--namespace="+namespace).code).To(BeZero())
		r := diffFile(ctx, ourSpec)
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stdout).To(ContainSubstring("would be left as it is, because it exists already and does not belong to this Application, so it is not changed. " +
			`To have it adopted, set the Application's spec.selector to {"matchLabels":{"app":"web"}}`))
	})

	It("hides the values of variables with --redact, but shows that they differ", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		r := diffFile(ctx, strings.Replace(ourSpec, "it's ours", "it's next", 1), "--redact")
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stdout).To(And(ContainSubstring("\n-          value: '*** (before)'\n+          value: '*** (after)'\n"),
			Not(ContainSubstring("it's"))))
	})

	It("runs the program in KUBECTL_EXTERNAL_DIFF, as kubectl diff does", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		path := filepath.Join(GinkgoT().TempDir(), "differ")
		Expect(os.WriteFile(path, []byte("#!/bin/sh\nhead -n 1 \"$1\"/* \"$2\"/*\nexit 1\n"), 0o700)).To(Succeed())
		GinkgoT().Setenv("KUBECTL_EXTERNAL_DIFF", path)
		r := diffFile(ctx, strings.Replace(ourSpec, "replicas: 2", "replicas: 3", 1))
		Expect(r.code).To(Equal(1), r.stderr)
		Expect(r.stdout).To(And(ContainSubstring("LIVE/deployment.web.yaml"), ContainSubstring("APPLIED/deployment.web.yaml")))
	})

	It("exits with 2 and prints the reason for invalid input or a missing permission", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		for _, c := range []struct {
			name, message, spec string
			args                []string
		}{
			{"an unknown field", `unknown field "spec.imagee"`, "{imagee: x}", nil},
			{"a value that the API server rejects", "spec.image must not begin or end with white space", "{image: ' x'}", nil},
			{"an empty tag", "spec.image: its tag or digest is empty", "{image: 'shop:'}", nil},
			{"no permission to read the Application", "you may not get applications.application.mycompany.io", ourSpec, []string{"--as=stranger"}},
			{"an Application and a file at once", "name either an Application or, with --filename, a file", ourSpec, []string{"web"}},
		} {
			r := diffFile(ctx, c.spec, c.args...)
			Expect(r.code).To(Equal(2), c.name)
			Expect(r.stdout).To(BeEmpty(), c.name)
			Expect(r.stderr).To(ContainSubstring(c.message), c.name)
		}
	})

	It("exits with 2 and says that the namespace must exist first, even if the file creates it", func(ctx SpecContext) {
		absent := namespace + "-absent"
		application := strings.Replace(manifest(ourSpec), namespace, absent, 1)
		file := writeFile("{apiVersion: v1, kind: Namespace, metadata: {name: " + absent + "}}\n---\n" + application)
		for _, method := range []string{"--server-side", "--server-side=false"} {
			r := paste(ctx, "kubectl application diff --filename="+file+" "+method)
			Expect(r.code).To(Equal(2), method)
			Expect(r.stderr).To(ContainSubstring("the namespace %q must exist first", absent), method)
		}
	})

	It("shows a change without the permission for its dry run, and says so", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		applySpec(ctx, strings.Replace(ourSpec, "replicas: 2", "replicas: 3, paused: true", 1))
		grant(ctx, "reader", "get")
		r := plugin(ctx, "diff", "web", "--as=reader")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(ContainSubstring("replicas: 3"))
		Expect(r.stderr).To(ContainSubstring(uncheckedWarning))
	})
})

var _ = Describe("A field that a mutating webhook changes on each write", func() {
	It("is not shown as a difference by the diff command, which explains why", func(ctx SpecContext) {
		webhook, err := env.ServeMutating(ctx, namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
			response := &admissionv1.AdmissionResponse{Allowed: true}
			if request.Kind.Kind == "Deployment" {
				kind := admissionv1.PatchTypeJSONPatch
				response.PatchType, response.Patch = &kind,
					[]byte(`[{"op": "replace", "path": "/spec/template/spec/containers/0/image", "value": "mirror.example/web:1"}]`)
			}
			return response
		})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(webhook.Close)
		Eventually(ctx, func(ctx context.Context) (string, error) {
			return env.Kubectl(ctx, "create", "deployment", "probe", "--namespace="+namespace,
				"--image=registry.example/web:1", "--dry-run=server", "--output=yaml")
		}).Should(ContainSubstring("mirror.example"))
		givenSynced(ctx, `{image: "registry.example/web:1"}`)
		r := plugin(ctx, "diff", "web") // concurrent writes of the Deployment controller must not show either
		Expect(r.code).To(BeZero(), r.stdout)
		Expect(r.stdout).To(BeEmpty())
		Expect(r.stderr).To(ContainSubstring("a webhook or policy overrides"))
		Expect(r.stderr).To(ContainSubstring(imageField))
	})
})
