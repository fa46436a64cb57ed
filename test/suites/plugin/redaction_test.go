package plugin

import (
	"cmp"
	"context"
	"fmt"
	"html"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/podstatuses"
)

// The sweep crosses the shapes of a secret value, the programs that quote it, and the screens. Each program quotes all shapes at once.
// Its oracle is a search for the values.

const formerSecret = "f0rmer-t0ken"

var (
	secretsInSpec = []string{"Zq7", "swordfish", "Lng" + strings.Repeat("Zx9", 40), "correct horse battery"}
	// secretParts has a recognizable part of each value, because a screen can wrap or cut a message.
	secretParts = []string{"Zq7", "swordfish", "Zx9Zx9", "horse", formerSecret}
	// quotedSecrets begins with the short values, which a cut would otherwise spare.
	quotedSecrets = formerSecret + " " + strings.Join([]string{secretsInSpec[0], secretsInSpec[1], secretsInSpec[3], secretsInSpec[2]}, " ")
)

// specWithSecrets has an HTTP probe for liveness, and a command for readiness.
func specWithSecrets(image string) string {
	var variables []string
	for i, value := range secretsInSpec {
		variables = append(variables, fmt.Sprintf("{name: V%d, value: '%s'}", i, value))
	}
	return "{image: '" + image + "', replicas: 1, env: [" + strings.Join(variables, ", ") + "], " +
		"livenessProbe: {httpGet: {path: '/up?key=" + secretsInSpec[1] + "', port: 80}}, readinessProbe: {exec: {command: [check]}}}"
}

// quotingSource lets another program quote the secrets about the Application web, which runs its first release.
type quotingSource func(context.Context)

func inPodEvent(recording, reason, message string) quotingSource {
	return func(ctx context.Context) {
		givenSynced(ctx, specWithSecrets(unpullableImage))
		warnAbout(ctx, givenFailingPod(ctx, "web", recording), reason, fmt.Sprintf(message, quotedSecrets), 0)
	}
}

func inPodStatus(recording string, change func(*corev1.PodStatus)) quotingSource {
	return func(ctx context.Context) {
		givenSynced(ctx, specWithSecrets(unpullableImage))
		givenFailingPod(ctx, "web", recording, change)
	}
}

func inContainerState(recording, message string) quotingSource {
	return inPodStatus(recording, withMessage(fmt.Sprintf(message, quotedSecrets)))
}

// inStateOfCommand is inContainerState for a container that has arguments, and whose program cannot start.
func inStateOfCommand(arguments, message string) quotingSource {
	return func(ctx context.Context) {
		givenSynced(ctx, strings.Replace(specWithSecrets(unpullableImage), "{", "{args: ["+arguments+"], ", 1))
		givenFailingPod(ctx, "web", "wrong-command-runcontainererror", withMessage(fmt.Sprintf(message, quotedSecrets)))
	}
}

// withMessage replaces the message of the container's states.
func withMessage(message string) func(*corev1.PodStatus) {
	return func(status *corev1.PodStatus) {
		c := &status.ContainerStatuses[0]
		if waiting := c.State.Waiting; waiting != nil && waiting.Reason != "CrashLoopBackOff" {
			waiting.Message = message
		}
		if ended := c.LastTerminationState.Terminated; ended != nil {
			ended.Message = message
		}
	}
}

func inEventAbout(object func(context.Context) client.Object, kind string) quotingSource {
	return func(ctx context.Context) {
		Expect(env.Client.Create(ctx, &corev1.Event{
			Namespace: namespace, GenerateName: "scanner-",
			InvolvedObject: corev1.ObjectReference{Kind: kind, Namespace: namespace, Name: "web", UID: object(ctx).GetUID()},
			Type:           corev1.EventTypeWarning, Reason: "PolicyViolation", Message: "env: Forbidden: " + quotedSecrets, LastTimestamp: metav1.Now(),
		})).To(Succeed())
	}
}

