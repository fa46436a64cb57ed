package e2e

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// failedChange is a release of another target or selector that never reaches running pods.
type failedChange struct {
	// first and second are the fields that distinguish the releases.
	first, second string
	// before and after are the commands around the second release.
	before, after string
	// reason is that of the condition Synced in the end.
	reason string
	// remedy is the command that the next release needs.
	remedy string
}

const rejectedField = ", tolerations: [{operator: Equal}]"

var _ = DescribeTable("A working Service stays as it is, and takes the next release,", func(ctx context.Context, change failedChange) {
	const common = "replicas: 2, servicePort: 80, servicePortName: web, expose: ClusterIP, hotfixPolicy: Absorb, "
	u := newKubectlUser(newTestNamespace(ctx), "web")
	u.apply(ctx, "maintenance", "image: page:1, port: 80")
	u.apply(ctx, u.app, common+"image: web:1, port: 80, "+change.first)
	u.awaitRollout(ctx)
	working := u.service(ctx, u.app).Spec

	u.run(ctx, change.before)
	u.apply(ctx, u.app, common+change.second)
	u.forceReconciles(ctx, u.app, 1)
	u.run(ctx, change.after)
	u.settledPods(ctx)
	u.expectCondition(ctx, u.app, v1alpha1.ConditionSynced, "False "+change.reason)
	u.forceReconciles(ctx, u.app, 2)
	Expect(u.service(ctx, u.app).Spec).To(Equal(working))
	Eventually(ctx, u.readyPorts).ShouldNot(BeEmpty())

	u.run(ctx, change.remedy)
	u.apply(ctx, u.app, common+"image: web:1, port: 80, "+change.first)
	u.awaitRollout(ctx)
	u.apply(ctx, u.app, common+"image: web:3, port: 82")
	Eventually(ctx, u.readyPorts).Should(Equal([]int32{82, 82}))
},
	Entry("if kubectl rollout undo ends the release of another port", failedChange{
		first: `portName: ""`, second: `image: does-not-exist, portName: "", port: 81`,
		after: `kubectl wait deployment/web --for='jsonpath={.metadata.annotations.deployment\.kubernetes\.io/revision}=2' &&
			kubectl rollout undo deployment/web`,
		reason: v1alpha1.ReasonFieldConflict,
	}),
	Entry("if the pods restart while a conflict blocks the renaming of their port", failedChange{
		before: "kubectl scale deployment/web --replicas=1",
		second: "image: web:1, port: 80, portName: http",
		after:  "kubectl rollout restart deployment/web",
		reason: v1alpha1.ReasonFieldConflict,
		remedy: "kubectl scale deployment/web --replicas=2",
	}),
	Entry("if another port is rejected during a rollout", failedChange{
		before: "kubectl rollout pause deployment/web && kubectl set env deployment/web A=b",
		second: "image: web:1, port: 81, portName: http" + rejectedField,
		after:  "kubectl rollout resume deployment/web",
		reason: v1alpha1.ReasonInvalid,
	}),
	Entry("if a rejected release would bypass a proxy", failedChange{
		first:  "service: {spec: {ports: [{port: 80, targetPort: 4180}]}}",
		second: "image: web:1, port: 80" + rejectedField,
		reason: v1alpha1.ReasonInvalid,
	}),
	Entry("if a rejected release would end a maintenance", failedChange{
		first:  "service: {spec: {selector: {app: maintenance}}}",
		second: "image: web:1, port: 80" + rejectedField,
		reason: v1alpha1.ReasonInvalid,
	}),
)

// awaitRollout waits until the spec has rolled out, even if the Service selects other pods.
func (u *kubectlUser) awaitRollout(ctx context.Context) {
	GinkgoHelper()
	u.expectCondition(ctx, u.app, v1alpha1.ConditionSynced, "True Synced")
	u.settledPods(ctx)
}
