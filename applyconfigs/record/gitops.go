package record

// The keys by which GitOps tools mark the objects that they reset to the state in Git.
const (
	// ArgoCDTrackingAnnotation names the application of Argo CD that an object belongs to.
	ArgoCDTrackingAnnotation = "argocd.argoproj.io/tracking-id"
	// FluxKustomizationLabel names the Kustomization that an object belongs to.
	FluxKustomizationLabel = "kustomize.toolkit.fluxcd.io/name"
	// FluxHelmReleaseLabel names the HelmRelease that an object belongs to.
	FluxHelmReleaseLabel = "helm.toolkit.fluxcd.io/name"
)
