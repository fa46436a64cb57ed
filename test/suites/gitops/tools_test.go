package gitops

import (
	"fmt"
	"slices"
	"strings"

	"github.com/argoproj/gitops-engine/pkg/diff"
	"github.com/argoproj/gitops-engine/pkg/sync/resource"
	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/utils"
	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// tool deploys a team's manifests.
type tool struct {
	name string
	// importFlag is the flag from the table in "Helm, Flux and Argo CD".
	importFlag string
	// deploy releases a commit.
	deploy func(j *journey, manifests string)
	// syncByHand is the sync that ends the way back. It is nil for kubectl, which tracks no objects.
	syncByHand func(j *journey, manifests string)
	// deployWithoutPruning releases a commit, and leaves the objects that have no manifest. Only one tool has it.
	deployWithoutPruning func(j *journey, manifests string)
}

func (t tool) prunes() bool { return t.syncByHand != nil }

var (
	withKubectl = tool{name: "kubectl", deploy: func(j *journey, manifests string) { j.apply(manifests) }}
	withFlux    = tool{name: "Flux", importFlag: "--field-manager=kustomize-controller", deploy: (*journey).sync, syncByHand: (*journey).sync}
	withArgoCD  = tool{name: "Argo CD", deploy: argoSync{outOfSyncOnly: true}.run, syncByHand: argoSync{}.run}

	withArgoCDServerSide = tool{
		name:       "Argo CD with ServerSideApply",
		importFlag: "--field-manager=" + argoManager,
		deploy:     argoSync{serverSide: true, outOfSyncOnly: true}.run,
		syncByHand: argoSync{serverSide: true}.run,

		deployWithoutPruning: argoSync{serverSide: true, outOfSyncOnly: true, skipsPruning: true}.run,
	}
)

// apply runs kubectl apply.
func (j *journey) apply(manifests string, flags ...string) {
	j.t.Helper()
	command, err := j.env.KubectlCommand(j.t.Context(), append([]string{"apply", "--filename=-", "--namespace=" + j.namespace}, flags...)...)
	j.Expect(err).NotTo(HaveOccurred())
	command.Stdin = strings.NewReader(manifests)
	output, err := command.CombinedOutput()
	j.Expect(err).NotTo(HaveOccurred(), string(output))
}

// objectsOf parses manifests, and puts them into the journey's namespace.
func (j *journey) objectsOf(manifests string) []*unstructured.Unstructured {
	objects, err := utils.ReadObjects(strings.NewReader(manifests))
	j.Expect(err).NotTo(HaveOccurred())
	for _, object := range objects {
		object.SetNamespace(j.namespace)
	}
	return objects
}

func hasManifest(source []*unstructured.Unstructured, object *unstructured.Unstructured) bool {
	return slices.ContainsFunc(source, func(manifest *unstructured.Unstructured) bool {
		return manifest.GetKind() == object.GetKind() && manifest.GetName() == object.GetName()
	})
}

// sync applies the manifests and prunes the other objects of the previous sync, with kustomize-controller's options.
func (j *journey) sync(manifests string) {
	j.t.Helper()
	const group, manager = "kustomize.toolkit.fluxcd.io", "kustomize-controller"
	controller := ssa.NewResourceManager(j.env.Client, nil, ssa.Owner{Field: manager, Group: group})
	objects := j.objectsOf(manifests)
	controller.SetOwnerLabels(objects, "shop", "flux-system")
	options := ssa.DefaultApplyOptions()
	options.Cleanup = ssa.ApplyCleanupOptions{
		Annotations: []string{corev1.LastAppliedConfigAnnotation},
		FieldManagers: []ssa.FieldManager{
			{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationApply},
			{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationUpdate},
			{Name: "before-first-apply", OperationType: metav1.ManagedFieldsOperationUpdate},
			{Name: manager, OperationType: metav1.ManagedFieldsOperationUpdate},
		},
	}
	j.Expect(controller.ApplyAll(j.t.Context(), objects, options)).Error().NotTo(HaveOccurred())
	stale := slices.DeleteFunc(j.inventory, func(old *unstructured.Unstructured) bool { return hasManifest(objects, old) })
	j.Expect(controller.DeleteAll(j.t.Context(), stale, ssa.DeleteOptions{
		PropagationPolicy: metav1.DeletePropagationBackground,
		Inclusions:        controller.GetOwnerLabels("shop", "flux-system"),
		Exclusions:        map[string]string{group + "/prune": "disabled"},
	})).Error().NotTo(HaveOccurred())
	j.inventory = objects
}

const (
	argoManager    = "argocd-controller"
	argoTrackingID = "argocd.argoproj.io/tracking-id"
)

// argoSync is a sync of Argo CD that prunes in the background. Argo CD's library compares the objects and reads their sync options.
// Its package sync needs an older k8s.io/api, so kubectl applies the objects, with the code that the package calls.
type argoSync struct {
	// These are the sync options ServerSideApply and ApplyOutOfSyncOnly.
	serverSide, outOfSyncOnly bool
	// skipsPruning leaves the objects that have no manifest, as Argo CD does by default.
	skipsPruning bool
}

func (s argoSync) run(j *journey, manifests string) {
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
	if len(applied) == 0 {
		return
	}
	text, err := utils.ObjectsToYAML(applied)
	j.Expect(err).NotTo(HaveOccurred())
	j.apply(text, "--field-manager="+argoManager, fmt.Sprint("--server-side=", s.serverSide), fmt.Sprint("--force-conflicts=", s.serverSide))
}

// prune deletes the tracked objects that have neither a manifest nor an owner.
func (argoSync) prune(j *journey, source []*unstructured.Unstructured) {
	for _, live := range j.objectsOf(j.kubectl("get", adoptedKinds+",configmaps,appl", "--output=json")) {
		isTracked := live.GetAnnotations()[argoTrackingID] == trackingID(live) && len(live.GetOwnerReferences()) == 0
		isKept := resource.HasAnnotationOption(live, "argocd.argoproj.io/sync-options", "Prune=false")
		if isTracked && !isKept && !hasManifest(source, live) {
			err := j.env.Client.Delete(j.t.Context(), live, client.PropagationPolicy(metav1.DeletePropagationBackground))
			j.Expect(client.IgnoreNotFound(err)).To(Succeed())
		}
	}
}

func (s argoSync) isOutOfSync(j *journey, manifest *unstructured.Unstructured) bool {
	live := manifest.DeepCopy()
	if err := j.env.Client.Get(j.t.Context(), client.ObjectKeyFromObject(manifest), live); err != nil {
		j.Expect(client.IgnoreNotFound(err)).To(Succeed())
		return true
	}
	difference, err := diff.Diff(manifest.DeepCopy(), live, diff.WithLogr(logr.Discard()),
		diff.WithServerSideDiff(s.serverSide), diff.WithIgnoreMutationWebhook(false),
		diff.WithManager(argoManager), diff.WithServerSideDryRunner(dryRunner{j.env}))
	j.Expect(err).NotTo(HaveOccurred())
	return difference.Modified
}

func trackingID(object *unstructured.Unstructured) string {
	return fmt.Sprintf("shop:%s/%s:%s/%s", object.GroupVersionKind().Group, object.GetKind(), object.GetNamespace(), object.GetName())
}
