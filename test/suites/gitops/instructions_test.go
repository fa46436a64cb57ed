package gitops

import (
	"maps"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/envsubst"
	"github.com/fluxcd/pkg/ssa/utils"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

const (
	syncWave   = "argocd.argoproj.io/sync-wave"
	substitute = "kustomize.toolkit.fluxcd.io/substitute"

	// shop is a service of two pods, with placeholders for the Deployment's further metadata and the container's further fields.
	shop = `
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, METADATA}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      containers:
      - name: web
        image: shop:1
        CONTAINER
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: 8080}]}
`

	// migration is a Job that stays unfinished, because it is suspended.
	migration = `
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, annotations: {` + syncWave + `: "1"}}
spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: migrate, image: "shop:2"}]}}}
`
)

func shopWith(metadata, container string) string {
	return strings.NewReplacer("METADATA", metadata, "CONTAINER", container).Replace(shop)
}

// syncUntilJob applies the waves of a commit in order, and stops after the first wave that has a Job, for which Argo CD would wait.
func (j *journey) syncUntilJob(manifests string) {
	j.t.Helper()
	for _, wave := range inWaves(j.objectsOf(manifests)) {
		argoSync{}.apply(j, wave)
		if slices.ContainsFunc(wave, func(object *unstructured.Unstructured) bool { return object.GetKind() == "Job" }) {
			return
		}
	}
}

// withPostBuild is Flux with a Kustomization that substitutes variables.
func withPostBuild(variables map[string]string) tool {
	by := withFlux
	by.deploy = func(j *journey, manifests string) {
		j.t.Helper()
		var built []string
		for _, object := range j.objectsOf(manifests) {
			text := utils.ObjectToYAML(object)
			if object.GetLabels()[substitute] != "disabled" && object.GetAnnotations()[substitute] != "disabled" {
				var err error
				text, err = envsubst.Eval(text, func(name string) (string, bool) { return variables[name], true })
				j.Expect(err).NotTo(HaveOccurred())
			}
			built = append(built, text)
		}
		j.sync(strings.Join(built, "\n---\n"))
	}
	return by
}

// deployShop runs the manifests, and puts them into the checkout.
func deployShop(j *journey, by tool, manifests string) *environment {
	e := &environment{terminal: j.newTerminal("--namespace shop", "--namespace "+j.namespace), tool: by}
	deployment, service, _ := strings.Cut(manifests, "---")
	e.write("deployment.yaml", deployment)
	e.write("service.yaml", service)
	e.deploy(manifests)
	e.recordPods(2)
	return e
}

// importLive runs the first step of the page on adoptions, and returns its messages.
func (e *environment) importLive() string {
	e.t.Helper()
	return e.run(strings.Replace(e.block(adoptPage, "## Adopt a Deployment", "--adopt"), "--adopt", "--adopt "+e.tool.importFlag, 1))
}

func releaseAfterMigration(j *journey) {
	e := deployShop(j, withArgoCD, shopWith("annotations: {"+syncWave+`: "2"}`, ""))
	e.importLive()
	e.importLive() // as the page advises after a timeout
	e.release(e.read("app.yaml"))
	e.expectSamePods(2)
	e.Expect(e.deployment().Annotations).To(HaveKeyWithValue(syncWave, "2"))

	j.t.Log("releasing an image together with its migration")
	e.replace("app.yaml", "image: shop:1", "image: shop:2")
	e.syncUntilJob(e.read("app.yaml") + migration)
	e.journey.run("wait", "web", "--stable-for=0")
	e.Expect(e.pods(2)).To(HaveEach(HaveField("Spec.Containers", ConsistOf(HaveField("Image", "shop:1")))))
	e.kubectl("delete", "job/migrate")
	e.release(e.read("app.yaml"))
	e.Expect(e.pods(2)).To(HaveEach(HaveField("Spec.Containers", ConsistOf(HaveField("Image", "shop:2")))))

	j.t.Log("changing the wave of the Application")
	e.replace("app.yaml", syncWave+`: "2"`, syncWave+`: "5"`)
	e.release(e.read("app.yaml"))
	haveWave := func(wave string) types.GomegaMatcher {
		return HaveField("GetAnnotations()", HaveKeyWithValue(syncWave, wave))
	}
	imported, _ := e.journey.run("import", "web", "--adopt", "--yes")
	e.Expect(e.objectsOf(imported)).To(HaveExactElements(haveWave("5")))
	for before, after := range map[string]string{"2": "5", "-1": "-1"} {
		e.kubectl("annotate", "--overwrite", "service/web", syncWave+"="+before)
		exported, messages := e.journey.run("export", "web")
		e.Expect(messages).NotTo(ContainSubstring("postBuild"))
		e.Expect(e.objectsOf(exported)).To(HaveExactElements(haveWave("5"), haveWave(after)))
	}
}

// holdLaterWave releases an image that cannot be pulled, together with a Job in a later wave.
func holdLaterWave(j *journey) {
	manifests := shopWith("", "")
	e := deployShop(j, withArgoCD, manifests)
	argo := e.tool.argo

	j.t.Log("before the move")
	argo.expectFailedReleaseToHoldJob(j, manifests)
	e.deploy(manifests)
	e.expectSamePods(2)

	j.t.Log("after a move that has skipped its first step")
	e.Expect(e.importLive()).To(And(ContainSubstring("reports a failed release as Healthy"), ContainSubstring(setUpPage)))
	application := e.read("app.yaml")
	e.release(application)
	e.Expect(argo.sync(j, j.withFailingImage(application)+laterJob)).To(Succeed())
	e.Expect(e.uids("jobs")).To(HaveLen(1))
	e.kubectl("delete", "jobs", "--all")
	e.release(application)

	j.t.Log("after that step")
	e.setUpArgoCDAsIn(underAToolPage, "## Steps")
	argo.expectFailedReleaseToHoldJob(j, application)
	e.Expect(argo.sync(j, strings.Replace(application, "shop:1", "shop:2", 1)+laterJob)).To(Succeed())
	e.Expect(e.deployment().Status).To(And(HaveField("UpdatedReplicas", BeEquivalentTo(2)), HaveField("Replicas", BeEquivalentTo(2))))
	e.Expect(e.uids("jobs")).To(HaveLen(1))
}

// importWithHelmsKeepAnnotation imports a Deployment that Helm had released before Argo CD took over.
func importWithHelmsKeepAnnotation(j *journey) {
	const warning = `Argo CD reads the annotation "helm.sh/resource-policy: keep" of `
	manifests := shopWith("annotations: {meta.helm.sh/release-name: shop}", "")
	manifests = strings.Replace(manifests, "metadata: {name: web}", "metadata: {name: web, annotations: {helm.sh/resource-policy: keep}}", 1)
	e := deployShop(j, withArgoCD, manifests)
	e.tool.importFlag = "--field-manager=kubectl" // the former release's annotation requires the flag
	e.Expect(e.importLive()).To(ContainSubstring(warning + "Service web,"))
	e.Expect(e.deployment().Annotations).To(HaveKeyWithValue("helm.sh/resource-policy", "keep"))

	e.kubectl("delete", "appl/web")
	_, messages := e.journey.run("import", "web")
	e.Expect(messages).To(ContainSubstring(warning + "Service web,"))
}

func keepShellVariable(j *journey, section string) {
	const command = `command: [sh, -c, "serve ${PORT:-8080}"]`
	e := deployShop(j, withPostBuild(map[string]string{"PORT": "1"}), shopWith(section+": {"+substitute+": disabled}", command))
	e.importLive()
	e.release(e.read("app.yaml"))
	e.expectSamePods(2)

	e.replace("app.yaml", "image: shop:1", "image: shop:2")
	e.release(e.read("app.yaml"))
	e.Expect(e.pods(2)).To(HaveEach(HaveField("Spec.Containers", ConsistOf(And(
		HaveField("Image", "shop:2"), HaveField("Command", ContainElement("serve ${PORT:-8080}")))))))
}

// moveWithVariables follows the section on Flux's variables.
func moveWithVariables(j *journey) {
	const page, section = "deploy/docs/reference/adoption.md", "## Flux's variables"
	variables := map[string]string{"TAG": "1", "N": "2", "PASSWORD": "hunter2"}
	manifests := shopWith("", `env: [{name: PASSWORD, value: "${PASSWORD}"}, {name: LISTEN, value: "$${PORT}"}]`)
	manifests = strings.NewReplacer("shop:1", "shop:${TAG}", "replicas: 2", "replicas: ${N}").Replace(manifests)
	e := deployShop(j, withPostBuild(variables), manifests)
	_, messages := e.journey.run("import", "web")
	e.Expect(messages).To(And(ContainSubstring("postBuild"), ContainSubstring("reference/adoption.md#fluxs-variables")))
	e.Expect(messages).NotTo(ContainSubstring("health check"))

	convert := e.block(page, section, "import -f")
	e.refuses(convert, "replicas")
	e.replace("deployment.yaml", "${N}", "1")
	e.Expect(e.run(convert)).NotTo(ContainSubstring("postBuild"))
	e.replace("app.yaml", "replicas: 1", "replicas: ${N}")
	e.Expect(e.read("app.yaml")).NotTo(ContainSubstring("hunter2"))

	adopt := e.block(page, section, "--adopt")
	e.run(adopt)
	e.release(e.read("app.yaml"))
	e.run(adopt)
	e.expectSamePods(2)

	maps.Copy(variables, map[string]string{"TAG": "2", "N": "3", "PASSWORD": "rotated"})
	e.release(e.read("app.yaml"))
	e.Expect(e.pods(3)).To(HaveEach(HaveField("Spec.Containers", ConsistOf(And(
		HaveField("Image", "shop:2"),
		HaveField("Env", Equal([]corev1.EnvVar{{Name: "PASSWORD", Value: "rotated"}, {Name: "LISTEN", Value: "${PORT}"}})))))))

	_, messages = e.journey.run("export", "web")
	e.Expect(messages).To(ContainSubstring("postBuild"))
}

// compareOverlayWithWave needs no cluster. The comparison of the page on kustomize must show a wave that Argo CD would not read.
func compareOverlayWithWave(j *journey) {
	t := j.newTerminal()
	t.run("mkdir base prod")
	t.write("base/all.yaml", shopWith("", ""))
	t.write("base/kustomization.yaml", "resources: [all.yaml]\n")
	patch := func(kind, content string) {
		t.write("prod/kustomization.yaml", "resources: [../base]\npatches:\n- target: {kind: "+kind+"}\n  patch: '{kind: "+kind+", "+content+"}'\n")
	}
	const (
		wave   = "metadata: {name: web, annotations: {" + syncWave + `: "2"}}`
		inSpec = "spec: {deployment: {metadata: {annotations: {" + syncWave + `: "2"}}}}`
	)
	patch("Deployment", wave)
	t.run("cp -R . ../old && kubectl application import -f ../old/base/all.yaml > base/all.yaml")

	compare := t.block(kustomizePage, "## Steps", "before.yaml")
	patch("Application", "metadata: {name: web}, "+inSpec)
	t.refuses(compare, `< # The Application has the annotation "`+syncWave)
	patch("Application", wave+", "+inSpec)
	t.run(compare)
}
