package plugin

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/manual"
	"mycompany.io/application-operator/test/support/suite"
)

const kustomizePage = "deploy/docs/adopt-kustomize.md"

// repository is a copy of testdata/overlays that moves to Applications, beside its old checkout.
type repository struct {
	folder string
	// tool is the field manager of a tool that syncs server-side, or empty for kubectl apply.
	tool string
	// These are the shell blocks of the page's steps.
	convert, compare, adopt, preview, list, apply string
}

// overlay is an environment of the repository.
type overlay struct{ name, namespace, deployments string }

func newRepository(tool string, overlays []overlay) *repository {
	root := GinkgoT().TempDir()
	r := &repository{folder: filepath.Join(root, "new"), tool: tool}
	for _, checkout := range []string{"old", "new"} {
		Expect(os.CopyFS(filepath.Join(root, checkout), os.DirFS("testdata/overlays"))).To(Succeed())
		for _, o := range overlays {
			r.edit("../"+checkout+"/"+o.name+"/kustomization.yaml", "shop-"+o.name, o.namespace)
		}
	}
	checkout, err := filepath.Abs("../../..")
	Expect(err).NotTo(HaveOccurred())
	Expect(os.Symlink(checkout, filepath.Join(root, "application-operator"))).To(Succeed())

	scripts, err := manual.Scripts(kustomizePage, "## Steps")
	Expect(err).NotTo(HaveOccurred())
	Expect(scripts).To(HaveLen(6))
	r.convert, r.compare, r.adopt, r.preview, r.list, r.apply = scripts[0], scripts[1], scripts[2], scripts[3], scripts[4], scripts[5]
	if tool != "" {
		r.adopt = strings.Replace(r.adopt, "--adopt", "--adopt --field-manager="+tool, 1)
		r.apply += " --server-side --force-conflicts --field-manager=" + tool
	}
	return r
}

// edit replaces pairs of texts in a file.
func (r *repository) edit(file string, pairs ...string) {
	GinkgoHelper()
	content := r.read(file)
	for i := 0; i < len(pairs); i += 2 {
		Expect(content).To(ContainSubstring(pairs[i]))
		content = strings.Replace(content, pairs[i], pairs[i+1], 1)
	}
	r.write(file, content)
}

func (r *repository) read(file string) string {
	content, err := os.ReadFile(filepath.Join(r.folder, file))
	Expect(err).NotTo(HaveOccurred())
	return string(content)
}

func (r *repository) write(file, content string) {
	Expect(os.WriteFile(filepath.Join(r.folder, file), []byte(content), 0o600)).To(Succeed())
}

// try runs a script of the page, which shows prod, for an overlay.
func (r *repository) try(ctx context.Context, o overlay, script string) result {
	GinkgoHelper()
	script = strings.NewReplacer("web-prod", o.deployments, "shop-prod", o.namespace, "prod", o.name).Replace(script)
	return paste(ctx, fmt.Sprintf("cd '%s'\n%s", r.folder, script))
}

func (r *repository) run(ctx context.Context, o overlay, script string) result {
	GinkgoHelper()
	outcome := r.try(ctx, o, manual.AsPasted(ctx, script))
	Expect(outcome.code).To(BeZero(), "%s\n%s%s", script, outcome.stdout, outcome.stderr)
	return outcome
}

