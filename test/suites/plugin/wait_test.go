package plugin

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gbytes"
	"github.com/onsi/gomega/gexec"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/faultproxy"
)

// waitFails runs the wait command, expects exit code 1 before the timeout, and returns its standard error.
func waitFails(ctx context.Context) string {
	GinkgoHelper()
	r := plugin(ctx, "wait", "web", "--timeout=45s")
	Expect(r.code).To(Equal(1))
	Expect(r.stderr).NotTo(ContainSubstring("timed out"))
	return r.stderr
}

var _ = Describe("The wait command", withControllers, func() {
	It("keeps waiting for a deleted Deployment while no operator updates the status", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: 'a:1'}")
		mustKubectl(ctx, "wait", "appl/web", "--for=condition=Ready")
		Expect(env.StopOperator()).To(Succeed())
		mustKubectl(ctx, "delete", "deployment/web")
		r := plugin(ctx, "wait", "web", "--timeout=2s")
		Expect(env.StartOperator(ctx)).To(Succeed())
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring("Deployment web, which does not exist"))
		succeeds(ctx, "wait", "web")
	})

	It("waits for the Applications of a directory or of standard input, across namespaces", func(ctx SpecContext) {
		other, err := env.CreateNamespace(ctx)
		Expect(err).NotTo(HaveOccurred())
		idle := "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: idle, namespace: " + other + "}, spec: {image: 'a:1', replicas: 0}}"
		Expect(env.ApplyYAML(ctx, "author", other, idle)).To(Succeed())
		DeferCleanup(func(ctx context.Context) error {
			return env.Client.DeleteAllOf(ctx, &v1alpha1.Application{}, client.InNamespace(other))
		})
		applySpec(ctx, "{image: 'a:1', replicas: 2}")
		folder := GinkgoT().TempDir()
		foreign := "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: absent}}"
		for name, content := range map[string]string{"a.yaml": foreign, "b.yaml": manifest("{image: 'a:1'}") + "\n---\n" + idle} {
			Expect(os.WriteFile(filepath.Join(folder, name), []byte(content), 0o600)).To(Succeed())
		}
		r := kubectl(ctx, "", "application", "wait", "-f", folder, "--timeout=45s")
		Expect(r.code).To(BeZero())
		Expect(r.stdout).To(And(ContainSubstring(namespace+"/web: generation 1 has rolled out"),
			ContainSubstring(other+"/idle: generation 1 has rolled out")))
		Expect(theDeployment(ctx).Status.AvailableReplicas).To(BeEquivalentTo(2))

		r = pluginWithInput(ctx, manifest("{image: 'a:0'}"), "wait", "-f", "-")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(ContainSubstring("image a:0 is superseded: spec.image is a:1"))
		Expect(pluginWithInput(ctx, foreign, "wait", "-f", "-").code).To(Equal(2))
		Expect(plugin(ctx, "wait", "web", "absent").code).To(Equal(2))
		Expect(plugin(ctx, "wait", "web", "--as=stranger").code).To(Equal(2))
	})

	It("fails at once on a conflict, a yielded image or a pause, and succeeds after the printed command is run", func(ctx SpecContext) {
		givenSynced(ctx, "{image: 'a:1'}")
		kubectlSucceedsHere(ctx, "set", "image", "deployment/web", "app=a:2")
		applySpec(ctx, "{image: 'a:3'}")
		Expect(waitFails(ctx)).To(And(ContainSubstring("FieldConflict"), ContainSubstring("kubectl-set"),
			ContainSubstring("application resolve web")))

		applySpec(ctx, "{image: 'a:3', conflictPolicy: Yield}")
		message := waitFails(ctx)
		Expect(message).To(And(ContainSubstring(`yielded to "kubectl-set"`), ContainSubstring("runs a:2 instead of a:3")))
		Expect(awaitRollout(ctx, "--allow-yielded")).To(ContainSubstring("except for its image"))
		Expect(pasteWithInput(ctx, lastLine(message), "t\n").code).To(BeZero())
		awaitRollout(ctx)
		Expect(theContainer(ctx).Image).To(Equal("a:3"))

		applySpec(ctx, "{image: 'a:4', paused: true}")
		Expect(waitFails(ctx)).To(ContainSubstring("spec.paused is true"))
		kubectlSucceedsHere(ctx, "rollout", "pause", "deployment/web")
		applySpec(ctx, "{image: 'a:4'}")
		Expect(paste(ctx, lastLine(waitFails(ctx))).stdout).To(ContainSubstring("resumed"))
		awaitRollout(ctx)
	})

	It("fails at the progress deadline, and ignores that deadline for the next generation", func(ctx SpecContext) {
		const spec = "{image: '%s', replicas: %d, deployment: {spec: {progressDeadlineSeconds: 3}}}"
		applySpec(ctx, fmt.Sprintf(spec, unpullableImage, 1))
		Expect(waitFails(ctx)).To(And(ContainSubstring("ProgressDeadlineExceeded"), ContainSubstring("ImagePullBackOff in container app")))
		applySpec(ctx, fmt.Sprintf(spec, unpullableImage, 0))
		awaitRollout(ctx)
	})

	It("prints pod failures while it waits, and fails on a newer image, the timeout or a deletion", func(ctx SpecContext) {
		allow(ctx, "pipeline",
			rbacv1.PolicyRule{APIGroups: []string{v1alpha1.GroupName}, Resources: []string{v1alpha1.Resource}, Verbs: []string{"get"}},
			rbacv1.PolicyRule{APIGroups: []string{"apps"}, Resources: []string{"deployments"}, Verbs: []string{"get"}})
		applySpec(ctx, "{image: '"+unpullableImage+":1'}")
		session := startWait(ctx, "web")
		Eventually(ctx, session.Out).Should(gbytes.Say(`pod web-\S+: ImagePullBackOff in container app`))
		applySpec(ctx, "{image: '"+unpullableImage+":2'}")
		Eventually(ctx, session).Should(gexec.Exit(1))
		Expect(session.Err).To(gbytes.Say("superseded"))

		r := plugin(ctx, "wait", "web", "--timeout=1s", "--as=pipeline")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(And(ContainSubstring("you may not list pods"), ContainSubstring("timed out after 1s")))

		session = startWait(ctx, "web")
		Eventually(ctx, session.Out).Should(gbytes.Say("Application"))
		Expect(env.Client.Delete(ctx, theApplication(ctx))).To(Succeed())
		Eventually(ctx, session).Should(gexec.Exit(1))
		Expect(session.Err).To(gbytes.Say("was deleted"))
	})

	It("does not succeed right after a restart, and says so if it cannot check that", func(ctx SpecContext) {
		allow(ctx, "pipeline", rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get"}})
		applySpec(ctx, "{image: 'a:1'}")
		awaitRollout(ctx)
		setPodStatus(ctx, "a:1", "liveness", time.Now())
		r := plugin(ctx, "wait", "web", "--timeout=0")
		Expect(r.code).To(Equal(1))
		Expect(r.stderr).To(And(ContainSubstring("has just restarted"), ContainSubstring("neither a readiness probe nor minReadySeconds")))

		r = plugin(ctx, "wait", "web", "--timeout=0", "--as=pipeline")
		Expect(r.code).To(BeZero())
		Expect(r.stdout).To(ContainSubstring("restarts of its containers cannot be checked"))

		proxy, kubeconfig := startWaitProxy()
		proxy.Add(faultproxy.Match{Resource: "pods"}, faultproxy.Status(http.StatusBadGateway))
		Expect(plugin(ctx, "wait", "web", "--timeout=0", kubeconfig).code).To(Equal(2))

		session := startWait(ctx, "web")
		Eventually(ctx, session.Out).Should(gbytes.Say("has just restarted"))
		setPodStatus(ctx, "a:1", "liveness", time.Now().Add(-time.Minute))
		Eventually(ctx, session).Should(gexec.Exit(0))
	})

	It("selects Applications by label or namespace, lists them if they are many, and ends with a total", func(ctx SpecContext) {
		for _, args := range [][]string{{"--all"}, {"-l", ""}, {"--all", "web"}, {"--all", "-l", "a=b"}, {"-l", "a=b", "-f", "-"}, {"-l", "a=(b"}} {
			Expect(plugin(ctx, append([]string{"wait"}, args...)...).code).To(Equal(2), "%v", args)
		}
		const idle = 11
		for n := range idle {
			applyNamed(ctx, fmt.Sprint("idle-", n), "{image: '"+unpullableImage+"', replicas: 0}")
		}
		applySpec(ctx, "{image: 'a:1', port: 80, expose: LoadBalancer}")
		Expect(succeeds(ctx, "wait", "--all", "--allow-unreachable", "--timeout=45s")).To(And(
			ContainSubstring("no pod has run image "+unpullableImage),
			HaveSuffix("Total: 12 of 12 Applications rolled out (11 without pods), 0 failed.\n")))

		proxy, kubeconfig := startWaitProxy()
		gets := proxy.Add(faultproxy.Match{Verbs: []string{"get"}, Namespace: namespace}, faultproxy.Pass())
		r := plugin(ctx, "wait", "--all", "--require-pods", kubeconfig)
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(And(ContainSubstring("--allow-unreachable"), HaveSuffix("11 failed, 1 still in progress.\n")))
		Expect(gets.Hits()).To(BeZero())

		Expect(plugin(ctx, "wait", "-l", "team=shop").code).To(Equal(2))
		kubectlSucceedsHere(ctx, "label", "appl/idle-1", "appl/idle-2", "team=shop")
		Expect(succeeds(ctx, "wait", "-l", "team=shop")).To(ContainSubstring("Total: 2 of 2 "))
	})

	It("continues after broken watches and failed reads", func(ctx SpecContext) {
		proxy, kubeconfig := startWaitProxy()
		applySpec(ctx, "{image: '"+unpullableImage+"', replicas: 1}")
		session := startWait(ctx, "web", kubeconfig)
		Eventually(ctx, session.Out).Should(gbytes.Say("ImagePullBackOff"))

		proxy.Add(faultproxy.Match{}, faultproxy.Status(http.StatusBadGateway))
		proxy.CutOff(faultproxy.Match{})
		Eventually(ctx, session.Err).Should(gbytes.Say("retrying"))
		applySpec(ctx, "{image: '"+unpullableImage+"', replicas: 0}")
		proxy.Clear()
		Eventually(ctx, session).Should(gexec.Exit(0))
	})
})

