package deploytools

import "mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/kustomize"

// Deployer returns the program that deploys the object. That is the protection's tool, unless Flux runs Helm.
func (p Protection) Deployer() *Tool {
	if p.Tool == Helm && FluxHelm.Tracks(p.Object) {
		return FluxHelm
	}
	return p.Tool
}

// HelmPage is the manual's page on moving a chart so that all its values keep working.
const HelmPage = "deploy/docs/adopt-helm.md"

// HelmAfterImport is the section of that page for a chart whose objects have already been imported.
const HelmAfterImport = "deploy/docs/adopt-helm.md#after-import---adopt"

const (
	adoptEveryRelease = "Adopt every release of the chart first, each with its own import, before you remove their manifests from the chart. " +
		"The upgrade of a release that is not adopted would delete its objects."
	useExampleChart = `Replace their manifests with the template of the operator's example chart, deploy/samples/chart, and pass the printed spec ` +
		`as the value "application". That suits one Deployment, and only the values under "application" and "image" have an effect. ` +
		`Set the value "applicationName" to the Application's name.`
	replaceInOneCommit = "Replace their manifests with the Application, in one commit. Until then, a sync can restore the values of the old manifests. " +
		"If kustomize builds them, commit the converted base, and not the printed Application, as in " + kustomize.Page + "."
	changeNothingYet = "That upgrade must render exactly the printed spec, with the running image tag. Make changes in the next one, " +
		"because a client-side release reports success without applying them."
)

// Helm's upgrade and rollback read the keep annotation from the live object, but uninstall reads it from the stored
// manifest: https://github.com/helm/helm/issues/10890.
var (
	leavingHelm = []string{
		adoptEveryRelease,
		useExampleChart,
		"Upgrade the release with those values, and this once with --take-ownership. " + changeNothingYet,
		"Omit --atomic and --rollback-on-failure this once, and repeat the upgrade if it fails. " +
			"A rollback to the old manifests can fail, or reset an autoscaler's replica count.",
		`Helm 3 does not wait for an Application, so its --wait and --atomic no longer notice a bad release. After each later upgrade, ` +
			`run "kubectl application wait", and if that fails, "helm rollback" with the number of the last good revision.`,
		`"helm uninstall" still deletes them while the release's latest revision has their manifests, also after a "helm rollback". ` +
			"It ignores the annotation on live objects.",
		"Do not upgrade with the old manifests. Helm 4 can fail with a conflict even if they are unchanged, " +
			"and an upgrade that is forced to replace objects removes the annotation.",
	}
	leavingFluxHelm = []string{
		adoptEveryRelease,
		useExampleChart,
		"Put those values into the HelmRelease, and let Flux upgrade the release. " + changeNothingYet,
		`Deleting the HelmRelease, its remediation by uninstalling, and "helm uninstall" still delete them while the release's latest ` +
			"revision has their manifests. Helm's uninstall ignores the annotation on live objects.",
		"Do not upgrade with the old manifests. The upgrade can fail with a conflict even if they are unchanged, " +
			"and one that is forced to replace objects removes the annotation.",
	}
	leavingFlux = []string{
		replaceInOneCommit,
		"Pruning their namespace still deletes them. If the namespace is in the source, leave it there.",
	}
	leavingArgoCD = []string{
		replaceInOneCommit,
		"Make Argo CD delete in the background, because no annotation protects them from its default, foreground deletion. " +
			"Give its application the sync option PrunePropagationPolicy=background and, in place of its present finalizer, " +
			`resources-finalizer.argocd.argoproj.io/background. Run "argocd app delete" only with --propagation-policy=background.`,
		"The annotations do not protect them from the pruning of their namespace, or from a sync with the option Replace or Force.",
	}
)
