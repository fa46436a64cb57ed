package gitops

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
)

// The stories of a hotfix without a hotfixPolicy. Each has three values of one field: the release has value 1, the hotfix has
// value 2, and the next release has value 3.

// hotfixedField is a field of the spec, and the way in which somebody changes it in the Deployment.
type hotfixedField struct {
	command string
	// inSpec and hotfix are formats for a value: the field of the spec, and the arguments of kubectl.
	inSpec, hotfix string
	// others are the remaining fields of the spec, and path is the field's JSONPath in the Deployment.
	others, path string
	// isCount is set for the replica count.
	isCount bool
}

// number returns the number that stands for a value. A count falls from 4, because added pods would block no release.
func (f hotfixedField) number(value int) int {
	if f.isCount {
		return 5 - value
	}
	return value
}

var hotfixedFields = []hotfixedField{
	{
		command: "scale", hotfix: "scale deployment/web --replicas=%d", isCount: true,
		inSpec: `"replicas": %d`, others: "image: shop", path: "{.spec.replicas}",
	},
	{
		command: "set image", hotfix: "set image deployment/web app=shop:%d",
		inSpec: `"image": "shop:%d"`, others: "replicas: 1", path: "{.spec.template.spec.containers[0].image}",
	},
	{
		command: "edit", hotfix: "set env deployment/web --field-manager=kubectl-edit LEVEL=%d",
		inSpec: `"env": [{"name": "LEVEL", "value": "%d"}]`, others: "image: shop", path: "{.spec.template.spec.containers[0].env[0].value}",
	},
}

// withKubectlServerSide forces, because its pipeline would otherwise stop at an edit of the Application.
var withKubectlServerSide = tool{
	name:   "server-side kubectl",
	deploy: func(j *journey, manifests string) { j.apply(manifests, "--server-side", "--force-conflicts") },
}

// hotfixStory is a journey in which the Deployment has the hotfix.
type hotfixStory struct {
	*journey

	by    tool
	field hotfixedField
}

var hotfixStories = []struct {
	name string
	play func(*hotfixStory)
}{
	{"is kept, and the next release goes out", func(s *hotfixStory) {
		s.deployAndExpect(2, "Synced", 2)
		s.deployAndExpect(3, "Synced", 3)
	}},
	{"is undone, and the next release goes out", func(s *hotfixStory) {
		s.setLive(1)
		s.expect("Synced", 1)
		s.deployAndExpect(3, "Synced", 3)
	}},
	{"is replaced, and the next release goes out", func(s *hotfixStory) {
		s.deployAndExpect(3, "FieldConflict", 2)
		s.setLive(3)
		s.expect("Synced", 3)
		s.deployAndExpect(4, "Synced", 4)
	}},
	{"outlasts an old pipeline", func(s *hotfixStory) {
		s.by.deploy(s.journey, s.file(1, "minReadySeconds: 1"))
		s.expect("FieldConflict", 2)
	}},
	{"outlasts an edit of the Application and the stale file", func(s *hotfixStory) {
		s.copyInCluster()
		s.deployAndExpect(1, "FieldConflict", 2)
	}},
	{"ends with the corrected file after an edit of the Application", func(s *hotfixStory) {
		s.copyInCluster()
		s.deployAndExpect(2, "Synced", 2)
		if s.by.name == withFlux.name { // its sync looks like the first half of one that undoes the edit
			s.Expect(s.message()).To(ContainSubstring(sharedWarning))
			s.by.deploy(s.journey, s.file(2, "minReadySeconds: 1"))
		}
		s.Eventually(s.message).ShouldNot(ContainSubstring(sharedWarning))
		s.deployAndExpect(3, "Synced", 3)
	}},
	{"is undone by an older file once the file has had it", func(s *hotfixStory) {
		s.deployAndExpect(2, "Synced", 2)
		s.deployAndExpect(1, "Synced", 1)
	}},
}

const sharedWarning = "The next change of these shared fields"

// startHotfixStory releases value 1, and changes the Deployment to value 2.
func startHotfixStory(j *journey, by tool, field hotfixedField) *hotfixStory {
	s := &hotfixStory{journey: j, by: by, field: field}
	s.deployAndExpect(1, "Synced", 1)
	s.setLive(2)
	s.expect("FieldConflict", 2)
	return s
}