// rewrite makes the edits of steps 1 to 4.
func (r *repository) rewrite(ctx context.Context, prod overlay) {
	By("converting the base and the overlay's own Deployment, and keeping the skipped Service")
	Expect(r.run(ctx, prod, r.convert).stderr).To(ContainSubstring(`Skipped: Service "web-peers"`))
	_, skipped, _ := strings.Cut(r.read("base/service.yaml"), "---\n")
	r.write("base/service.yaml", skipped)
	r.edit("base/kustomization.yaml", "resources: [deployment.yaml,", "configurations: [kustomize.yaml]\nresources: [app.yaml,")
	r.run(ctx, prod, "kubectl application import -f prod/api.yaml > prod/app.yaml")
	r.edit("prod/kustomization.yaml", "api.yaml", "app.yaml")

	By("replacing the overlay's budget with a patch")
	const budget = "- target: {kind: Application, name: web}\n" +
		`  patch: '- {op: add, path: /spec/disruptionBudget, value: {maxUnavailable: 1, unhealthyPodEvictionPolicy: ""}}'` + "\n"
	r.edit("prod/kustomization.yaml", " budget.yaml,", "", "patches:\n", "patches:\n"+budget)

	By("rewriting the patches, the replacement, the labels and the variable")
	patches, err := manual.Manifests(kustomizePage, "## Steps")
	Expect(err).NotTo(HaveOccurred())
	r.edit("prod/kustomization.yaml", patches[:2]...)
	r.edit("staging/kustomization.yaml", "kind: Deployment", "kind: Application", "/spec/template/spec/containers/0/", "/spec/")
	r.edit("base/kustomization.yaml", "kind: Deployment", "kind: Application", "spec.template.spec.containers.0.", "spec.")
	for _, name := range []string{"staging", "prod"} {
		const fields = "\n  fields: [{group: application.mycompany.io, kind: Application, path: spec/labels, create: true}]"
		r.edit(name+"/kustomization.yaml", "{stage: "+name+"}", "{stage: "+name+"}"+fields)
	}
	r.write("base/kustomize.yaml", r.read("base/kustomize.yaml")+"varReference: [{kind: Application, path: spec/env/value}]\n")

	By("copying the name of the Service, which the comparison shows")
	Expect(r.try(ctx, prod, r.compare).stdout).To(ContainSubstring("<   name: orders-prod"))
	r.edit("prod/app.yaml", "serviceName: orders", "serviceName: orders-prod")
	r.edit("prod/ingress.yaml", "name: orders", "name: orders-prod")
}

// repeatHotfix adds the patch that step 6 shows for a variable from kubectl set env.
func (r *repository) repeatHotfix(o overlay) {
	patches, err := manual.Manifests(kustomizePage, "## Steps")
	Expect(err).NotTo(HaveOccurred())
	Expect(patches).To(HaveLen(3))
	file := o.name + "/kustomization.yaml"
	r.write(file, r.read(file)+patches[2])

	// Later, the old checkout is the reference for the running objects.
	forDeployment := strings.NewReplacer("Application", "Deployment", "/spec/", "/spec/template/spec/containers/0/")
	r.write("../old/"+file, r.read("../old/"+file)+forDeployment.Replace(patches[2]))
}

