package plugin

import (
	"context"
	"fmt"
	"maps"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	"k8s.io/apimachinery/pkg/types"
)

// runningOriginal has an empty value of each type, and a setting that hardenPods makes too. Its argument is the pods' annotations.
const runningOriginal = `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web, app.kubernetes.io/instance: prod}}
  template:
    metadata: {labels: {app: web, app.kubernetes.io/instance: prod}, annotations: {%s}}
    spec:
      nodeSelector: {}
      securityContext: {runAsNonRoot: true}
      containers:
      - name: app
        image: shop:1
        args: []
        stdin: false
        env: [{name: MODE, value: ""}, {name: OLD, value: x}]
        readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 0}
---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web, app.kubernetes.io/instance: prod}, ports: [{port: 80}]}}
`

// filledFields is a release that gives each empty field of runningOriginal a value.
const filledFields = `{image: 'shop:2', args: [a], nodeSelector: {kubernetes.io/os: linux}, env: [{name: MODE, value: a}, {name: OLD, value: x}],
readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 1}, deployment: {spec: {template: {spec: {containers: [{name: app, stdin: true}]}}}}}`

// hardenPods registers a webhook that sets runAsNonRoot, as runningOriginal does, and fsGroup, which that lacks.
func hardenPods(ctx context.Context) {
	GinkgoHelper()
	webhook, err := env.ServeMutating(ctx, namespace, func(*admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
		const patch = `[{"op": "add", "path": "/spec/template/spec/securityContext", "value": {"runAsNonRoot": true, "fsGroup": 77}}]`
		return &admissionv1.AdmissionResponse{Allowed: true, PatchType: new(admissionv1.PatchTypeJSONPatch), Patch: []byte(patch)}
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(webhook.Close)
	Eventually(ctx, func(ctx context.Context) string {
		return kubectlInNamespace(ctx, "", "create", "deployment", "probe", "--image=a:1", "--dry-run=server", "--output=yaml")
	}).Should(ContainSubstring("fsGroup"))
}

// releaseFields applies an imported file with further fields in its spec.
func releaseFields(ctx context.Context, mode, file, fields string) {
	GinkgoHelper()
	released := kubectlInNamespace(ctx, file, "patch", "--local", "--filename=-", "--type=merge", "--output=yaml",
		"--patch=spec: "+strings.ReplaceAll(fields, "\n", " "))
	kubectlInNamespace(ctx, released, "apply", mode, "--filename=-")
	Eventually(ctx, synced).ShouldNot(BeEquivalentTo("Unknown"))
	Expect(theApplication(ctx).Status.Conflicts).To(BeEmpty())
}

// exportAndLeave exports the Application, and runs the printed commands.
func exportAndLeave(ctx context.Context) result {
	GinkgoHelper()
	exported := plugin(ctx, "export", "web")
	for _, step := range regexp.MustCompile(`(?m)^  \S.*$`).FindAllString(exported.stderr, -1) {
		Expect(paste(ctx, step).code).To(BeZero(), step)
	}
	return exported
}

type runningTrip struct {
	mode string
	// isAutoscaled adds an autoscaler that has scaled to six pods, and hasPolicy the webhook of hardenPods.
	isAutoscaled, hasPolicy bool
	// pinsRestart puts the annotation of kubectl rollout restart into the original manifest.
	pinsRestart bool
	// hasNullAnnotations writes the pods' annotations as a chart does if it has none.
	hasNullAnnotations bool
}

var _ = DescribeTable("A running workload is adopted, released and exported, and keeps its pods, count and values, if it was applied", withControllers,
	func(ctx SpecContext, trip runningTrip) {
		By("running the original")
		count := 2
		original := fmt.Sprintf(runningOriginal, "")
		if trip.pinsRestart {
			original = fmt.Sprintf(runningOriginal, restartedAt+": yesterday")
		}
		if trip.hasNullAnnotations {
			original = strings.Replace(original, "annotations: {}", "annotations: null", 1)
		}
		if trip.hasPolicy {
			hardenPods(ctx)
		}
		kubectlInNamespace(ctx, original, "apply", trip.mode, "--filename=-")
		if trip.isAutoscaled {
			count = 6
			kubectlInNamespace(ctx, hpa, "apply", trip.mode, "--filename=-")
			scale(ctx, "kube-controller-manager", 6)
		}
		settledPods := func() []types.UID {
			GinkgoHelper()
			mustKubectl(ctx, "rollout", "status", "deployment/web")
			Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(count)))
			Eventually(ctx, podUIDs).Should(HaveLen(count))
			return podUIDs(ctx)
		}
		pods := settledPods()

		By("adopting it, and releasing")
		imported := succeeds(ctx, "import", "web", "--adopt", "--yes")
		Expect(settledPods()).To(ConsistOf(pods))
		Expect(imported).To(And(ContainSubstring("runAsNonRoot: true"), Not(ContainSubstring("fsGroup")), Not(ContainSubstring("dnsPolicy"))))
		releaseFields(ctx, trip.mode, imported, filledFields)
		Expect(theContainer(ctx).Image).To(Equal("shop:2"))
		if !trip.pinsRestart {
			mustKubectl(ctx, "rollout", "restart", "deployment/web")
		}
		Expect(env.MergeYAML(ctx, "console", theService(ctx), "metadata: {annotations: {example.com/internal: 'true'}}")).To(Succeed())
		pods = settledPods()
		released := chosenValues(ctx, original)
		maps.DeleteFunc(released, func(path, _ string) bool { return operatorLabel.MatchString(path) })

		By("running the printed steps, and applying the export")
		exported := exportAndLeave(ctx)
		kubectlInNamespace(ctx, exported.stdout, "apply", trip.mode, "--filename=-")
		Expect(settledPods()).To(ConsistOf(pods))
		expectOnlyLosses(ctx, "after the apply of the export", released, nil, exported)
		Expect(exported.stderr).NotTo(ContainSubstring("set-last-applied"))
		Expect(strings.Contains(exported.stdout, restartedAt)).To(Equal(trip.pinsRestart && trip.mode == serverSide),
			"a pinned restart would replace the pods after the next one")
		Expect(theDeployment(ctx).Labels).NotTo(HaveKey("app.kubernetes.io/instance"), "the selector has another value")

		By("creating the export elsewhere")
		if trip.hasPolicy {
			delete(released, "Deployment web spec template spec securityContext fsGroup")
		}
		createInEmptyNamespace(ctx, exported.stdout, namespace)
		permitted := []string{countPath, "Deployment web spec template metadata annotations " + restartedAt}
		expectOnlyLosses(ctx, "from the exported file", released, permitted, exported)
	},
	Entry("client-side, with an autoscaler", runningTrip{mode: clientSide, isAutoscaled: true}),
	Entry("client-side, with null annotations", runningTrip{mode: clientSide, hasNullAnnotations: true}),
	Entry("server-side, with an autoscaler", runningTrip{mode: serverSide, isAutoscaled: true}),
	Entry("client-side, under a policy and with a restart annotation", runningTrip{mode: clientSide, hasPolicy: true, pinsRestart: true}),
	Entry("server-side, under a policy and with a restart annotation", runningTrip{mode: serverSide, hasPolicy: true, pinsRestart: true}),
)

