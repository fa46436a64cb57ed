package e2e

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"sync"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// targetChange is a release after which the Service needs another target or selector. The pods move from port 80 to 81.
type targetChange struct {
	name, before, after string
}

var targetChanges = []targetChange{
	{name: "number", before: `portName: "", port: 80`, after: `portName: "", port: 81`},
	{name: "both", before: "portName: old, port: 80", after: "portName: new, port: 81"},
	{
		name:   "selector",
		before: "port: 80, podLabels: {track: old}, service: {spec: {selector: {app: NAME, track: old}}}",
		after:  "port: 81, podLabels: {track: new}, service: {spec: {selector: {app: NAME, track: new}}}",
	},
}

// interruption is a second event during the rollout of a targetChange.
type interruption struct {
	name string
	// command causes the event, or the spec gets the fields.
	command, fields string
	// reason is that of the condition Synced from then on.
	reason string
	// timeout is the value that the Service's annotation must keep.
	timeout string
}

var interruptions = []interruption{
	{
		name: "hotfix", command: "kubectl annotate service/web timeout=60 --overwrite",
		fields: "expose: NodePort", reason: v1alpha1.ReasonFieldConflict, timeout: "60",
	},
	{name: "quota", fields: "expose: LoadBalancer", reason: v1alpha1.ReasonForbidden, timeout: "30"},
	{name: "invalid", fields: "expose: NodePort, tolerations: [{operator: Equal}]", reason: v1alpha1.ReasonInvalid, timeout: "30"},
}

// interruptedSpec returns the spec of an Application with these ports and further fields.
func interruptedSpec(u *kubectlUser, ports, timeout, fields string) string {
	return fmt.Sprintf("image: web:1, servicePort: 80, servicePortName: http, serviceAnnotations: {timeout: %q}, %s, %s",
		timeout, strings.ReplaceAll(ports, "NAME", u.app), fields)
}

// startHeldRollout applies the change while the Deployment is paused, so that only the old pods run.
func (c targetChange) startHeldRollout(ctx context.Context, u *kubectlUser) {
	GinkgoHelper()
	u.apply(ctx, u.app, interruptedSpec(u, c.before, "30", "expose: ClusterIP"))
	u.expectReady(ctx, u.app)
	u.applyAsPlatform(ctx, u.app, "paused: true")
	u.apply(ctx, u.app, interruptedSpec(u, c.after, "30", "expose: ClusterIP"))
	u.expectCondition(ctx, u.app, v1alpha1.ConditionSynced, "True Synced")
}

// readyPorts returns the port number of each ready endpoint of the Service.
func (u *kubectlUser) readyPorts(ctx context.Context) (ports []int32, err error) {
	list := &discoveryv1.EndpointSliceList{}
	err = env.Client.List(ctx, list, client.InNamespace(u.name), client.MatchingLabels{discoveryv1.LabelServiceName: u.app})
	for _, slice := range list.Items {
		for _, endpoint := range slice.Endpoints {
			if *endpoint.Conditions.Ready && len(slice.Ports) > 0 {
				ports = append(ports, *slice.Ports[0].Port)
			}
		}
	}
	return ports, err
}

