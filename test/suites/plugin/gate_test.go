package plugin

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

// gatedJob runs the manual's job with its gate, under the sample Role for that.
type gatedJob struct{ reader }

func newGatedJob(ctx context.Context, fields string) *gatedJob {
	GinkgoHelper()
	binding := strings.NewReplacer("shop", namespace, "deploy/", "../../../deploy/").Replace(scriptsOf("deploy/docs/release.md", "## In a CI pipeline")[0])
	bound := paste(ctx, binding)
	Expect(bound.code).To(BeZero(), bound.stderr)
	Eventually(ctx, func() int {
		return kubectl(ctx, "", "auth", "can-i", "list", "pods", "--as="+pipelineAccount(), "--namespace="+namespace).code
	}).Should(BeZero())

	job := &gatedJob{reader{folder: GinkgoT().TempDir()}}
	job.expectRelease(ctx, fields)
	return job
}

func pipelineAccount() string { return "system:serviceaccount:" + namespace + ":ci" }

// try edits the file, and runs the job.
func (j *gatedJob) try(ctx context.Context, fields string) result {
	GinkgoHelper()
	j.edit("spec: {" + fields + "}")
	r := paste(ctx, "cd '"+j.folder+"'\n"+`kubectl() { command kubectl "$@" --as=`+pipelineAccount()+" --namespace="+namespace+"; }\n"+manualJob())
	Expect(r.stderr).NotTo(MatchRegexp(permissionWarning))
	return r
}

func (j *gatedJob) expectRelease(ctx context.Context, fields string) {
	GinkgoHelper()
	r := j.try(ctx, fields)
	Expect(r.code).To(BeZero(), r.stderr)
	awaitHistory(ctx)
}

// expectAdvice expects the gate to stop a file. It returns the error, and the edit that it prints as fields of the spec.
func (j *gatedJob) expectAdvice(ctx context.Context, fields string) (message, edit string) {
	GinkgoHelper()
	stored := theApplication(ctx).Spec
	r := j.try(ctx, fields)
	Expect(r.code).NotTo(BeZero())
	Expect(theApplication(ctx).Spec).To(Equal(stored))
	Expect(r.stdout).NotTo(ContainSubstring("kubectl application conflicts"))

	var edits []string
	for _, match := range regexp.MustCompile(`(?m)^  spec\.(\w+: .*)`).FindAllStringSubmatch(r.stderr, -1) {
		edits = append(edits, match[1])
	}
	return oneLine(r.stderr), strings.Join(edits, ", ")
}