var _ = It("The wait command fails for a file until it is applied, but accepts another spelling and another count", withControllers, func(ctx SpecContext) {
	const running = "{image: 'a:1', replicas: 2, args: [first], resources: {requests: {cpu: '0.5', memory: 1024Mi}}}"
	waitFor := func(spec string, flags ...string) result {
		return plugin(ctx, append([]string{"wait", "--filename=" + writeFile(manifest(spec))}, flags...)...)
	}
	applySpec(ctx, running)
	respelt := waitFor("{image: 'a:1', replicas: 5, args: [first], resources: {requests: {cpu: 500m, memory: 1Gi}}}")
	Expect(respelt.code).To(BeZero(), respelt.stderr)

	next := strings.Replace(running, "first", "second", 1)
	r := waitFor(next, "--rollback-on-failure")
	Expect(r.code).To(Equal(1))
	Expect(r.stderr).To(And(ContainSubstring("differs from the file at .spec.args"), ContainSubstring("was not rolled back")))
	Expect(r.stdout).NotTo(ContainSubstring("has rolled out"))
	Expect(theApplication(ctx).Generation).To(BeEquivalentTo(1))

	applySpec(ctx, next)
	Expect(waitFor(next).code).To(BeZero())
	Expect(theContainer(ctx).Args).To(ConsistOf("second"))
})