// inAdmission releases under a webhook that gives a response to each write of a resource.
func inAdmission(resource string, response admissionv1.AdmissionResponse) quotingSource {
	return func(ctx context.Context) {
		webhook, err := env.ServeMutating(ctx, namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
			if request.Resource.Resource != resource || request.SubResource != "" {
				return &admissionv1.AdmissionResponse{Allowed: true}
			}
			return response.DeepCopy()
		})
		Expect(err).NotTo(HaveOccurred())
		DeferCleanup(webhook.Close)
		Eventually(ctx, func() string { return tryHere(ctx, "kubectl label deployment/web a=b --dry-run=server").stderr }).Should(ContainSubstring(formerSecret))
		givenHandled(ctx, specWithSecrets("a:2"))
	}
}

func byKubectl(script string) quotingSource {
	return func(ctx context.Context) { runHere(ctx, strings.ReplaceAll(script, "SECRETS", quotedSecrets)) }
}

// redactedScreens each print all that they can.
var redactedScreens = []string{
	"status web", "status web --output=wide", "status web --output=json", "status --output=wide",
	"conflicts web", "conflicts web --output=json", "diff web", "diff --filename=FILE",
	"owners web", "owners web --object=application", "owners POD",
	"rollback web --to-revision=1 --yes --dry-run=server", "take web --all --yes --dry-run=server", "keep web --all --yes --dry-run=server",
}

var _ = DescribeTable("No redacted screen shows a secret that another program quotes", withControllers, func(ctx SpecContext, quote quotingSource, isDenial bool) {
	releaseWorkingRevision(ctx, "{image: 'a:0', replicas: 1, env: [{name: V0, value: "+formerSecret+"}]}")
	releaseWorkingRevision(ctx, specWithSecrets("a:1"))
	quote(ctx)
	newest := lastLine(kubectlInNamespace(ctx, "", "get", "pods", "--output=name", "--sort-by=.metadata.creationTimestamp"))
	if failing := kubectlInNamespace(ctx, "", "get", "pods", `--output=jsonpath={.items[?(@.spec.containers[0].image=="`+unpullableImage+`")].metadata.name}`); failing != "" {
		newest = "pod/" + failing
	}
	names := strings.NewReplacer("FILE", writeFile(manifest(specWithSecrets("a:3"))), "POD", newest)
	output := func(command string) string {
		r := plugin(ctx, strings.Fields(names.Replace(command))...)
		return r.stdout + r.stderr
	}

	shown := map[string]string{
		"the page":          html.UnescapeString(<-streamPages(context.WithoutCancel(ctx), openUI(ctx, "web", "--redact"))),
		"the page to share": output("owners web --output=html") + output("owners web --output=html --object=application"),
	}
	for _, screen := range redactedScreens {
		shown[screen] = output(screen + " --redact")
	}
	if isDenial {
		Expect(shown["diff --filename=FILE"]).To(ContainSubstring("without --redact"))
	} else { // a job prints a denial, as kubectl does
		shown["a job's rollback"] = output("rollback web --to-revision=1 --yes --dry-run=server")
		shown["a job's wait"] = output("wait web --timeout=0")
	}
	var leaks []string
	for screen, text := range shown {
		for line := range strings.Lines(text) {
			for _, part := range secretParts {
				if strings.Contains(line, part) {
					leaks = append(leaks, screen+": "+strings.TrimSpace(line))
					break
				}
			}
		}
	}
	Expect(leaks).To(BeEmpty())

	By("finding the quote without redaction, which shows that the source has worked")
	plain := output("status web --output=json") + output("owners web") + output("owners web --object=application") + output("owners POD")
	Expect(plain).To(ContainSubstring(formerSecret + " " + secretsInSpec[0]))
},
	Entry("in the command of a probe", inPodEvent("readiness", "Unhealthy", `Readiness probe failed: command timed out: "ping -p%s" timed out after 1s`), quoted),
	Entry("in the output of a probe", inPodEvent("readiness", "Unhealthy", "Readiness probe failed: no login with %s"), quoted),
	Entry("in the error of a probe", inPodEvent("liveness", "Unhealthy", "Liveness probe errored: rpc error: exec [%s] failed"), quoted),
	Entry("in an unknown Event of a pod", inPodEvent("missing-volume", "InjectionFailed", "cannot read %s"), quoted),
	Entry("in the error of a hook", inContainerState("missing-configmap-env", `Exec lifecycle hook ([login %s]) for Container "app" failed`), quoted),
	Entry("in the error of the runtime", inContainerState("wrong-command-runcontainererror", `runc create failed: exec: "run %s": permission denied`), quoted),
	Entry("as the first argument", inStateOfCommand(formerSecret, `exec: "`+formerSecret+`": cannot run %s`), quoted),
	Entry("in the prose of an unknown runtime", inStateOfCommand(formerSecret, "the sandbox cannot run %s in its guest"), quoted),
	Entry("in a command that expands a variable", inStateOfCommand("'$(FROM_SECRET)'", "the sandbox cannot run %s in its guest"), quoted),
	Entry("in the redirect of a probe", inPodEvent("liveness", "Unhealthy", `Liveness probe failed: Get "/login/%s": stopped after 10 redirects`), quoted),
	Entry("in a container's last words", inContainerState("crash-loop", `password: Invalid value: "%s"`), quoted),
	Entry("in a condition of a pod", inPodStatus("readiness", func(status *corev1.PodStatus) {
		status.Conditions = append(status.Conditions, corev1.PodCondition{Type: "example.com/scanned", Status: "False", Message: quotedSecrets})
	}), quoted),
	Entry("in an Event about the Deployment", inEventAbout(func(ctx context.Context) client.Object { return theDeployment(ctx) }, "Deployment"), quoted),
	Entry("in an Event about the Application", inEventAbout(func(ctx context.Context) client.Object { return theApplication(ctx) }, "Application"), quoted),
	Entry("in an annotation of the Deployment", byKubectl("kubectl annotate deployment/web 'scanner.example/found=SECRETS'"), quoted),
	Entry("in an annotation of the Application", byKubectl("kubectl annotate appl/web 'found=SECRETS'"), quoted),
	Entry("in a condition of the Application", byKubectl(`kubectl patch appl/web --subresource=status --type=json --patch='[{"op": "add",
		"path": "/status/conditions/-", "value": {"type": "Scanned", "status": "False", "reason": "Found", "message": "SECRETS",
		"lastTransitionTime": "2026-01-01T00:00:00Z"}}]'`), quoted),
	Entry("in a warning of a webhook", inAdmission("deployments", admissionv1.AdmissionResponse{
		Allowed: true, Warnings: []string{quotedSecrets + " will not take effect; " + quotedSecrets},
	}), quoted),
	Entry("in the fields of a denial", inAdmission("deployments", admissionv1.AdmissionResponse{Result: &metav1.Status{
		Code: 422, Reason: metav1.StatusReasonInvalid, Message: "spec: Forbidden: " + quotedSecrets,
		Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: "FieldValueForbidden", Field: "spec", Message: "Forbidden: " + quotedSecrets}}},
	}}), denied),
	Entry("in the internal error of a webhook", inAdmission("deployments", admissionv1.AdmissionResponse{Result: &metav1.Status{
		Code: 500, Message: "panic: " + quotedSecrets,
	}}), denied),
)