func (s *hotfixStory) file(value int, further string) string {
	return fmt.Sprintf("apiVersion: application.mycompany.io/v1alpha1\nkind: Application\nmetadata: {name: web}\nspec: {%s, %s, %s}\n",
		fmt.Sprintf(s.field.inSpec, s.field.number(value)), s.field.others, further)
}

func (s *hotfixStory) setLive(value int) {
	s.t.Helper()
	s.kubectl(strings.Fields(fmt.Sprintf(s.field.hotfix, s.field.number(value)))...)
}

// copyInCluster puts the hotfix into the Application, but not into its file.
func (s *hotfixStory) copyInCluster() {
	s.t.Helper()
	field := fmt.Sprintf(s.field.inSpec, s.field.number(2))
	s.kubectl("patch", "appl/web", "--field-manager=kubectl-edit", "--type=merge", `--patch={"spec": {`+field+"}}")
	s.expect("Synced", 2)
	s.Expect(s.message()).To(ContainSubstring(sharedWarning))
}

func (s *hotfixStory) message() string {
	return s.kubectl("get", "appl/web", `--output=jsonpath={.status.conditions[?(@.type=="Synced")].message}`)
}

func (s *hotfixStory) deployAndExpect(value int, reason string, live int) {
	s.t.Helper()
	s.by.deploy(s.journey, s.file(value, ""))
	s.expect(reason, live)
}

// expect waits for the reason of Synced for the current generation, and checks the Deployment's value.
func (s *hotfixStory) expect(synced string, value int) {
	s.t.Helper()
	s.Eventually(func(g Gomega) {
		app := live(s.t.Context(), g, s.env.Client, s.objectsOf(s.file(value, ""))[0])
		g.Expect(app.Object["status"]).To(HaveKeyWithValue("observedGeneration", app.GetGeneration()))
		g.Expect(reason(app, "Synced")).To(Equal(synced))
	}).Should(Succeed())
	s.Expect(s.kubectl("get", "deployment/web", "--output=jsonpath="+s.field.path)).To(HaveSuffix(fmt.Sprint(s.field.number(value))))
}

// failingHook makes a Helm upgrade fail after it has applied the Application, and after the operator has seen it.
const failingHook = `apiVersion: batch/v1
kind: Job
metadata: {name: check, annotations: {helm.sh/hook: post-upgrade}}
spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: check, image: does-not-exist}]}}}
`

// keepHotfixThroughHelmRollback keeps a hotfix in a release whose other part fails under --rollback-on-failure.
func keepHotfixThroughHelmRollback(j *journey) {
	helm := tool{deploy: (*journey).upgrade}
	s := &hotfixStory{journey: j, by: helm, field: hotfixedFields[1]}
	j.Expect(j.release.install(j.t.Context(), true, s.file(1, ""))).To(Succeed())
	s.expect("Synced", 1)
	s.setLive(2)
	s.expect("FieldConflict", 2)
	j.Expect(s.message()).To(And(ContainSubstring("so that a Helm rollback keeps them"), Not(ContainSubstring("Absorb"))))

	j.t.Log("predicting the output of helm template, which lacks the release's annotation")
	rendered := filepath.Join(j.t.TempDir(), "rendered.yaml")
	j.Expect(os.WriteFile(rendered, []byte(s.file(3, "")), 0o600)).To(Succeed())
	predicted, _, _ := j.try("conflicts", "--filename="+rendered, "--field-manager=helm")
	j.Expect(predicted).To(ContainSubstring("take web --shared"))

	j.t.Log("keeping the hotfix in a release that fails")
	failed := make(chan error, 1)
	go func() {
		failed <- j.upgradeWith(chartOf([]string{s.file(2, ""), failingHook}), nil, func(u *action.Upgrade) { u.RollbackOnFailure = true })
	}()
	s.expect("Synced", 2)
	j.Eventually(func() []string { return j.uids("jobs") }).Should(HaveLen(1))
	j.kubectl("patch", "job/check", "--type=merge", `--patch={"spec": {"suspend": false, "activeDeadlineSeconds": 1}}`)
	j.Eventually(failed).Should(Receive(HaveOccurred()))
	j.Expect(j.kubectl("get", "appl/web", "--output=jsonpath={.spec.image}")).To(Equal("shop:1"))
	s.expect("FieldConflict", 2)

	j.t.Log("releasing the kept value alone, and then the next release")
	s.deployAndExpect(2, "Synced", 2)
	j.upgrade(s.file(3, j.printedField()))
	s.expect("Synced", 3)
}
