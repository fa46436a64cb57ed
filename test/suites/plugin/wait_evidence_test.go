package plugin

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"regexp"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/faultproxy"
)

// warnAbout creates a Warning Event for a pod, as its kubelet does.
func warnAbout(ctx context.Context, pod *corev1.Pod, reason, message string, age time.Duration) {
	GinkgoHelper()
	recordPodEvent(ctx, pod, corev1.EventTypeWarning, reason, message, age)
}

func recordPodEvent(ctx context.Context, pod *corev1.Pod, eventType, reason, message string, age time.Duration) {
	GinkgoHelper()
	Expect(env.Client.Create(ctx, &corev1.Event{
		Namespace: namespace, GenerateName: "kubelet-",
		InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: namespace, Name: pod.Name, UID: pod.UID, FieldPath: "spec.containers{app}"},
		Type:           eventType, Reason: reason, Message: message, LastTimestamp: metav1.NewTime(time.Now().Add(-age)),
	})).To(Succeed())
}

var _ = Describe("The evidence of a failed release", withControllers, func() {
	const failing = "{image: '" + unpullableImage + "', "
	inInitContainer := func(status *corev1.PodStatus) {
		waiting := corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "PodInitializing"}}
		status.InitContainerStatuses = status.ContainerStatuses
		status.InitContainerStatuses[0].Name = "init"
		status.ContainerStatuses = []corev1.ContainerStatus{{Name: "app", State: waiting}}
	}

	DescribeTable("includes the log of the run that failed, for a container that",
		func(ctx SpecContext, recording, fields, want string, changes ...func(*corev1.PodStatus)) {
			requests, kubeconfig := serveLogs(faultproxy.Text(func(r *http.Request) string {
				return r.URL.Query().Get("container") + ", previous: " + cmp.Or(r.URL.Query().Get("previous"), "false") + "\n"
			}))
			givenSynced(ctx, failing+fields+"}")
			givenFailingPod(ctx, "web", recording, changes...)
			r := plugin(ctx, "wait", "web", "--timeout=0", "--logs", kubeconfig)
			Expect(r.code).To(Equal(1))
			if want == "" {
				Expect(requests.Hits()).To(BeZero())
				return
			}
			Expect(r.stderr).To(ContainSubstring("\n| " + want + "\n"))
		},
		Entry("has just exited", "crash-loop-just-exited", "", "app, previous: false"),
		Entry("waits for its restart", "crash-loop", "", "app, previous: false"),
		Entry("runs again", "crash-loop-briefly-ready", "", "app, previous: true"),
		Entry("has run out of memory", "oom-kill", "", "app, previous: false"),
		Entry("runs again after its liveness probe has stopped it", "liveness", "", "app, previous: true"),
		Entry("runs but is not ready", "readiness", "", "app, previous: false"),
		Entry("is a sidecar", "sidecar-unready", "initContainers: [{name: side, image: a, restartPolicy: Always}]", "side, previous: false"),
		Entry("is an init container", "crash-loop", "initContainers: [{name: init, image: a}]", "init, previous: false", inInitContainer),
		Entry("has never run, and so has none", "wrong-command", "", ""),
	)

	DescribeTable("has one line instead of the log, and the rollback goes ahead,", func(ctx SpecContext, flag string, fault faultproxy.Fault, want string) {
		requests, kubeconfig := serveLogs(fault)
		releaseWorkingRevision(ctx, "{image: a:1}")
		givenSynced(ctx, failing+"}")
		givenFailingPod(ctx, "web", "crash-loop")
		r := plugin(ctx, "wait", "web", "--timeout=1s", "--rollback-on-failure", flag, kubeconfig)
		Expect(r.code).To(Equal(1))
		Expect(theApplication(ctx).Spec.Image).To(Equal("a:1"))
		Expect(regexp.MustCompile(want).FindAllString(r.stdout+r.stderr, -1)).To(HaveLen(1))
		Expect(r.stderr).NotTo(ContainSubstring("\n|"))
		if flag != "--logs" {
			Expect(requests.Hits()).To(BeZero())
		}
	},
		Entry("without the flag", "--logs=false", logText("secret"), "--logs"),
		Entry("if the log is forbidden", "--logs", faultproxy.Status(http.StatusForbidden), "cannot read the log .*forbidden"),
		Entry("if the log is gone", "--logs", logText("unable to retrieve container logs for containerd://1"), "cannot read the log .*no longer"),
		Entry("if the log is slow", "--logs", faultproxy.Hang(time.Minute), "cannot read the log .*deadline"),
	)

	It("has the cause in the job's output and in an Event after the rollback has deleted the pod", func(ctx SpecContext) {
		const cause = "ImagePullBackOff"
		releaseWorkingRevision(ctx, "{image: a:1}")
		givenSynced(ctx, failing+"}")
		Eventually(ctx, theApplication).Should(HaveField("Status.Message", ContainSubstring(cause)))
		Expect(commandsIn(statusText(ctx))).To(ContainElement(HavePrefix("kubectl application rollback web")), "before the deadline")

		r := plugin(ctx, "wait", "web", "--timeout=1s", "--rollback-on-failure")
		awaitServing(ctx, "a:1")
		Eventually(ctx, podUIDs).Should(HaveLen(1))
		Expect(r.stderr).To(ContainSubstring(cause))
		Eventually(ctx, eventsOf).WithArguments(v1alpha1.ReasonPodsFailing).Should(ContainElement(HaveField("Note", ContainSubstring(cause))))
	})

	It("survives an exit of the container and a scale of the Application while the log is read", func(ctx SpecContext) {
		_, kubeconfig := serveLogs(faultproxy.Text(func(r *http.Request) string {
			defer GinkgoRecover()
			if r.URL.Query().Get("previous") == "" {
				return "fatal"
			}
			givenSynced(ctx, failing+"replicas: 2}")
			return "unable to retrieve container logs for containerd://1"
		}))
		releaseWorkingRevision(ctx, "{image: a:1, replicas: 1}")
		givenSynced(ctx, failing+"replicas: 1}")
		givenFailingPod(ctx, "web", "crash-loop-briefly-ready", func(status *corev1.PodStatus) {
			status.Conditions = nil
			status.ContainerStatuses[0].Ready = false
		})
		r := plugin(ctx, "wait", "web", "--timeout=1s", "--rollback-on-failure", "--logs", kubeconfig)
		Expect(theApplication(ctx).Spec).To(And(HaveField("Image", "a:1"), HaveField("Replicas", HaveValue(BeEquivalentTo(2)))), r.stderr)
		Expect(r.stderr).To(ContainSubstring("\n| fatal\n"))
	})

	DescribeTable("includes the kubelet's reason in wait and status, for", func(ctx SpecContext, recording, reason, otherProbe string) {
		givenSynced(ctx, failing+"livenessProbe: {httpGet: {port: 80}}, readinessProbe: {httpGet: {port: 81}}}")
		pod := givenFailingPod(ctx, "web", recording)
		warnAbout(ctx, pod, "Unhealthy", reason, 10*time.Second)
		warnAbout(ctx, pod, "Unhealthy", otherProbe+" probe failed: unrelated", 5*time.Second)
		warnAbout(ctx, pod, "DNSConfigForming", "unrelated", 0)
		namesReason := And(ContainSubstring(reason), Not(ContainSubstring("unrelated")))
		Expect(plugin(ctx, "wait", "web", "--timeout=0").stderr).To(namesReason)
		Expect(statusText(ctx)).To(namesReason)
	},
		Entry("a readiness probe", "readiness", "Readiness probe failed: connection refused", "Liveness"),
		Entry("a liveness probe during the back-off",
			"liveness-slow-start", "Liveness probe failed: HTTP probe failed with statuscode: 500", "Readiness"),
		Entry("a liveness probe beside combined Events",
			"liveness", "Liveness probe failed: HTTP probe failed with statuscode: 500", "(combined from similar events): Readiness"),
		Entry("a liveness probe while the container runs again", "liveness", "Liveness probe failed: HTTP probe failed with statuscode: 500", "Readiness"),
	)

	DescribeTable("has one whole command for the log in wait and status, for a container that", func(ctx SpecContext, recording, flag string) {
		releaseWorkingRevision(ctx, "{image: a:1}")
		givenSynced(ctx, failing+"progressDeadlineSeconds: 1}")
		pod := givenFailingPod(ctx, "web", recording, func(status *corev1.PodStatus) {
			status.Conditions = nil
			status.ContainerStatuses[0].Ready = false
		})
		Eventually(ctx, statusText).Should(ContainSubstring("Next, correct the spec, or return to an earlier revision"))

		want := "kubectl logs pod/" + pod.Name + " --container=app" + flag + " --namespace=" + namespace
		logCommand := regexp.MustCompile(`kubectl logs.*`)
		Expect(logCommand.FindAllString(statusText(ctx), -1)).To(ConsistOf(want), "status")
		waited := plugin(ctx, "wait", "web", "--timeout=0")
		Expect(logCommand.FindAllString(waited.stdout+waited.stderr, -1)).To(ConsistOf(want), "wait")
	},
		Entry("waits for its restart", "crash-loop", ""),
		Entry("runs again", "crash-loop-briefly-ready", " --previous"),
	)

	It("says in wait and status that the image is still being pulled, while that is the pod's latest Event", func(ctx SpecContext) {
		const pulling = "the image is still being pulled"
		releaseWorkingRevision(ctx, "{image: a:1}")
		givenSynced(ctx, failing+"}")
		pod := givenFailingPod(ctx, "web", "missing-volume")
		warnAbout(ctx, pod, "FailedMount", `secret "keys" not found`, 10*time.Second)
		recordPodEvent(ctx, pod, corev1.EventTypeNormal, "Pulling", `Pulling image "large"`, 5*time.Second)
		Expect(statusText(ctx)).To(And(ContainSubstring("is rolling out"), Not(ContainSubstring("rollback"))), "a pull is no failure yet")

		By("passing the progress deadline")
		givenSynced(ctx, failing+"progressDeadlineSeconds: 1}")
		Eventually(ctx, theApplication).Should(HaveField("Status.Message", ContainSubstring("deadline")))
		namesPull := And(ContainSubstring(pulling), Not(ContainSubstring("FailedMount")), Not(ContainSubstring("shows the Event")))
		Expect(plugin(ctx, "wait", "web", "--timeout=0").stderr).To(namesPull)
		Expect(statusText(ctx)).To(namesPull)

		By("failing after the pull")
		warnAbout(ctx, pod, "FailedCreatePodSandBox", "no address is free", 0)
		namesWarning := And(ContainSubstring("no address is free"), Not(ContainSubstring(pulling)))
		Expect(plugin(ctx, "wait", "web", "--timeout=0").stderr).To(namesWarning)
		Expect(statusText(ctx)).To(namesWarning)
	})

	It("includes the API server's warning only if it is about this release", func(ctx SpecContext) {
		givenSynced(ctx, failing+"resources: {limits: {memory: 128m}}}")
		Eventually(ctx, eventsOf).WithArguments(v1alpha1.ReasonApplyWarning).ShouldNot(BeEmpty())
		Expect(plugin(ctx, "wait", "web", "--timeout=0").stderr).To(ContainSubstring("fractional byte value"))
		givenSynced(ctx, failing+"}")
		Expect(plugin(ctx, "wait", "web", "--timeout=0").stderr).NotTo(ContainSubstring("fractional byte value"))
	})

	It("keeps the API server's warning if a later apply loses a race with the Deployment controller", func(ctx SpecContext) {
		const count = 20
		for n := range count {
			applyNamed(ctx, fmt.Sprint("web-", n), "{image: a, autoscaling: {minReplicas: 2, maxReplicas: 3}, nodeSelector: {beta.kubernetes.io/os: none}}")
		}
		Eventually(ctx, func(ctx context.Context) ([]corev1.Event, error) {
			events := &corev1.EventList{}
			err := env.Client.List(ctx, events, client.InNamespace(namespace), client.MatchingFields{"reason": v1alpha1.ReasonApplyWarning})
			return events.Items, err
		}).Should(HaveLen(count))
	})
})