// operatorLabel matches the paths of the labels that only the operator has given the children of runningOriginal.
var operatorLabel = regexp.MustCompile(`^\w+ web metadata labels (owner|app.kubernetes.io/(managed-by|instance))$`)

var _ = It("After the export's step for the count, a variable that is deleted from the file leaves the pods", withControllers, func(ctx SpecContext) {
	kubectlInNamespace(ctx, fmt.Sprintf(runningOriginal, "")+hpa, "apply", "--filename=-")
	scale(ctx, "kube-controller-manager", 3)
	succeeds(ctx, "import", "web", "--adopt", "--yes")
	// An adoption by hand leaves the old manifest's record.
	kubectlInNamespace(ctx, fmt.Sprintf(runningOriginal, ""), "apply", "set-last-applied", "--create-annotation", "--filename=-")
	exported := exportAndLeave(ctx)
	Expect(exported.stderr).To(ContainSubstring("a client-side kubectl apply"))
	edited := regexp.MustCompile(` *- name: OLD\n.*\n`).ReplaceAllString(exported.stdout, "")
	kubectlInNamespace(ctx, edited, "apply", "--filename=-")
	Expect(theContainer(ctx).Env).To(ConsistOf(HaveField("Name", "MODE")))
	Expect(theDeployment(ctx).Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
})

var _ = It("An import keeps a security context that a policy sets too, if no applied manifest is recorded", func(ctx SpecContext) {
	hardenPods(ctx)
	original := fmt.Sprintf(runningOriginal, "")
	isHardened := And(ContainSubstring("runAsNonRoot: true"), Not(ContainSubstring("dnsPolicy")))
	Expect(succeeds(ctx, "import", "--filename="+writeFile(original), "--dry-run=server")).To(isHardened)
	kubectlInNamespace(ctx, original, "create", "--filename=-")
	Expect(succeeds(ctx, "import", "web")).To(isHardened)
})

var _ = It("An export of a Service with one port for UDP and TCP can be applied client-side", func(ctx SpecContext) {
	createDeployment(ctx, "web")
	kubectlInNamespace(ctx, `---
{apiVersion: v1, kind: Service, metadata: {name: web}, spec: {selector: {app: web},
  ports: [{name: dns, port: 53, protocol: UDP}, {name: dns-tcp, port: 53, protocol: TCP}]}}`, "apply", "--filename=-")
	succeeds(ctx, "import", "web", "--adopt", "--yes")
	exported := succeeds(ctx, "export", "web")
	mustKubectl(ctx, "delete", "appl/web")
	for range 2 {
		kubectlInNamespace(ctx, exported, "apply", "--filename=-")
		Expect(portsOf(ctx)).To(Equal("dns 53 UDP, dns-tcp 53 TCP"))
	}
})

var _ = It("An export says that kubectl replace changes the pod template of a restarted Deployment", func(ctx SpecContext) {
	givenSynced(ctx, "{image: a:1}")
	mustKubectl(ctx, "rollout", "restart", "deployment/web")
	exported := plugin(ctx, "export", "web")
	kubectlInNamespace(ctx, exported.stdout, "replace", "--filename=-")
	Expect(theDeployment(ctx).Spec.Template.Annotations).NotTo(HaveKey(restartedAt))
	Expect(exported.stderr).To(And(MatchRegexp("kubectl replace.*pods are replaced"), Not(ContainSubstring("keeps it"))))
})

var _ = DescribeTable("Import and export keep a default pull policy only if it is an applied Always:",
	func(ctx SpecContext, fields string, isKept bool) {
		kubectlInNamespace(ctx, `---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {restartPolicy: Always, containers: [{name: app, `+fields+`}]}}}}`, "apply", "--filename=-")
		imported := succeeds(ctx, "import", "web", "--adopt", "--yes")
		for _, file := range []string{imported, succeeds(ctx, "export", "web")} {
			Expect(strings.Contains(file, "imagePullPolicy")).To(Equal(isKept), file)
			Expect(file).NotTo(ContainSubstring("restartPolicy"))
		}
	},
	Entry("an applied Always", "image: shop, imagePullPolicy: Always", true),
	Entry("the server's Always", "image: shop", false),
	Entry("an applied IfNotPresent", "image: 'shop:1', imagePullPolicy: IfNotPresent", false),
)

var _ = Describe("An import", func() {
	It("leaves out the labels of a restore, but no other label of Velero, and warns of the selector in a copy", func(ctx SpecContext) {
		givenWrites(ctx, "", merges("kubectl-label", "metadata: {labels: {velero.io/exclude-from-backup: 'true'}}"),
			merges("kubectl-label", "metadata: {labels: {velero.io/backup-name: nightly, "+restoreLabel+": nightly-1}}"))
		imported := succeeds(ctx, "import", "web")
		Expect(imported).To(And(ContainSubstring("exclude-from-backup"), Not(ContainSubstring("nightly"))))
		Expect(imported).To(MatchRegexp(`# In a renamed copy.*\n(  #.*\n)*  selector:`))
	})

	It("ends the claim on an empty value when it is repeated", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1}")
		Expect(env.ApplyYAML(ctx, "former", namespace, "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {minReadySeconds: 0}}")).To(Succeed())
		succeeds(ctx, "import", "web", "--adopt", "--yes")
		givenHandled(ctx, "{image: a:1, minReadySeconds: 5}")
		Expect(theDeployment(ctx).Spec.MinReadySeconds).To(BeEquivalentTo(5))
	})

	It("keeps a yielded hotfix that has emptied a field", func(ctx SpecContext) {
		givenSynced(ctx, "{image: a:1, minReadySeconds: 5, conflictPolicy: Yield}")
		kubectlInNamespace(ctx, "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {minReadySeconds: 0}}",
			"apply", serverSide, "--force-conflicts", "--field-manager=ops", "--filename=-")
		awaitConflicts(ctx)
		plugin(ctx, "import", "web", "--adopt", "--yes")
		givenSynced(ctx, "{image: a:2, minReadySeconds: 5, conflictPolicy: Yield}")
		Expect(theDeployment(ctx).Spec.MinReadySeconds).To(BeZero())
	})
})