// pruneAfterHeldUpReleases follows the manual's steps for generated ConfigMaps, during a conflict and with an invalid spec.
func (r *repository) pruneAfterHeldUpReleases(ctx context.Context, o overlay) {
	scripts, err := manual.Scripts("deploy/docs/pruning.md", "## With kubectl")
	Expect(err).NotTo(HaveOccurred())
	Expect(scripts).To(HaveLen(2))
	preview, release := scripts[0], scripts[1]
	r.edit("base/app.yaml", "\nspec:\n", "\nspec:\n  replicas: 2\n")
	r.run(ctx, o, release)

	const (
		configMapOfPods = "$(kubectl get deployment/web-prod --namespace shop-prod --output=jsonpath={..configMapRef.name})"
		zoneOfPods      = "kubectl get configmap/" + configMapOfPods + " --namespace shop-prod --output=jsonpath={.data.zone}"
		allZones        = "kubectl get configmaps --namespace shop-prod --output=jsonpath={..data.zone}"
	)
	By("releasing new settings during a conflict")
	r.run(ctx, o, "kubectl scale deployment/web-prod --namespace shop-prod --replicas=1")
	r.edit("base/kustomization.yaml", "zone=west", "zone=north")
	Expect(r.try(ctx, o, release).stderr).To(ContainSubstring("owns replicas"))
	Expect(r.run(ctx, o, zoneOfPods).stdout).To(Equal("west"))
	r.edit("base/app.yaml", "replicas: 2", "replicas: 1")
	r.run(ctx, o, release)
	Expect(r.run(ctx, o, zoneOfPods).stdout).To(Equal("north"))

	By("releasing new settings with a CPU limit below the request")
	r.edit("base/kustomization.yaml", "zone=north", "zone=south")
	r.edit(o.name+"/kustomization.yaml", "{memory: 96Mi}", "{cpu: 1m}")
	Expect(r.try(ctx, o, release).stderr).To(ContainSubstring("resources.requests"))
	Expect(r.run(ctx, o, zoneOfPods).stdout).To(Equal("north"))
	r.edit(o.name+"/kustomization.yaml", "{cpu: 1m}", "{cpu: 1}")
	r.run(ctx, o, release)
	Expect(r.run(ctx, o, zoneOfPods).stdout).To(Equal("south"))
	Expect(r.run(ctx, o, allZones).stdout).To(Equal("south"), "the last command should prune the old ConfigMaps")

	By("releasing beside another team's Application and ConfigMap that have the selector's label")
	const applications = "kubectl get appl --namespace shop-prod --output=jsonpath={.items[*].metadata.name}"
	r.write("removed.yaml", "apiVersion: application.mycompany.io/v1alpha1\nkind: Application\n"+
		"metadata: {name: old, labels: {stage: "+o.name+"}}\nspec: {image: a}")
	r.write("settings.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: old, labels: {stage: "+o.name+"}}")
	r.run(ctx, o, "kubectl apply --namespace shop-prod --filename=removed.yaml,settings.yaml")
	Expect(r.run(ctx, o, preview).stdout).To(ContainSubstring("/old pruned"))
	stopped := r.try(ctx, o, release)
	Expect(stopped.code).To(Equal(1))
	Expect(lastLine(stopped.stdout)).To(Equal("application.application.mycompany.io/old pruned (server dry run)"))
	Expect(r.run(ctx, o, applications).stdout).To(Equal("old " + o.deployments))

	By("deleting that Application on purpose")
	r.run(ctx, o, "kubectl delete appl/old --namespace shop-prod")
	Expect(r.run(ctx, o, release).stdout).To(ContainSubstring("configmap/old pruned"))

	By("releasing new settings while a hotfix of envFrom is yielded")
	const hotfix = `[{"op": "add", "path": "/spec/template/spec/containers/0/envFrom/-", "value": {"secretRef": {"name": "fix"}}}]`
	r.run(ctx, o, "kubectl patch deployment/web-prod --namespace shop-prod --type=json --patch='"+hotfix+"'")
	r.edit("base/app.yaml", "\nspec:\n", "\nspec:\n  conflictPolicy: Yield\n")
	r.edit("base/kustomization.yaml", "zone=south", "zone=east")
	Expect(r.try(ctx, o, release).stdout).To(ContainSubstring("FieldsYielded"))
	Expect(r.run(ctx, o, zoneOfPods).stdout).To(Equal("south"))
}

// identities returns the UIDs of the objects that the move must not replace.
func (r *repository) identities(ctx context.Context, o overlay) []string {
	r.run(ctx, o, "kubectl rollout status deployments --namespace shop-prod")
	Eventually(func() string {
		return r.run(ctx, o, "kubectl get pods --namespace shop-prod --output=jsonpath={..deletionTimestamp}").stdout
	}).Should(BeEmpty())
	return strings.Fields(r.run(ctx, o,
		"kubectl get deployments,replicasets,pods,services,ingresses,poddisruptionbudgets --namespace shop-prod --output='jsonpath={.items[*].metadata.uid}'").stdout)
}

