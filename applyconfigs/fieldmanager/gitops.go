package fieldmanager

import (
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// The keys by which GitOps tools mark the objects that they reset to the state in Git.
const (
	// ArgoCDTrackingAnnotation names the application of Argo CD that an object belongs to.
	ArgoCDTrackingAnnotation = "argocd.argoproj.io/tracking-id"
	// FluxKustomizationLabel names the Kustomization that an object belongs to.
	FluxKustomizationLabel = "kustomize.toolkit.fluxcd.io/name"
	// FluxHelmReleaseLabel names the HelmRelease that an object belongs to.
	FluxHelmReleaseLabel = "helm.toolkit.fluxcd.io/name"
)

// HelmReleaseAnnotation names the release of Helm that an object belongs to. Helm adds it at each deployment, so the output of
// helm template lacks it.
const HelmReleaseAnnotation = "meta.helm.sh/release-name"

// IsInHelmRelease reports whether Helm, or Flux through Helm's library, has deployed an object.
func IsInHelmRelease(object metav1.Object) bool {
	return object.GetAnnotations()[HelmReleaseAnnotation] != ""
}

// IsUpgradedByHand reports whether Helm itself has deployed an object, and not Argo CD or Flux.
func IsUpgradedByHand(object metav1.Object) bool {
	return IsInHelmRelease(object) && OfGitOpsTool(object) == ""
}

// IsInMovedChart reports whether deploy/samples/helm/applications.yaml has rendered an Application of a Helm release.
func IsInMovedChart(app metav1.Object) bool {
	return IsInHelmRelease(app) && app.GetAnnotations()["rendered-from"] != ""
}

// The field managers of Argo CD and of Flux's kustomize-controller.
const (
	ArgoCDManager = "argocd-controller"
	FluxManager   = "kustomize-controller"
)

// OfGitOpsTool returns the field manager of the tool that resets an object to the state in Git, or "" if there is none.
// Argo CD can track by a label of any name, so its entry in managedFields may be its only mark.
func OfGitOpsTool(object metav1.Object) string {
	keys := slices.AppendSeq(slices.Collect(maps.Keys(object.GetLabels())), maps.Keys(object.GetAnnotations()))
	hasKey := func(prefix string) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return strings.HasPrefix(key, prefix) })
	}
	hasEntry := func(manager string) bool {
		return slices.ContainsFunc(object.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return e.Manager == manager })
	}
	switch {
	case hasKey(ArgoCDTrackingAnnotation), hasKey("argocd.argoproj.io/instance"), hasEntry(ArgoCDManager):
		return ArgoCDManager
	case hasKey(FluxKustomizationLabel), hasEntry(FluxManager):
		return FluxManager
	case hasKey(FluxHelmReleaseLabel):
		return "helm-controller"
	default:
		return ""
	}
}