const denied, quoted = true, false

var _ = DescribeTable("Each redacted screen keeps the cause of a failing pod:", withControllers, func(ctx SpecContext, recording, reason, cause string) {
	releaseWorkingRevision(ctx, specWithSecrets("a:1"))
	givenSynced(ctx, specWithSecrets(unpullableImage))
	isEvent := reason != ""
	if isEvent {
		warnAbout(ctx, givenFailingPod(ctx, "web", recording), reason, cause, 0)
	} else {
		cause = cmp.Or(cause, podstatuses.Load(recording, time.Now()).ContainerStatuses[0].State.Waiting.Message)
		givenFailingPod(ctx, "web", recording, withMessage(cause))
	}

	shown := map[string]string{
		"a job's wait": plugin(ctx, "wait", "web", "--timeout=0").stderr,
		"status":       plugin(ctx, "status", "web", "--redact").stdout,
		"the page":     html.UnescapeString(<-streamPages(context.WithoutCancel(ctx), openUI(ctx, "web", "--redact"))),
	}
	if !isEvent { // a rollback reads no Events
		r := plugin(ctx, "rollback", "web", "--yes", "--dry-run=server")
		shown["a job's rollback"] = r.stdout + r.stderr
	}
	for screen, text := range shown {
		Expect(oneLine(text)).To(ContainSubstring(cause), screen)
	}
},
	Entry("a bad image", "wrong-image-errimagepull", "", ""),
	Entry("a missing ConfigMap", "missing-configmap-env", "", ""),
	Entry("a missing program", "wrong-command-runcontainererror", "", ""),
	Entry("a root user", "run-as-non-root", "", ""),
	Entry("too little memory", "wrong-command-runcontainererror", "", "set memory limit 4194304 too low; should be at least 12582912 bytes"),
	Entry("an unknown runtime", "wrong-command-runcontainererror", "", "the hypervisor has no free slot for another guest"),
	Entry("a missing volume", "missing-volume", "FailedMount", `MountVolume.SetUp failed for volume "tls" : secret "keys" not found`),
	Entry("a failed probe", "readiness", "Unhealthy", "Readiness probe failed: HTTP probe failed with statuscode: 503"),
	Entry("a refused probe", "liveness", "Unhealthy", `Liveness probe failed: Get "http://10.0.0.7:80/up": dial tcp 10.0.0.7:80: connect: connection refused`),
	Entry("a failed handshake", "liveness", "Unhealthy", `Liveness probe failed: Get "https://10.0.0.7:80/up": remote error: tls: handshake failure`),
	Entry("a wrong gRPC service", "liveness", "Unhealthy",
		"Liveness probe failed: error: health rpc probe failed: rpc error: code = NotFound desc = unknown service"),
	Entry("a gRPC probe", "liveness", "Unhealthy", `Liveness probe failed: timeout: failed to connect service "10.0.0.7:9000" within 1s: context deadline exceeded`),
)

