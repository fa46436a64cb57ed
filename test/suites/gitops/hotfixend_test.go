package gitops

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	. "github.com/onsi/gomega"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/client-go/util/csaupgrade"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

// Each case has a deploy tool, an edit that puts the hotfix into the Application but not into the deployed file, and a next step.
// The file has version 1 of the image, the hotfix has version 2, and the later releases have versions 3 and 4.

// fileDeployer is a tool that deploys the Application's file.
type fileDeployer struct {
	name   string
	deploy func(j *journey, manifests string)
	// syncsGit is set if the tool undoes the apply of a local file. With any other tool, that file is the deployed one.
	syncsGit bool
	// looksLikeEdits is set if the cluster does not show that the tool deploys a file.
	looksLikeEdits bool
}

var fileDeployers = []fileDeployer{
	{name: "client-side kubectl", deploy: withKubectl.deploy},
	{name: "server-side kubectl", deploy: withKubectlServerSide.deploy},
	{name: "a pipeline's field manager", deploy: func(j *journey, manifests string) { j.apply(manifests, "--field-manager=pipeline") }},
	{name: "kubectl replace", deploy: replacing("kubectl-create", "kubectl-replace"), looksLikeEdits: true},
	{name: "a script", deploy: replacing("script", "script"), looksLikeEdits: true},
	{name: "client-side Argo CD", deploy: argoSync{skipsPruning: true}.run, syncsGit: true},
	{name: "server-side Argo CD", deploy: migrateAndSync, syncsGit: true},
	{name: "Flux", deploy: withFlux.deploy, syncsGit: true},
}

// replacing returns a tool that creates the Application, and later updates it whole.
func replacing(creator, updater string) func(*journey, string) {
	return func(j *journey, manifests string) {
		if j.web() == nil {
			j.send(manifests, "create", "--field-manager="+creator)
			return
		}
		j.send(manifests, "replace", "--field-manager="+updater)
	}
}

// migrateAndSync is a sync of Argo CD 3.4, which first takes over the fields of a client-side apply in a write of its own.
func migrateAndSync(j *journey, manifests string) {
	if app := j.web(); app != nil {
		patch, err := csaupgrade.UpgradeManagedFieldsPatch(app, sets.New("kubectl-client-side-apply"), argoManager)
		j.Expect(err).NotTo(HaveOccurred())
		if patch != nil {
			j.Expect(j.writer().Patch(j.t.Context(), app, client.RawPatch(types.JSONPatchType, patch))).To(Succeed())
		}
	}
	argoSync{serverSide: true, skipsPruning: true}.run(j, manifests)
}

// clusterStep is something that happens to the Application beside its deployed file.
type clusterStep struct {
	name string
	play func(*journey)
	// isFor, if set, selects the tools under which the step exists.
	isFor func(fileDeployer) bool
}

func syncsGit(by fileDeployer) bool { return by.syncsGit }
func isFlux(by fileDeployer) bool   { return by.name == withFlux.name }

// syncsServerSide omits a limit that the reference states: kubectl apply --server-side removes each trace of a client-side Argo CD.
func syncsServerSide(by fileDeployer) bool { return by.syncsGit && by.name != "client-side Argo CD" }

const noEdit = "no edit"

var editsInCluster = []clusterStep{
	{name: noEdit, play: func(*journey) {}},
	{name: "kubectl edit", play: editing("kubectl-edit", "image: 'shop:2'")},
	{name: "an edit during a pause", play: inTurn(editing("kubectl-edit", "paused: true"), editing("kubectl-edit", "image: 'shop:2'"))},
	{name: "a dashboard", play: editing("dashboard", "image: 'shop:2'")},
	{name: "get, sed and replace", play: func(j *journey) {
		// kubectl would copy the resourceVersion into its annotation, and the next client-side apply would then be rejected.
		sed := strings.NewReplacer("shop:1", "shop:2", "resourceVersion:", "# resourceVersion:")
		j.send(sed.Replace(j.kubectl("get", "appl/web", "--output=yaml")), "replace")
	}},
	{name: "a local client-side apply", isFor: syncsGit, play: func(j *journey) { j.apply(fileOf(2, "")) }},
	{name: "a local server-side apply", isFor: syncsServerSide, play: func(j *journey) { withKubectlServerSide.deploy(j, fileOf(2, "")) }},
}

