package gitops

import (
	"errors"
	"path"
	"slices"
	"strings"

	"github.com/fluxcd/pkg/ssa/utils"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/test/support/manual"
)

const (
	setUpPage = "deploy/docs/argo-cd-and-flux.md"

	// laterJob needs the new pods, as a Job that drops an old column does.
	laterJob = `
---
apiVersion: batch/v1
kind: Job
metadata: {name: drop-column, annotations: {` + syncWave + `: "9"}}
spec: {suspend: true, template: {spec: {restartPolicy: Never, containers: [{name: drop, image: "shop:2"}]}}}
`
)

// argoSettings are this project's settings for Argo CD. A new installation has the zero value.
type argoSettings struct {
	healthScript                                 string
	prunesInBackground, includesMutationWebhooks bool
}

// setUpArgoCDAsIn sets up Argo CD only if the steps of a move lead to that page before their second step.
func (j *journey) setUpArgoCDAsIn(page, heading string) {
	j.t.Helper()
	steps, err := manual.Section(page, heading)
	j.Expect(err).NotTo(HaveOccurred())
	beginning, _, _ := strings.Cut(steps, "\n2. ")
	if strings.Contains(beginning, "("+path.Base(setUpPage)) {
		j.addHealthCheck()
		j.configureArgoCDsApplication()
	}
}

// addHealthCheck runs the page's command on an empty argocd-cm. Each journey has its own, in a namespace of its own.
func (j *journey) addHealthCheck() {
	installation := j.inNewNamespace("argocd")
	installation.kubectl("create", "configmap", "argocd-cm")
	t := installation.newTerminal("--namespace argocd", "--namespace "+installation.namespace)
	t.run("mkdir -p " + path.Dir(healthSample) + " && cp ../application-operator/" + healthSample + " " + healthSample)
	t.replace(healthSample, "namespace: argocd", "namespace: "+installation.namespace)
	t.run(t.block(setUpPage, "## Argo CD", "kubectl patch"))

	config := &corev1.ConfigMap{}
	j.Expect(j.env.Client.Get(j.t.Context(), client.ObjectKey{Namespace: installation.namespace, Name: "argocd-cm"}, config)).To(Succeed())
	j.argoSettings.healthScript = config.Data[healthScript]
}

// configureArgoCDsApplication reads the fields that the page adds to each Argo CD application.
func (j *journey) configureArgoCDsApplication() {
	shown, err := manual.Manifest(setUpPage, "## Argo CD")
	j.Expect(err).NotTo(HaveOccurred())
	var application struct {
		Metadata metav1.ObjectMeta
		Spec     struct {
			SyncPolicy struct{ SyncOptions []string }
		}
	}
	j.Expect(yaml.UnmarshalStrict([]byte(shown), &application)).To(Succeed())
	j.argoSettings.prunesInBackground = slices.Contains(application.Spec.SyncPolicy.SyncOptions, "PrunePropagationPolicy=background")
	j.argoSettings.includesMutationWebhooks = application.Metadata.Annotations["argocd.argoproj.io/compare-options"] == "IncludeMutationWebhook=true"
}

// expectFailedReleaseToHoldJob syncs a commit whose rollout fails, and which has a Job in a later wave.
func (s argoSync) expectFailedReleaseToHoldJob(j *journey, manifests string) {
	j.t.Helper()
	err := s.sync(j, j.withFailingImage(manifests)+laterJob)
	j.Expect(err).To(MatchError(MatchRegexp(`web\S* is Degraded`)))

	// Do not read the reason again: a pod that is counted after the deadline is progress, which clears that reason for a second.
	degraded, _ := errors.AsType[degradedError](err)
	j.Expect(degraded.object.Object["status"]).
		To(HaveKeyWithValue("conditions", ContainElement(HaveKeyWithValue("reason", "ProgressDeadlineExceeded"))))
	j.Expect(j.uids("jobs")).To(BeEmpty())
}

// withFailingImage gives the workload web an image that cannot be pulled, and a deadline of one second.
func (j *journey) withFailingImage(manifests string) string {
	objects := j.objectsOf(manifests)
	for _, object := range objects {
		isWorkload := object.GetKind() == "Deployment" || object.GetKind() == "Application"
		if isWorkload && strings.HasPrefix(object.GetName(), "web") {
			j.Expect(unstructured.SetNestedField(object.Object, int64(1), "spec", "progressDeadlineSeconds")).To(Succeed())
			failing := strings.ReplaceAll(utils.ObjectToYAML(object), "image: shop:1", "image: does-not-exist")
			object.Object = j.objectsOf(failing)[0].Object
		}
	}
	text, err := utils.ObjectsToYAML(objects)
	j.Expect(err).NotTo(HaveOccurred())
	return text
}