var _ = DescribeTable("owners --redact keeps the cause in a kubelet's Event:", func(ctx SpecContext, message, want string) {
	Expect(env.Client.Create(ctx, &corev1.Event{
		Namespace: namespace, Name: "failed", InvolvedObject: corev1.ObjectReference{Kind: "Pod", Namespace: namespace, Name: "web-1"},
		Source: corev1.EventSource{Component: "kubelet"}, Type: corev1.EventTypeWarning, Reason: "Failed", Message: message,
	})).To(Succeed())
	for _, resource := range []string{"event/failed", "events.events.k8s.io/failed"} {
		Expect(oneLine(succeeds(ctx, "owners", resource, "--redact"))).To(ContainSubstring(want), resource)
	}
},
	Entry("a missing Secret", "Error: couldn't find key a in Secret shop/keys", "find key a in Secret shop/keys"),
	Entry("a missing program", `Error: exec: "`+formerSecret+`": permission denied`, "Error: ***: permission denied"),
)

var _ = Describe("A job's log", withControllers, func() {
	DescribeTable("keeps the cause of a rejection, and so does status --redact:", func(ctx SpecContext, prepare, fields, cause string) {
		runHere(ctx, strings.ReplaceAll(prepare, "NAMESPACE", namespace))
		applySpec(ctx, strings.Replace(specWithSecrets("a:1"), "{", "{"+fields, 1))
		Eventually(ctx, func() string { return oneLine(plugin(ctx, "wait", "web", "--timeout=0").stderr) }).Should(ContainSubstring(cause))
		Expect(oneLine(plugin(ctx, "status", "web", "--redact").stdout)).To(ContainSubstring(cause))
	},
		Entry("no node", "true", "nodeSelector: {disk: none}, ", "node affinity/selector"),
		Entry("a missing ServiceAccount", "true", "serviceAccountName: robot, ", `serviceaccount "robot" not found`),
		Entry("PodSecurity", "kubectl label namespace/NAMESPACE pod-security.kubernetes.io/enforce=restricted", "", "runAsNonRoot != true"),
		Entry("an invalid field", "true", "nodeSelector: {a: 'not valid'}, ", `Invalid value: "not valid"`),
	)

	It("has the output of a probe with --logs", func(ctx SpecContext) {
		inPodEvent("readiness", "Unhealthy", "Readiness probe failed: no login with %s")(ctx)
		_, kubeconfig := serveLogs(logText("started"))
		Expect(plugin(ctx, "wait", "web", "--timeout=0").stderr).To(And(ContainSubstring("Readiness probe failed: ***"), ContainSubstring("add --logs")))
		Expect(plugin(ctx, "wait", "web", "--timeout=0", "--logs", kubeconfig).stderr).To(ContainSubstring("no login with"))
	})
})
