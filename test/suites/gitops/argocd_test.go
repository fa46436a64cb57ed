package gitops

import (
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/argoproj/gitops-engine/pkg/diff"
	"github.com/argoproj/gitops-engine/pkg/sync/resource"
	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"github.com/fluxcd/pkg/ssa/utils"
	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	argoManager    = "argocd-controller"
	argoTrackingID = "argocd.argoproj.io/tracking-id"
)

// argoSync is a sync of Argo CD, under the journey's argoSettings. Argo CD's library compares the objects and reads their
// annotations. Its packages sync and health need an older k8s.io/api, so kubectl applies the objects, with the code that
// package sync calls, and kstatus assesses a Deployment.
type argoSync struct {
	// These are the sync options ServerSideApply and ApplyOutOfSyncOnly.
	serverSide, outOfSyncOnly bool
	// skipsPruning leaves the objects that have no manifest, as Argo CD does by default.
	skipsPruning bool
}

// run expects a sync to succeed.
func (s argoSync) run(j *journey, manifests string) {
	j.t.Helper()
	j.Expect(s.sync(j, manifests)).To(Succeed())
}

// sync applies the waves in order. Each wave waits until the one before it is healthy, and a degraded object fails the sync.
func (s argoSync) sync(j *journey, manifests string) error {
	j.t.Helper()
	source := j.objectsOf(manifests)
	if !s.skipsPruning {
		s.prune(j, source)
	}

	var applied []*unstructured.Unstructured
	for _, object := range source {
		j.Expect(unstructured.SetNestedField(object.Object, trackingID(object), "metadata", "annotations", argoTrackingID)).To(Succeed())
		if !s.outOfSyncOnly || s.isOutOfSync(j, object) {
			applied = append(applied, object)
		}
	}
	var previous []*unstructured.Unstructured
	for _, wave := range inWaves(applied) {
		for _, object := range previous {
			if err := j.awaitHealth(object); err != nil {
				return err
			}
		}
		s.apply(j, wave)
		previous = wave
	}
	return nil
}

// inWaves groups objects by their sync wave, the earliest first.
func inWaves(objects []*unstructured.Unstructured) [][]*unstructured.Unstructured {
	byNumber := map[int][]*unstructured.Unstructured{}
	for _, object := range objects {
		number, _ := strconv.Atoi(strings.Join(resource.GetAnnotationCSVs(object, syncWave), ",")) // the default is 0
		byNumber[number] = append(byNumber[number], object)
	}
	var waves [][]*unstructured.Unstructured
	for _, number := range slices.Sorted(maps.Keys(byNumber)) {
		waves = append(waves, byNumber[number])
	}
	return waves
}

func (s argoSync) apply(j *journey, objects []*unstructured.Unstructured) {
	j.t.Helper()
	text, err := utils.ObjectsToYAML(objects)
	j.Expect(err).NotTo(HaveOccurred())
	j.apply(text, "--field-manager="+argoManager, fmt.Sprint("--server-side=", s.serverSide), fmt.Sprint("--force-conflicts=", s.serverSide))
}

// degradedError has the version of an object that has failed a sync.
type degradedError struct{ object *unstructured.Unstructured }

func (e degradedError) Error() string {
	return fmt.Sprintf("%s %s is Degraded", e.object.GetKind(), e.object.GetName())
}

// awaitHealth waits until an object is Healthy or Degraded, and returns a degradedError for the latter.
func (j *journey) awaitHealth(manifest *unstructured.Unstructured) error {
	j.t.Helper()
	var object *unstructured.Unstructured
	j.Eventually(func() string {
		object = live(j.t.Context(), j.WithT, j.env.Client, manifest)
		return j.healthOf(object)
	}).Should(BeElementOf("Healthy", "Degraded"))
	if j.healthOf(object) == "Degraded" {
		return degradedError{object}
	}
	return nil
}

// healthOf assesses a live object. Argo CD treats a kind without a health check as healthy.
func (j *journey) healthOf(object *unstructured.Unstructured) string {
	if script := j.argoSettings.healthScript; object.GetKind() == "Application" && script != "" {
		return runHealthScript(j.t, script, object)
	}
	if object.GetKind() != "Deployment" {
		return "Healthy"
	}
	return map[status.Status]string{status.CurrentStatus: "Healthy", status.FailedStatus: "Degraded"}[fluxStatus(j.WithT, object)]
}

// prune deletes the tracked objects that have neither a manifest nor an owner.
func (argoSync) prune(j *journey, source []*unstructured.Unstructured) {
	propagation := metav1.DeletePropagationForeground
	if j.argoSettings.prunesInBackground {
		propagation = metav1.DeletePropagationBackground
	}
	for _, live := range j.objectsOf(j.kubectl("get", adoptedKinds+",configmaps,appl", "--output=json")) {
		isTracked := live.GetAnnotations()[argoTrackingID] == trackingID(live) && len(live.GetOwnerReferences()) == 0
		isKept := resource.HasAnnotationOption(live, "argocd.argoproj.io/sync-options", "Prune=false")
		if isTracked && !isKept && !hasManifest(source, live) {
			j.Expect(client.IgnoreNotFound(j.env.Client.Delete(j.t.Context(), live, client.PropagationPolicy(propagation)))).To(Succeed())
		}
	}
}

func (s argoSync) isOutOfSync(j *journey, manifest *unstructured.Unstructured) bool {
	live := manifest.DeepCopy()
	if err := j.env.Client.Get(j.t.Context(), client.ObjectKeyFromObject(manifest), live); err != nil {
		j.Expect(client.IgnoreNotFound(err)).To(Succeed())
		return true
	}
	// Without IncludeMutationWebhook, the server-side diff would need the cluster's schemas, so Argo CD's default diff stands in.
	isServerSide := s.serverSide && j.argoSettings.includesMutationWebhooks
	difference, err := diff.Diff(manifest.DeepCopy(), live, diff.WithLogr(logr.Discard()),
		diff.WithServerSideDiff(isServerSide), diff.WithIgnoreMutationWebhook(false),
		diff.WithManager(argoManager), diff.WithServerSideDryRunner(dryRunner{j.env}))
	j.Expect(err).NotTo(HaveOccurred())
	return difference.Modified
}

func trackingID(object *unstructured.Unstructured) string {
	return fmt.Sprintf("shop:%s/%s:%s/%s", object.GroupVersionKind().Group, object.GetKind(), object.GetNamespace(), object.GetName())
}
