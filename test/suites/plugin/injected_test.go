package plugin

import (
	"context"
	"encoding/json"
	"strings"
	"sync/atomic"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	admissionv1 "k8s.io/api/admission/v1"
	appsv1 "k8s.io/api/apps/v1"
)

// injectOnRequest registers a webhook that adds the sidecar mesh and its volume if the pods have the annotation inject.
func injectOnRequest(ctx context.Context) {
	GinkgoHelper()
	var isActive atomic.Bool
	webhook, err := env.ServeMutating(ctx, namespace, func(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
		isActive.Store(true)
		deployment := &appsv1.Deployment{}
		response := &admissionv1.AdmissionResponse{Allowed: json.Unmarshal(request.Object.Raw, deployment) == nil}
		if pods := deployment.Spec.Template; pods.Annotations["inject"] != "" && len(pods.Spec.Containers) == 1 {
			response.PatchType = new(admissionv1.PatchTypeJSONPatch)
			response.Patch = []byte(`[
				{"op": "add", "path": "/spec/template/spec/volumes", "value": [{"name": "certs", "emptyDir": {}}]},
				{"op": "add", "path": "/spec/template/spec/containers/-", "value":
					{"name": "mesh", "image": "mesh:1", "volumeMounts": [{"name": "certs", "mountPath": "/certs"}]}}]`)
		}
		return response
	})
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(webhook.Close)
	Eventually(func() bool {
		mustKubectl(ctx, "create", "deployment", "probe", "--image=a:1", "--dry-run=server")
		return isActive.Load()
	}).Should(BeTrue())
}

var _ = Describe("An injected sidecar", withControllers, func() {
	const (
		injected  = "podAnnotations: {inject: mesh}"
		condition = "If the bad release made a webhook or policy add them"
	)
	BeforeEach(injectOnRequest)

	DescribeTable("of a bad release stays until the user runs the removal that is printed by",
		func(ctx SpecContext, hotfix string, command ...string) {
			releaseWorkingRevision(ctx, "{image: a:1}")
			first := theDeployment(ctx).Spec.Template
			givenSynced(ctx, "{image: '"+unpullableImage+":2', progressDeadlineSeconds: 5, "+injected+"}")
			runHere(ctx, hotfix)
			r := plugin(ctx, command...)
			_, offer, _ := strings.Cut(r.stdout, condition)
			Eventually(ctx, theContainer).Should(HaveField("Image", "a:1"))
			Expect(theDeployment(ctx).Spec.Template.Spec.Containers).To(HaveLen(2))

			pasteRemoval(ctx, offer)
			Eventually(ctx, theDeployment).Should(HaveField("Spec.Template", BeComparableTo(first)))
			expectNextRelease(ctx, "")
		},
		Entry("rollback, after a hotfix in the sidecar", "kubectl set env deployment/web --containers=mesh DEBUG=1", "rollback", "web", "--yes"),
		Entry("wait", "", "wait", "web", "--rollback-on-failure", "--stable-for=0"),
	)

	It("that the earlier revision had is in no removal of rollback, nor in that of a hotfix's variable", func(ctx SpecContext) {
		releaseWorkingRevision(ctx, "{image: a:1, "+injected+"}")
		releaseWorkingRevision(ctx, "{image: a:2, "+injected+"}")
		Expect(succeeds(ctx, "rollback", "web", "--yes")).NotTo(ContainSubstring("--remove"))
		awaitRollout(ctx)

		mustKubectl(ctx, "set", "env", "deployment/web", "DEBUG=1")
		mustKubectl(ctx, "patch", "deployment/web", "--patch=spec: {template: {spec: {initContainers: [{name: debug, image: debug}]}}}")
		succeeds(ctx, "wait", "web")
		Expect(warningLine.FindAllString(statusText(ctx), -1)).To(HaveExactElements(
			And(ContainSubstring("DEBUG"), ContainSubstring(`"debug"`), Not(MatchRegexp("mesh|webhook"))),
			And(ContainSubstring(`"mesh"`), ContainSubstring("a webhook or policy may have added them"))))
		Expect(nextCommand(ctx)).To(And(ContainSubstring("DEBUG"), Not(ContainSubstring("mesh"))))
	})
})
