package gitops

import (
	"os"
	"strings"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

const kustomizePage = "deploy/docs/adopt-kustomize.md"

// overlay is an environment of testdata/overlays. Its terminal rewrites the page's commands, which show prod.
type overlay struct {
	*environment
	name  string
	count int
}

// newOverlays deploys staging and prod from one checkout. An autoscaler has given prod a third pod.
func newOverlays(j *journey, by tool) []*overlay {
	checkout := j.newTerminal()
	j.Expect(os.CopyFS(checkout.folder, os.DirFS("testdata/overlays"))).To(Succeed())
	overlays := []*overlay{{name: "staging", count: 2}, {name: "prod", count: 3}}
	for _, o := range overlays {
		own := j.inNewNamespace("shop")
		names := strings.NewReplacer("shop-prod", own.namespace, "prod", o.name)
		o.environment = &environment{terminal: &terminal{journey: own, folder: checkout.folder, names: names}, tool: by}
		o.replace(o.name+"/kustomization.yaml", "shop-"+o.name, o.namespace)
		o.deploy(o.build())
		if o.name == "prod" {
			o.kubectl("patch", "deployment/web-prod", "--subresource=scale", "--field-manager=kube-controller-manager",
				"--type=merge", "--patch=spec: {replicas: 3}")
		}
		o.recordPods(o.count)
	}
	return overlays
}

func (o *overlay) build() string { return o.run("kubectl kustomize prod") }

// moveOverlays follows the page's steps to the last one. The plugin's suite tests their checks on a larger repository.
func moveOverlays(overlays []*overlay) {
	checkout := overlays[0]
	if checkout.tool.argo != nil {
		for _, o := range overlays {
			o.setUpArgoCDAsIn(kustomizePage, "## Steps")
		}
	}
	checkout.run("cp -R . ../old")
	checkout.run(checkout.block(kustomizePage, "## Steps", "> base/app.yaml"))
	checkout.replace("base/kustomization.yaml", "[deployment.yaml, service.yaml]", "[app.yaml]\nconfigurations: [kustomize.yaml]")
	checkout.replace("prod/kustomization.yaml", ", autoscaler.yaml", "")
	checkout.edit("prod/kustomization.yaml", func(text string) string {
		return text + "    - {op: add, path: /spec/autoscaling, value: {maxReplicas: 6}}\n"
	})
	forApplication := strings.NewReplacer("kind: Deployment", "kind: Application", "/spec/template/spec/containers/0/", "/spec/")
	for _, o := range overlays {
		o.edit(o.name+"/kustomization.yaml", forApplication.Replace)
	}

	for _, o := range overlays {
		adopt := strings.Replace(o.block(kustomizePage, "## Steps", "--adopt"), "--adopt", "--adopt "+o.tool.importFlag, 1)
		o.run(adopt)
		o.release(o.build())
		o.run(adopt)
	}

	checkout.replace("base/app.yaml", "deletionPolicy: Orphan", "deletionPolicy: Delete")
	if argo := checkout.tool.argo; argo != nil {
		argo.expectFailedReleaseToHoldJob(checkout.journey, checkout.build())
	}
	for _, o := range overlays {
		o.release(o.build())
		o.expectSamePods(o.count)
	}
}

// goBackToOverlays follows "Going back" of the page on kustomize, edits the base, and retires the service.
func goBackToOverlays(j *journey, by tool) {
	overlays := newOverlays(j, by)
	checkout := overlays[0]
	moveOverlays(overlays)

	j.t.Log("releasing a new image, and then setting Orphan again")
	checkout.replace("base/app.yaml", "image: shop:1", "image: shop:2")
	for _, o := range overlays {
		o.release(o.build())
		o.recordPods(o.count)
	}
	checkout.replace("base/app.yaml", "deletionPolicy: Delete", "deletionPolicy: Orphan")
	for _, o := range overlays {
		checkPolicy := o.block(kustomizePage, goingBack, "finalizers")
		o.refusesForNow(checkPolicy)
		o.deploy(o.build())
		o.run(checkPolicy)
	}

	j.t.Log("restoring the old files, at first without the later release")
	checkout.run("cp -R . ../current && rm base/app.yaml base/kustomize.yaml && cp -R ../old/. .")
	compare := checkout.block(kustomizePage, goingBack, "before.yaml")
	checkout.refuses(compare, "image: shop:1")
	checkout.replace("base/deployment.yaml", "image: shop:1", "image: shop:2")
	for _, o := range overlays {
		o.run(compare)
		lists := o.refuses(o.block(kustomizePage, goingBack, "before.txt"), "< application.application.mycompany.io/web-"+o.name)
		o.Expect(lists).NotTo(ContainSubstring("configmap"))
	}

	for _, o := range overlays {
		o.runPrintedCommands(o.run(o.block(kustomizePage, goingBack, "application export")))
	}
	for _, o := range overlays {
		o.mergeOldFiles()
		o.expectSamePods(o.count)
	}

	j.t.Log("removing a variable, and changing a generated ConfigMap")
	checkout.replace("base/deployment.yaml", "        - {name: REMOVED, value: soon}\n", "")
	checkout.replace("base/kustomization.yaml", "zone=east", "zone=west")
	for _, o := range overlays {
		o.deploy(o.build())
		for _, pod := range o.pods(o.count) {
			container := pod.Spec.Containers[0]
			o.Expect(container.Env).To(Equal([]corev1.EnvVar{{Name: "DATABASE", Value: o.name}}))
			o.Expect(o.kubectl("get", "configmap/"+container.EnvFrom[0].ConfigMapRef.Name, "--output=jsonpath={.data.zone}")).To(Equal("west"))
		}
		o.retire("kubectl delete -k prod")
	}
}

// mergeOldFiles follows the steps from the merge on. Before the merge, it pastes the next block too early, and with a wrong namespace.
func (o *overlay) mergeOldFiles() {
	if !o.tool.prunes() {
		o.deploy(o.build())
		return
	}
	removeMarks := o.block(kustomizePage, goingBack, "kubectl annotate")
	const marks = "--output=jsonpath={.items[*].metadata['labels','annotations']}"
	marked := o.kubectl("get", "services", marks)
	o.refusesForNow(removeMarks)
	o.refuses(strings.ReplaceAll(removeMarks, "shop-prod", "mistyped"), "does not match the namespace")
	o.Expect(o.kubectl("get", "services", marks)).To(Equal(marked))

	if o.name == "staging" && o.tool.deployWithoutPruning != nil {
		o.tool.deployWithoutPruning(o.journey, o.build())
		o.refusesForNow(removeMarks)
		forOverlay := strings.NewReplacer("appl/web", "appl/web-prod", "--namespace shop", "--namespace shop-prod")
		o.run(forOverlay.Replace(o.block(underAToolPage, goingBack, "kubectl delete")))
	} else {
		o.deploy(o.build())
	}
	o.run(removeMarks)
	o.tool.syncByHand(o.journey, o.build())
}

// moveAutoscalerV1 follows the page's steps for a base that has an autoscaler of autoscaling/v1, without a minimum or a target.
func moveAutoscalerV1(j *journey, by tool) {
	const autoscaler = `
apiVersion: autoscaling/v1
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec: {maxReplicas: 6, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
`
	checkout := j.newTerminal("shop-prod", j.namespace, "base/service.yaml", "base/service.yaml,base/autoscaler.yaml")
	o := &overlay{environment: &environment{terminal: checkout, tool: by}}
	j.Expect(os.CopyFS(o.folder, os.DirFS("testdata/overlays"))).To(Succeed())
	o.write("base/autoscaler.yaml", autoscaler)
	o.replace("base/kustomization.yaml", "service.yaml", "service.yaml, autoscaler.yaml")
	o.write("prod/kustomization.yaml", "{namespace: "+j.namespace+", nameSuffix: -prod, resources: [../base]}")
	o.deploy(o.build())
	o.recordPods(1)

	o.run("cp -R . ../old")
	o.Expect(o.run(o.block(kustomizePage, "## Steps", "> base/app.yaml"))).NotTo(ContainSubstring("Skipped"))
	o.replace("base/kustomization.yaml", "[deployment.yaml, service.yaml, autoscaler.yaml]", "[app.yaml]\nconfigurations: [kustomize.yaml]")
	adopt := strings.Replace(o.block(kustomizePage, "## Steps", "--adopt"), "--adopt", "--adopt "+by.importFlag, 1)
	o.run(adopt)
	o.release(o.build())
	o.run(adopt)
	o.expectSamePods(1)

	j.t.Log("editing the bounds and the target")
	o.replace("base/app.yaml", "minReplicas: 1", "minReplicas: 2")
	o.replace("base/app.yaml", "maxReplicas: 6", "maxReplicas: 8")
	o.replace("base/app.yaml", "Percentage: 80", "Percentage: 60")
	o.release(o.build())
	const settings = "--output=jsonpath={.spec.minReplicas} {.spec.maxReplicas} {.spec.metrics[*].resource.target.averageUtilization}"
	o.Expect(o.kubectl("get", "hpa/web-prod", settings)).To(Equal("2 8 60"))
	o.Expect(o.before).To(ContainElements(o.uids("horizontalpodautoscalers")))
}