var _ = Describe("A release that succeeds", withControllers, func() {
	It("warns of a patched field that an ordinary release leaves, but not of a restart or an autoscaler", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1, readinessProbe: {tcpSocket: {port: 80}}}")
		mustKubectl(ctx, "rollout", "restart", "deployment/web")
		scale(ctx, "kube-controller-manager", 2)
		proxy, kubeconfig := startWaitProxy()
		events := proxy.Add(faultproxy.Match{Resource: "events"}, faultproxy.Pass())
		logs := proxy.Add(faultproxy.Match{Resource: "pods/log"}, faultproxy.Pass())
		Expect(plugin(ctx, "wait", "web", "--timeout=45s", "--logs", kubeconfig).stderr).To(BeEmpty())
		Expect(events.Hits() + logs.Hits()).To(BeZero())

		edit(ctx, "kubectl-patch", theDeployment(ctx), containerPatch("command: [sleep, infinity]"))
		r := plugin(ctx, "wait", "web", "--timeout=45s")
		Expect(r.code).To(BeZero())
		Expect(r.stderr).To(MatchRegexp(`^Warning: .* not in the spec.*\.command`))
		pasteOnlyCommand(ctx, r.stderr)
		Eventually(ctx, theContainer).Should(HaveField("Command", BeEmpty()))
	})

	It("warns of a budget that refuses every eviction because of a Job's pod, until minAvailable is a number", func(ctx SpecContext) {
		const spec = "{image: a:1, replicas: 2, selector: {matchLabels: {app: web}}, disruptionBudget: {%s}}"
		releaseWorkingRevision(ctx, fmt.Sprintf(spec, ""))
		Expect(statusText(ctx)).NotTo(ContainSubstring("minAvailable"))
		Expect(env.CreateYAML(ctx, "author", namespace, `{apiVersion: batch/v1, kind: Job, metadata: {name: migrate}, spec: {template: {
  metadata: {labels: {app: web}}, spec: {restartPolicy: Never, containers: [{name: migrate, image: `+unpullableImage+`}]}}}}`)).To(Succeed())
		Eventually(ctx, theApplication).Should(HaveField("Status.Message", ContainSubstring("minAvailable")))
		Expect(statusText(ctx)).To(ContainSubstring("minAvailable"))
		givenSynced(ctx, fmt.Sprintf(spec, "minAvailable: 1"))
		Eventually(ctx, statusText).Should(ContainSubstring("is healthy."))
	})
})
