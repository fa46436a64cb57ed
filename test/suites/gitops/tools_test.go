package gitops

import (
	"slices"
	"strings"

	"github.com/fluxcd/pkg/ssa"
	"github.com/fluxcd/pkg/ssa/utils"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// tool deploys a team's manifests.
type tool struct {
	name string
	// argo is set for Argo CD.
	argo *argoSync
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
	withArgoCD  = tool{name: "Argo CD", argo: &argoSync{}, deploy: argoSync{outOfSyncOnly: true}.run, syncByHand: argoSync{}.run}

	withArgoCDServerSide = tool{
		name:       "Argo CD with ServerSideApply",
		argo:       &argoSync{serverSide: true},
		importFlag: "--field-manager=" + argoManager,
		deploy:     argoSync{serverSide: true, outOfSyncOnly: true}.run,
		syncByHand: argoSync{serverSide: true}.run,

		deployWithoutPruning: argoSync{serverSide: true, outOfSyncOnly: true, skipsPruning: true}.run,
	}
)

// apply runs kubectl apply.
func (j *journey) apply(manifests string, flags ...string) {
	j.t.Helper()
	j.send(manifests, append([]string{"apply"}, flags...)...)
}

// send passes manifests to a command of kubectl.
func (j *journey) send(manifests string, args ...string) {
	j.t.Helper()
	args = append(args, "--filename=-", "--namespace="+j.namespace)
	if j.stepper != nil {
		args = append(args, "--server="+j.stepper.url)
	}
	command, err := j.env.KubectlCommand(j.t.Context(), args...)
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

// sync expects a sync of Flux to succeed.
func (j *journey) sync(manifests string) {
	j.t.Helper()
	j.Expect(j.trySync(manifests)).To(Succeed())
}

// trySync applies the manifests and prunes the other objects of the previous sync, with kustomize-controller's options.
func (j *journey) trySync(manifests string) error {
	j.t.Helper()
	const group, manager = "kustomize.toolkit.fluxcd.io", "kustomize-controller"
	controller := ssa.NewResourceManager(j.writer(), nil, ssa.Owner{Field: manager, Group: group})
	objects := j.objectsOf(manifests)
	controller.SetOwnerLabels(objects, "shop", "flux-system")
	options := ssa.DefaultApplyOptions()
	options.Force = j.forces
	options.Cleanup = ssa.ApplyCleanupOptions{
		Annotations: []string{corev1.LastAppliedConfigAnnotation},
		FieldManagers: []ssa.FieldManager{
			{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationApply},
			{Name: "kubectl", OperationType: metav1.ManagedFieldsOperationUpdate},
			{Name: "before-first-apply", OperationType: metav1.ManagedFieldsOperationUpdate},
			{Name: manager, OperationType: metav1.ManagedFieldsOperationUpdate},
		},
	}
	if _, err := controller.ApplyAll(j.t.Context(), objects, options); err != nil {
		return err
	}
	stale := slices.DeleteFunc(j.inventory, func(old *unstructured.Unstructured) bool { return hasManifest(objects, old) })
	j.Expect(controller.DeleteAll(j.t.Context(), stale, ssa.DeleteOptions{
		PropagationPolicy: metav1.DeletePropagationBackground,
		Inclusions:        controller.GetOwnerLabels("shop", "flux-system"),
		Exclusions:        map[string]string{group + "/prune": "disabled"},
	})).Error().NotTo(HaveOccurred())
	j.inventory = objects
	return nil
}
