package deploytools

import (
	"slices"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// Tool describes a program that applies manifests.
type Tool struct {
	// Name is the product's name in messages.
	Name string
	// Manager is its field manager.
	Manager string
	// Forces is set if it always applies with force, so that it overwrites a conflicting field instead of failing.
	Forces bool
	// Leaving describes the edits that its source needs after an adoption, and the actions that still delete the adopted
	// objects. The sentences call those objects "them". A tool with keep annotations needs them.
	Leaving []string

	// hook is the annotation of the manifests that it creates anew for an event of a release, instead of applying them.
	hook string

	// marks are the key prefixes of the labels and annotations that prove that it tracks an object.
	marks []string
	// managedBy is its value of the label app.kubernetes.io/managed-by, which is a mark too.
	managedBy string
	// managerIsMark is set if its entry in managedFields is a mark too.
	managerIsMark bool
	// adds are the key prefixes of the labels and annotations that it adds to each manifest. Unlike marks, they include
	// keys that other programs use too.
	adds []string
	// keep has the annotations that stop it from deleting an object whose manifest has left its source. It is empty if the
	// tool deletes nothing itself.
	keep []keepAnnotation

	// migratesUpdates are the managers whose Update entries it folds into its own entry before it applies.
	migratesUpdates []string
	// migratesPrefix selects further managers to fold, by the beginning of their names and regardless of their operation.
	migratesPrefix string
	// MigratesLate is set if it migrates only after an apply has succeeded, so that the first apply can conflict with
	// those entries.
	MigratesLate bool
	// migratesEarly is a manager that it migrates before the apply, even with MigratesLate.
	migratesEarly string
	// correctsDrift is set if it repairs an edited field with a patch, even in a release that it applies server-side.
	correctsDrift bool
}

// ClientSideManager is the default field manager of kubectl apply without --server-side.
const ClientSideManager = "kubectl-client-side-apply"

// ArgoCDInstallationID is the annotation that Argo CD adds beside its tracking annotation, if its installation has an ID.
const ArgoCDInstallationID = "argocd.argoproj.io/installation-id"

const (
	helmMarks        = "meta.helm.sh/"
	helmHook         = "helm.sh/hook"
	helmReleaseMark  = fieldmanager.FluxHelmReleaseLabel
	argoCDTrackingID = fieldmanager.ArgoCDTrackingAnnotation
)

// The known tools.
var (
	// Helm also counts as tracking the objects of FluxHelm, because helm-controller deletes them through Helm's
	// library.
	Helm = &Tool{
		Name: "Helm", Manager: "helm", hook: helmHook,
		marks: []string{helmMarks, helmReleaseMark}, managedBy: "Helm",
		adds:            []string{helmMarks, v1alpha1.LabelManagedBy},
		keep:            []keepAnnotation{{key: helmResourcePolicyKey, value: "keep"}},
		Leaving:         leavingHelm,
		migratesUpdates: []string{"helm"},
	}
	// ArgoCD can track by a label of any name, so only its field manager may reveal it.
	ArgoCD = &Tool{
		Name: "Argo CD", Manager: "argocd-controller",
		Forces: true, hook: argoCDHookKey,
		marks: []string{argoCDTrackingID, "argocd.argoproj.io/instance"}, managerIsMark: true,
		adds: []string{argoCDTrackingID, ArgoCDInstallationID, v1alpha1.LabelInstance},
		// Prune concerns a sync, and Delete the deletion of Argo CD's own application. Without IgnoreExtraneous, an object
		// that is not pruned keeps that application OutOfSync.
		keep: []keepAnnotation{
			{key: argoCDSyncOptionsKey, value: "Prune=false,Delete=false", isList: true},
			{key: argoCDCompareOptionsKey, value: "IgnoreExtraneous", isList: true},
		},
		Leaving:         leavingArgoCD,
		migratesUpdates: []string{"argocd-controller", ClientSideManager}, MigratesLate: true, migratesEarly: ClientSideManager,
	}
	// Flux is Flux's kustomize-controller.
	Flux = &Tool{
		Name: "Flux", Manager: "kustomize-controller",
		Forces: true,
		marks:  []string{fieldmanager.FluxKustomizationLabel}, managerIsMark: true,
		adds:            []string{"kustomize.toolkit.fluxcd.io/"},
		keep:            []keepAnnotation{{key: fluxPruneKey, value: "disabled"}},
		Leaving:         leavingFlux,
		migratesUpdates: []string{"kustomize-controller", managedfields.BeforeFirstApply}, migratesPrefix: "kubectl",
		MigratesLate: true, // its first apply is a dry run
	}
	// FluxHelm is Flux's helm-controller.
	FluxHelm = &Tool{
		Name: "Flux", Manager: "helm-controller", hook: helmHook, correctsDrift: true,
		marks:           []string{helmReleaseMark},
		adds:            []string{helmMarks, v1alpha1.LabelManagedBy, "helm.toolkit.fluxcd.io/"},
		Leaving:         leavingFluxHelm,
		migratesUpdates: []string{"helm-controller"},
	}
	// Kubectl is kubectl apply --server-side. IsClientSide recognises the other kind of apply.
	Kubectl = &Tool{Name: "kubectl", Manager: kube.KubectlManager, migratesUpdates: []string{ClientSideManager}, MigratesLate: true}

	// table has all known tools. A new tool needs its entry here. One that undoes edits in the cluster
	// also needs a case in fieldmanager.OfGitOpsTool, for the operator.
	table = []*Tool{Helm, ArgoCD, Flux, FluxHelm, Kubectl}
)

// ByManager returns the tool that applies as a field manager. An unknown manager is taken for a plain, unforced
// Server-Side Apply.
func ByManager(manager string) *Tool {
	if n := slices.IndexFunc(table, func(t *Tool) bool { return t.Manager == manager }); n >= 0 {
		return table[n]
	}
	return &Tool{Name: manager, Manager: manager}
}

// IsKnown reports whether the plugin knows how the tool applies.
func (t *Tool) IsKnown() bool { return slices.Contains(table, t) }