var _ = Describe("A Service that cannot be updated during a change of its port or selector", func() {
	DescribeTable("follows the pods, gets no other edit, and takes the next release", func(ctx context.Context, restarts bool) {
		s := newTestNamespace(ctx)
		s.kubectl(ctx, "create", "quota", "balancers", "--hard=services.loadbalancers=0")
		s.kubectl(ctx, "wait", "quota/balancers", "--for=jsonpath={.status.used}")
		forEachPair := func(step func(*kubectlUser, targetChange, interruption)) {
			var running sync.WaitGroup
			for _, change := range targetChanges {
				for _, event := range interruptions {
					u := newKubectlUser(s, change.name+"-"+event.name)
					running.Go(func() {
						defer GinkgoRecover()
						step(u, change, event)
					})
				}
			}
			running.Wait()
		}

		By("interrupting the rollouts")
		forEachPair(func(u *kubectlUser, change targetChange, event interruption) {
			change.startHeldRollout(ctx, u)
			u.run(ctx, event.command)
			u.apply(ctx, u.app, interruptedSpec(u, change.after, "30", event.fields))
			u.expectCondition(ctx, u.app, v1alpha1.ConditionSynced, "False "+event.reason)
		})
		if restarts {
			restartOperator(ctx)
		}

		By("finishing the rollouts, and releasing")
		forEachPair(func(u *kubectlUser, change targetChange, event interruption) {
			Eventually(ctx, u.readyPorts).Should(Equal([]int32{80}), u.app)
			u.applyAsPlatform(ctx, u.app, "paused: false")
			Eventually(ctx, u.readyPorts).Should(Equal([]int32{81}), u.app)
			u.expectCondition(ctx, u.app, v1alpha1.ConditionSynced, "False "+event.reason)
			service := u.service(ctx, u.app)
			Expect(service.Annotations).To(HaveKeyWithValue("timeout", event.timeout), u.app)
			Expect(service.Spec.Type).To(Equal(corev1.ServiceTypeClusterIP), u.app)

			u.apply(ctx, u.app, interruptedSpec(u, change.before, event.timeout, "expose: ClusterIP"))
			u.expectReady(ctx, u.app)
			Eventually(ctx, u.readyPorts).Should(Equal([]int32{80}), u.app)
		})
	},
		Entry("while the operator keeps running", false),
		Entry("after a restart of the operator", true),
	)

	DescribeTable("keeps a hotfix, and costs no request at rest,", func(ctx context.Context, change targetChange, patch, nextPorts string, port int) {
		u := newKubectlUser(newTestNamespace(ctx), "web")
		change.startHeldRollout(ctx, u)
		u.kubectl(ctx, "patch", "service/web", "--patch="+patch)
		u.apply(ctx, u.app, interruptedSpec(u, cmp.Or(nextPorts, change.after), "30", "expose: NodePort"))
		u.kubectl(ctx, "wait", "appl/web", "--for=condition=Stalled")
		u.applyAsPlatform(ctx, u.app, "paused: false")
		u.settledPods(ctx)
		Eventually(ctx, u.readyPorts).Should(ConsistOf(BeEquivalentTo(port)))

		u.forceReconciles(ctx, u.app, 1)
		atRest := mark()
		u.forceReconciles(ctx, u.app, 2)
		Expect(operatorRequests(atRest, cluster.InNamespace(u.name), cluster.OnResource("services"))).To(BeEmpty())
		Expect(u.kubectl(ctx, "patch", "service/web", "--patch="+patch)).To(ContainSubstring("no change"))
	},
		Entry("if it has changed the target", targetChanges[0], "spec: {ports: [{port: 80, targetPort: 9000}]}", "", 9000),
		Entry("if it has changed the selector", targetChanges[2], "spec: {selector: {track: null}}", "", 81),
		Entry("if it has changed an annotation, and the port changes again",
			targetChanges[0], `metadata: {annotations: {timeout: "60"}}`, `portName: "", port: 82`, 82),
		Entry("if it has changed an annotation, and the next change of the port is rejected",
			targetChanges[0], `metadata: {annotations: {timeout: "60"}}`, `portName: "", port: 82, tolerations: [{operator: Equal}]`, 81),
	)

	It("keeps its target if a hotfix has pointed it at other pods", func(ctx context.Context) {
		u := newKubectlUser(newTestNamespace(ctx), "web")
		u.apply(ctx, "standby", "image: web:1, port: 80")
		targetChanges[0].startHeldRollout(ctx, u)
		u.kubectl(ctx, "patch", "service/web", "--patch=spec: {selector: {app: standby}}")
		u.expectCondition(ctx, u.app, v1alpha1.ConditionSynced, "False FieldConflict")
		u.applyAsPlatform(ctx, u.app, "paused: false")
		u.settledPods(ctx)
		u.forceReconciles(ctx, u.app, 2)
		Expect(u.service(ctx, u.app).Spec.Ports[0].TargetPort.IntValue()).To(Equal(80))
		Eventually(ctx, u.readyPorts).Should(Equal([]int32{80}))

		By("pointing it back")
		u.kubectl(ctx, "patch", "service/web", "--patch=spec: {selector: {app: web}}")
		Eventually(ctx, u.readyPorts).Should(Equal([]int32{81}))
	})
})