var _ = Describe("The advice of the gate", withControllers, func() {
	const first = "image: 'a:1', replicas: 1, progressDeadlineSeconds: 5, port: 8080, expose: ClusterIP, disruptionBudget: {}"

	DescribeTable("lets a fix go out, and a bad fix is rolled back,", func(ctx SpecContext, hotfix, live string) {
		job := newGatedJob(ctx, first)
		job.expectRelease(ctx, "image: 'a:2'")
		runHere(ctx, hotfix)
		awaitConflicts(ctx)
		awaitHistory(ctx)
		pods := podUIDs(ctx)

		_, edit := job.expectAdvice(ctx, "image: 'a:fix'")
		Expect(edit).To(Equal(`image: "` + live + `"`))
		job.expectRelease(ctx, edit)
		Expect(pods).To(ContainElements(podUIDs(ctx)))

		bad := job.try(ctx, "image: '"+unpullableImage+"'")
		Expect(bad.code).To(Equal(1))
		Expect(bad.stdout + bad.stderr).To(ContainSubstring("was rolled back"))
		expectPods(ctx, isSynced, live)

		job.expectRelease(ctx, "image: 'a:fix'")
		expectPods(ctx, isSynced, "a:fix")
	},
		Entry("after the undo of an image", "kubectl rollout undo deployment/web", "a:1"),
		Entry("after kubectl set image", "kubectl set image deployment/web app=a:hotfix", "a:hotfix"),
	)

	It("lets a revert go out beside a count that is raised after a scale down", func(ctx SpecContext) {
		job := newGatedJob(ctx, first)
		job.expectRelease(ctx, "image: 'a:2', replicas: 2")
		raiseAfterScaleDown(ctx, 6)

		message, edit := job.expectAdvice(ctx, "image: 'a:1'")
		Expect(message).NotTo(ContainSubstring("To discard"), "that would take the added pods away")
		Expect(edit).To(Equal("replicas: 6"))
		job.expectRelease(ctx, edit)
		Expect(namedApp("web").workload(ctx)).To(Equal(workloadValues{Image: "a:1", Replicas: 6}))
	})

	It("leaves the count to an autoscaler", func(ctx SpecContext) {
		job := newGatedJob(ctx, first)
		scale(ctx, "kube-controller-manager", 3)
		awaitConflicts(ctx)

		message, _ := job.expectAdvice(ctx, "image: 'a:2'")
		Expect(message).To(ContainSubstring("remove spec.replicas"))
		job.expectRelease(ctx, "replicas: null")
		Expect(namedApp("web").workload(ctx)).To(Equal(workloadValues{Image: "a:2", Replicas: 3}))
	})

	It("hides a secret value, and publishes no pod that has it", func(ctx SpecContext) {
		job := newGatedJob(ctx, first+", args: [--plain]")
		edit(ctx, "kubectl-edit", theDeployment(ctx), containerPatch("args: [--key=s3cr3t]"))
		awaitConflicts(ctx)

		message, _ := job.expectAdvice(ctx, "args: [--require-login], expose: NodePort")
		Expect(message).To(And(ContainSubstring("without --redact"), Not(ContainSubstring("s3cr3t"))))
		Expect(message).To(ContainSubstring("Leave the new settings of Service web out of a file with the live values"))
		job.expectRelease(ctx, "args: [--key=s3cr3t], expose: ClusterIP")
		job.expectRelease(ctx, "args: [--require-login], expose: NodePort")
		Expect(theService(ctx).Spec.Type).To(Equal(corev1.ServiceTypeNodePort))
	})

	It("ends a kept hotfix under Share", func(ctx SpecContext) {
		job := newGatedJob(ctx, first+", hotfixPolicy: Share")
		mustKubectl(ctx, "set", "image", "deployment/web", "app=a:hotfix")
		awaitConflicts(ctx)
		_, edit := job.expectAdvice(ctx, "image: 'a:fix'")
		job.expectRelease(ctx, edit)

		stopped := job.try(ctx, "image: 'a:fix'")
		Expect(stopped.code).NotTo(BeZero())
		job.expectRelease(ctx, "image: 'a:fix', "+lineIn(oneLine(stopped.stderr)))
	})
})

var _ = Describe("Among the files of a release,", withControllers, func() {
	const (
		settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}}"
		app      = "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web}, spec: {image: 'a:1'}}"
	)

	DescribeTable("diff exits", func(ctx SpecContext, code int, files ...string) {
		givenSynced(ctx, "{image: 'a:1'}")
		args := []string{"diff"}
		for _, content := range files {
			args = append(args, "--filename="+writeFile(content))
		}
		Expect(plugin(ctx, args...).code).To(Equal(code))
	},
		Entry("with 0 if one file has no Application", 0, settings, app),
		Entry("with 1 if the Application after such a file changes", 1, settings, strings.Replace(app, "a:1", "a:2", 1)),
		Entry("with 0 beside an Application of Argo CD", 0, "{apiVersion: argoproj.io/v1alpha1, kind: Application, metadata: {name: shop}}", app),
		Entry("with 2 if no file has an Application", 2, settings, settings),
		Entry("with 2 for a misspelt kind", 2, strings.Replace(app, "Application", "Aplication", 1), app),
		Entry("with 2 for a misspelt group", 2, strings.Replace(app, "mycompany", "mycompny", 1), app),
	)

	It("wait names a plain Deployment as skipped", func(ctx SpecContext) {
		folder := GinkgoT().TempDir()
		plain := kubectlInNamespace(ctx, "", "create", "deployment", "plain", "--image="+unpullableImage, "--dry-run=client", "--output=yaml")
		Expect(os.WriteFile(filepath.Join(folder, "plain.yaml"), []byte(plain), 0o600)).To(Succeed())
		Expect(os.WriteFile(filepath.Join(folder, "app.yaml"), []byte(app), 0o600)).To(Succeed())
		mustKubectl(ctx, "apply", "--filename="+folder)

		r := plugin(ctx, "wait", "--filename="+folder)
		Expect(r.code).To(BeZero(), r.stderr)
		Expect(r.stderr).To(ContainSubstring(`Skipped: Deployment "plain"`))
	})
})
