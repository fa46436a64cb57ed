package plugin

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/gexec"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/faultproxy"
	"mycompany.io/application-operator/test/support/manual"
	"mycompany.io/application-operator/test/support/podstatuses"
)

// startWait runs the wait command in the background.
func startWait(ctx context.Context, args ...string) *gexec.Session {
	GinkgoHelper()
	command, err := env.KubectlCommand(ctx, append([]string{"application", "wait", "--namespace=" + namespace}, args...)...)
	Expect(err).NotTo(HaveOccurred())
	session, err := gexec.Start(command, GinkgoWriter, GinkgoWriter)
	Expect(err).NotTo(HaveOccurred())
	return session
}

// startWaitProxy starts a proxy to the API server, and returns it with the flag that makes a command use it.
func startWaitProxy() (*faultproxy.Proxy, string) {
	GinkgoHelper()
	proxy, err := faultproxy.Start(env.Config())
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(proxy.Close)
	kubeconfig, err := env.KubeconfigOf("wait", &rest.Config{Host: proxy.URL()})
	Expect(err).NotTo(HaveOccurred())
	return proxy, "--kubeconfig=" + kubeconfig
}

// setPodStatus gives the containers of the pods with an image a recorded status, whose last event is at the given time.
func setPodStatus(ctx context.Context, image, recording string, at time.Time, changes ...func(*corev1.ContainerStatus)) {
	GinkgoHelper()
	pods := &corev1.PodList{}
	Expect(env.Client.List(ctx, pods, client.InNamespace(namespace))).To(Succeed())
	for i := range pods.Items {
		if pod := pods.Items[i].DeepCopy(); pod.Spec.Containers[0].Image == image {
			pod.Status.ContainerStatuses = podstatuses.Load(recording, at).ContainerStatuses
			for _, change := range changes {
				change(&pod.Status.ContainerStatuses[0])
			}
			Expect(env.Client.Status().Patch(ctx, pod, client.MergeFrom(&pods.Items[i]))).To(Succeed())
		}
	}
}

// runManualJob runs the manual's CI job without the gate, in a directory whose app.yaml has the spec. To be quick, it watches
// the new pods for only a second.
func runManualJob(ctx context.Context, spec string) result {
	GinkgoHelper()
	return runWithFile(ctx, manualScript("## Without the gate")+" --logs --stable-for=1s", spec)
}

// manualScript returns the first shell block below a heading of the pipeline reference.
func manualScript(heading string) string {
	GinkgoHelper()
	return scriptsOf("deploy/docs/reference/pipeline.md", heading)[0]
}

// manualJob returns the manual's CI job with its gate. To be quick, it does not watch the new pods.
func manualJob() string {
	GinkgoHelper()
	return scriptsOf("deploy/docs/release.md", "## In a CI pipeline")[1] + " --stable-for=0"
}

// scriptsOf returns the shell blocks below a heading of a page.
func scriptsOf(page, heading string) []string {
	GinkgoHelper()
	scripts, err := manual.Scripts(page, heading)
	Expect(err).NotTo(HaveOccurred())
	return scripts
}

// runWithFile runs a script in a directory whose app.yaml has the spec.
func runWithFile(ctx context.Context, script, spec string) result {
	GinkgoHelper()
	folder := GinkgoT().TempDir()
	Expect(os.WriteFile(filepath.Join(folder, "app.yaml"), []byte(manifest(spec)), 0o600)).To(Succeed())
	return pasteWithInput(ctx, fmt.Sprintf("cd '%s'\n%s", folder, script), "")
}

// givenFailingPod waits for the one pod of an Application that has unpullableImage, and gives it a recorded status. The simulated
// kubelet writes the status of such a pod only once.
func givenFailingPod(ctx context.Context, name, recording string, changes ...func(*corev1.PodStatus)) (pod *corev1.Pod) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		list := &corev1.PodList{}
		g.Expect(env.Client.List(ctx, list, client.InNamespace(namespace), client.MatchingLabels{"app": name})).To(Succeed())
		pods := slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return pod.Spec.Containers[0].Image != unpullableImage })
		g.Expect(pods).To(ConsistOf(HaveField("Status.ContainerStatuses", Not(BeEmpty()))))
		pod = &pods[0]
		recorded := podstatuses.Load(recording, time.Now().Add(-20*time.Second))
		pod.Status.Phase, pod.Status.Conditions = recorded.Phase, recorded.Conditions
		pod.Status.InitContainerStatuses, pod.Status.ContainerStatuses = recorded.InitContainerStatuses, recorded.ContainerStatuses
		for _, change := range changes {
			change(&pod.Status)
		}
		g.Expect(env.Client.Status().Update(ctx, pod)).To(Succeed())
	}).Should(Succeed())
	return pod
}

// serveLogs starts a proxy that handles the requests for logs, and returns the flag that makes a command use it.
func serveLogs(fault faultproxy.Fault) (*faultproxy.Rule, string) {
	proxy, kubeconfig := startWaitProxy()
	return proxy.Add(faultproxy.Match{Resource: "pods/log"}, fault), kubeconfig
}

func logText(text string) faultproxy.Fault {
	return faultproxy.Text(func(*http.Request) string { return text })
}