var (
	editAnotherField   = editing("kubectl-edit", "revisionHistoryLimit: 3, paused: null")
	removeAnotherField = editing("kubectl-edit", "minReadySeconds: null, paused: null")
)

// stepsBeforeStaleFile precede the next deployment of the file, which still lacks the hotfix.
var stepsBeforeStaleFile = []clusterStep{
	{name: "the stale file", play: func(*journey) {}},
	{name: "another edit and the stale file", play: editAnotherField},
	{name: "a failed sync and the stale file", isFor: isFlux, play: failSync},
	{name: "a failed sync, another edit and the stale file", isFor: isFlux, play: inTurn(failSync, editAnotherField)},
	{name: "a failed sync, a removal and the stale file", isFor: isFlux, play: inTurn(failSync, removeAnotherField)},
	{name: "the corrected file"},
}

func editing(manager, fields string) func(*journey) {
	return func(j *journey) {
		patch, err := yaml.YAMLToJSON([]byte("{spec: {" + fields + "}}"))
		j.Expect(err).NotTo(HaveOccurred())
		j.Expect(j.writer().Patch(j.t.Context(), j.web(), client.RawPatch(types.MergePatchType, patch), client.FieldOwner(manager))).To(Succeed())
	}
}

func inTurn(steps ...func(*journey)) func(*journey) {
	return func(j *journey) {
		for _, step := range steps {
			step(j)
		}
	}
}

// failSync lets Flux take over the fields of kubectl, and then fail at the dry run of another manifest.
func failSync(j *journey) {
	const invalid = "---\n{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: worker}, spec: {}}"
	j.Expect(j.trySync(fileOf(1, "") + invalid)).To(MatchError(ContainSubstring("worker")))
}

func fileOf(version int, further string) string {
	return fmt.Sprintf("apiVersion: application.mycompany.io/v1alpha1\nkind: Application\nmetadata: {name: web}\n"+
		"spec: {image: 'shop:%d', minReadySeconds: 1, %s}\n", version, further)
}

type hotfixEnd struct {
	by         fileDeployer
	edit, next clusterStep
}

func (c hotfixEnd) name() string { return c.by.name + ", " + c.edit.name + ", " + c.next.name }

// reportedEnds are the cases that have lost a hotfix or blocked a release. Each sample has them.
var reportedEnds = []string{
	"server-side Argo CD, a local client-side apply, the stale file",
	"Flux, kubectl edit, a failed sync, another edit and the stale file",
	"Flux, kubectl edit, a failed sync, a removal and the stale file",
	"Flux, an edit during a pause, a failed sync, another edit and the stale file",
	"a pipeline's field manager, no edit, the corrected file",
	"kubectl replace, no edit, the corrected file",
	"a script, no edit, the corrected file",
}

// hotfixEnds returns all cases, or under FULL=0 the reported ones and a seeded sample.
func hotfixEnds() (cases []hotfixEnd) {
	for _, by := range fileDeployers {
		exists := func(step clusterStep) bool { return step.isFor == nil || step.isFor(by) }
		for _, edit := range editsInCluster {
			for _, next := range stepsBeforeStaleFile {
				if exists(edit) && exists(next) {
					cases = append(cases, hotfixEnd{by: by, edit: edit, next: next})
				}
			}
		}
	}
	if os.Getenv("FULL") != "0" {
		return cases
	}
	random := rand.New(rand.NewPCG(1, 0))
	return slices.DeleteFunc(cases, func(c hotfixEnd) bool { return random.IntN(20) > 0 && !slices.Contains(reportedEnds, c.name()) })
}

