package e2e

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/manual"
)

// canaryTool has the writes with which a tool takes over, as Flagger 1.44.0 and Argo Rollouts 1.9.1 send them.
type canaryTool struct {
	manager string
	// podLabels are those of the tool's own pods, and servicePatch points the Service at them.
	podLabels, servicePatch string
	// movedFields are the spec's fields beside the image and the port during the move, and finalFields those after it.
	movedFields, finalFields string
}

var (
	flagger = canaryTool{
		manager: "flagger", podLabels: `{app: web-primary}`,
		servicePatch: `--type=json --patch='[{"op": "replace", "path": "/spec/selector", "value": {"app": "web-primary"}},
			{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 8080}]'`,
	}
	argoRollouts = canaryTool{
		manager: "rollouts-controller", podLabels: `{app: web, owner: application-operator, rollouts-pod-template-hash: x}`,
		servicePatch: `--patch='{"spec": {"selector": {"app": "web", "owner": "application-operator", "rollouts-pod-template-hash": "x"}}}'`,
		movedFields:  ", replicas: 3", finalFields: ", replicas: 0",
	}
)

func (t canaryTool) takeOver(ctx context.Context, u *kubectlUser) {
	GinkgoHelper()
	owner := u.run(ctx, "kubectl create configmap tool --output=jsonpath='{.metadata.uid}'") // in place of the Canary or the Rollout
	u.write("tool.yaml", fmt.Sprintf(`---
{apiVersion: apps/v1, kind: ReplicaSet,
 metadata: {name: tool, labels: %[1]s, ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: tool, uid: %[2]q, controller: true}]},
 spec: {selector: {matchLabels: %[1]s},
  template: {metadata: {labels: %[1]s}, spec: {containers: [{name: app, image: 'shop:1', ports: [{name: app, containerPort: 8080}]}]}}}}`,
		t.podLabels, owner))
	u.run(ctx, "kubectl create -f tool.yaml && kubectl wait replicaset/tool --for=jsonpath='{.status.readyReplicas}'=1 --timeout=3m")
	u.run(ctx, "kubectl patch service/web --field-manager="+t.manager+" "+t.servicePatch)
	u.run(ctx, "kubectl patch deployment/web --field-manager="+t.manager+" --type=merge --patch='spec: {replicas: 0}'")
}

var _ = DescribeTable("The manual moves an exposed Application to a canary tool and back, and its Service keeps its address",
	func(ctx context.Context, tool canaryTool) {
		const (
			readService   = "kubectl get service/web --output=jsonpath='{.metadata.uid} {.spec.clusterIP} {.spec.ports[0].nodePort}'"
			readEndpoints = "kubectl get endpointslices --selector=kubernetes.io/service-name=web " +
				"--output=go-template='{{range .items}}{{range .endpoints}}{{if .conditions.ready}}{{.targetRef.name}} {{end}}{{end}}{{end}}'"
		)
		u := newKubectlUser(newTestNamespace(ctx), "web")
		u.applySpec(ctx, "image: shop:1, port: 8080, expose: NodePort, replicas: 3")
		u.expectReady(ctx, u.app)
		service := u.run(ctx, readService)
		servingPods := func() []string { return strings.Fields(u.run(ctx, readEndpoints)) }

		// The file has the given spec by the time that the section applies it.
		follow := func(heading, spec string) {
			GinkgoHelper()
			commands, err := manual.Commands("deploy/docs/canary-tools.md", heading)
			Expect(err).NotTo(HaveOccurred())
			u.write("app.yaml", "apiVersion: application.mycompany.io/v1alpha1\nkind: Application\nmetadata: {name: web}\nspec: {"+spec+"}\n")
			for _, command := range commands {
				u.run(ctx, strings.ReplaceAll(command.Script, "canary/web", "configmap/tool"))
				Expect(u.run(ctx, readService)).To(Equal(service), command.Script)
				Eventually(servingPods).ShouldNot(BeEmpty(), command.Script)
			}
		}

		By("moving to the tool, and releasing under it")
		follow("## Move to a canary tool", "image: shop:1, port: 8080"+tool.movedFields)
		tool.takeOver(ctx, u)
		u.applySpec(ctx, "image: shop:2, port: 8080"+tool.finalFields)
		u.expectValue(ctx, readImage, "shop:2")
		Expect(u.run(ctx, readCount)).To(Equal("0"))
		Eventually(servingPods).Should(ConsistOf(HavePrefix("tool-")))

		By("moving back, and releasing another port")
		follow("## Move back", "image: shop:2, port: 8080, expose: NodePort, replicas: 3"+absorb)
		u.run(ctx, "kubectl delete replicaset/tool")
		u.applySpec(ctx, "image: shop:3, port: 9090, servicePort: 8080, expose: NodePort, replicas: 2"+absorb)
		u.expectValue(ctx, readImage, "shop:3")
		Eventually(servingPods).Should(And(HaveLen(2), HaveEach(HavePrefix("web-"))))
		Expect(u.run(ctx, readService)).To(Equal(service))
	},
	Entry("with Flagger's writes", flagger),
	Entry("with the writes of Argo Rollouts", argoRollouts),
)