var _ = DescribeTable("A kustomize repository moves over by the manual, and its later edits reach the pods", withControllers, func(ctx SpecContext, tool string) {
	staging := overlay{name: "staging", namespace: suite.CreateNamespace(ctx, env), deployments: "web-staging"}
	DeferCleanup(suite.DeleteWorkloads, env, staging.namespace)
	prod := overlay{name: "prod", namespace: namespace, deployments: "web-prod api-prod"}
	overlays := []overlay{staging, prod}
	r := newRepository(tool, overlays)
	applyOld := strings.Replace(r.apply, "-k prod", "-k ../old/prod", 1)
	before := map[overlay][]string{}
	for _, o := range overlays {
		r.run(ctx, o, applyOld)
		if o == staging {
			r.run(ctx, o, "kubectl set env deployment/web-prod --namespace shop-prod FIX=1")
		}
		before[o] = r.identities(ctx, o)
	}

	r.rewrite(ctx, prod)
	for _, o := range overlays {
		By("comparing, adopting and merging " + o.name)
		r.run(ctx, o, r.compare)
		r.run(ctx, o, r.adopt)
		ofChildren, ofObjects, _ := strings.Cut(r.preview, "\n")
		if o == staging {
			Expect(r.try(ctx, o, ofChildren).stdout).To(MatchRegexp(`(?m)^- +- name: FIX`))
			r.repeatHotfix(o)
		}
		Expect(r.try(ctx, o, ofChildren).stdout).To(BeEmpty())
		Expect(r.try(ctx, o, ofObjects).stdout).NotTo(MatchRegexp(`(?m)^diff .*/(apps|v1|networking|policy)\.`))
		Expect(r.try(ctx, o, r.list).stdout).To(And(ContainSubstring("< deployment.apps/web-"), Not(MatchRegexp("peers|ingress|configmap"))))
		if tool != "" {
			r.run(ctx, o, applyOld) // a sync before the merge
		}
		r.run(ctx, o, r.apply+"\n"+r.adopt)
		Expect(r.identities(ctx, o)).To(ConsistOf(before[o]))
	}

	By("making the same edits in both checkouts")
	for _, checkout := range []string{"../old/", ""} {
		r.edit(checkout+"base/kustomization.yaml", "zone=east", "zone=west")
		r.edit(checkout+"staging/kustomization.yaml", `newTag: "1"`, `newTag: "2"`, "64Mi", "96Mi")
		r.edit(checkout+"prod/kustomization.yaml", `newTag: "1"`, `newTag: "2"`, "512Mi", "1Gi", "value: warn", "value: error")
	}
	r.edit("../old/base/deployment.yaml",
		"{cpu: 10m}", "{cpu: 10m}, limits: {cpu: 750m}",
		"value: info}\n", "value: info}\n        - {name: ADDED, value: later}\n")
	r.edit("base/app.yaml",
		"  resources:\n", "  resources:\n    limits: {cpu: 750m}\n",
		"value: info\n", "value: info\n  - {name: ADDED, value: later}\n")
	for _, o := range overlays {
		r.run(ctx, o, r.apply+"\nkubectl application wait -k prod --stable-for=0")

		// The old repository would change nothing in the running objects.
		const specs = ` --output='go-template={{range .items}}{{template "object" .}}{{else}}{{template "object" .}}{{end}}` +
			`{{define "object"}}{{println .metadata.name .metadata.labels.stage .spec}}{{end}}'`
		running := r.run(ctx, o, "kubectl get -k ../old/prod"+specs).stdout
		Expect(running).To(And(ContainSubstring("web:2"), ContainSubstring("west"), ContainSubstring("ADDED")))
		Expect(r.run(ctx, o, "kubectl replace -k ../old/prod --dry-run=server"+specs).stdout).To(Equal(running))
	}
	Expect(r.run(ctx, staging, "kubectl set env deployment/web-prod --namespace shop-prod --list").stdout).To(ContainSubstring("FIX=1"))
	if tool == "" {
		r.pruneAfterHeldUpReleases(ctx, staging)
	}
},
	Entry("with kubectl apply", ""),
	Entry("with a server-side sync between the adoption and the merge", toolManager),
)