func TestHotfixIsLostOnlyAfterTheDeployedFileHasHadItsValue(t *testing.T) {
	env, err := harness.Start(t.Context(), harness.Options{Shipped: true})
	NewWithT(t).Expect(err).NotTo(HaveOccurred())
	t.Cleanup(func() {
		env.KillOperator()
		if err := env.Stop(); err != nil {
			t.Error(err)
		}
	})
	stepper := startStepper(t, env)

	for _, c := range hotfixEnds() {
		t.Run(c.name(), func(t *testing.T) {
			t.Parallel()
			j := &journey{WithT: NewWithT(t), t: t, env: env, stepper: stepper}
			j.SetDefaultEventuallyTimeout(harness.Timeout)
			namespace, err := env.CreateNamespace(t.Context())
			j.Expect(err).NotTo(HaveOccurred())
			j.namespace = namespace
			c.play(j)
		})
	}
}

func (c hotfixEnd) play(j *journey) {
	c.by.deploy(j, fileOf(1, ""))
	if isFlux(c.by) { // managedFields record whole seconds, and a real incident comes later than the last commit
		j.Eventually(time.Now).Should(BeTemporally(">", time.Now().Truncate(time.Second).Add(time.Second)))
	}
	j.setImage(2)
	c.edit.play(j)
	if c.next.play != nil {
		c.next.play(j)
		c.by.deploy(j, fileOf(1, ""))
	}
	j.Expect(j.image()).To(Equal("shop:2"), "the hotfix is lost, although no deployed file has had its value")

	j.t.Log("keeping the hotfix in the file, and releasing")
	c.by.deploy(j, fileOf(2, "paused: false"))
	c.by.deploy(j, fileOf(3, "paused: false"))
	if c.edit.name == noEdit && !c.by.looksLikeEdits {
		j.Expect(j.image()).To(Equal("shop:3"), "the next release is blocked: %s", j.syncedCondition().Message)
	}

	j.t.Log("following the message of any conflict, which must then not return")
	further := "paused: false"
	if synced := j.syncedCondition(); synced.Reason == v1alpha1.ReasonFieldConflict {
		j.Expect(j.image()).To(Equal("shop:2"))
		j.Expect(synced.Message).To(MatchRegexp(printedTime.String()))
		further += ", replacesHotfix: " + printedTime.FindStringSubmatch(synced.Message)[1]
		c.by.deploy(j, fileOf(3, further))
		j.Expect(j.image()).To(Equal("shop:3"), "the release with the printed line is blocked: %s", j.syncedCondition().Message)
	}
	c.by.deploy(j, fileOf(4, further))
	j.Expect(j.image()).To(Equal("shop:4"), "the release after the remedy is blocked: %s", j.syncedCondition().Message)
}

// web returns the Application, or nil.
func (j *journey) web() *v1alpha1.Application {
	app := &v1alpha1.Application{}
	if err := j.env.Client.Get(j.t.Context(), client.ObjectKey{Namespace: j.namespace, Name: "web"}, app); err != nil {
		j.Expect(client.IgnoreNotFound(err)).To(Succeed())
		return nil
	}
	return app
}

// syncedCondition waits for the status of the current generation.
func (j *journey) syncedCondition() *metav1.Condition {
	j.Eventually(j.web).Should(HaveField("Status.ObservedGeneration", j.web().Generation))
	return meta.FindStatusCondition(j.web().Status.Conditions, v1alpha1.ConditionSynced)
}

func (j *journey) image() string {
	j.syncedCondition()
	return j.deployment().Spec.Template.Spec.Containers[0].Image
}

// setImage changes the Deployment as kubectl set image does, and waits for the operator.
func (j *journey) setImage(version int) {
	j.syncedCondition()
	patch := fmt.Sprintf("{spec: {template: {spec: {containers: [{name: app, image: 'shop:%d'}]}}}}", version)
	j.Expect(j.env.StrategicMergeYAML(j.t.Context(), "kubectl-set", j.deployment(), patch)).To(Succeed())
	j.Expect(j.stepper.probe.CatchUp(j.t.Context())).To(Succeed())
}
