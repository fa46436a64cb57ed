package deploytools

import (
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

const (
	helmReleaseNameKey      = helmMarks + "release-name"
	helmReleaseNamespaceKey = helmMarks + "release-namespace"
	fluxApplyPolicyKey      = "kustomize.toolkit.fluxcd.io/ssa"
	fluxReconcileKey        = "kustomize.toolkit.fluxcd.io/reconcile"
)

var (
	helmReleaseNamePath = fieldpath.MakePathOrDie("metadata", "annotations", helmReleaseNameKey)
	helmReleaseMarkPath = fieldpath.MakePathOrDie("metadata", "labels", helmReleaseMark)
)

// Method is the way in which a tool applies one object.
type Method struct {
	*Tool
	// ClientSide is set if the tool sends a patch that it has computed itself, instead of a Server-Side Apply.
	ClientSide bool

	migrates bool
}

// MethodFor returns the method of the next apply. WasClientSide is the result of AppliedClientSide. ServerSide is the
// user's choice, or nil.
func (t *Tool) MethodFor(manifest, live metav1.Object, wasClientSide bool, serverSide *bool) Method {
	m := Method{Tool: t, ClientSide: !ptr.Deref(serverSide, !wasClientSide), migrates: true}
	switch {
	case t.UsesHelm():
		m.migrates = wasClientSide
	case t == Flux:
		m.migrates = !hasSetting(fluxApplyPolicyKey, "merge", manifest, live)
	case t == ArgoCD:
		options := manifest.GetAnnotations()[argoCDSyncOptionsKey]
		if strings.Contains(options, "ServerSideApply=false") {
			m.ClientSide = true
		} else if strings.Contains(options, "ServerSideApply=true") {
			m.ClientSide = false
		}
	}
	return m
}

// KubectlCommand returns the command with which kubectl would apply a file by this method.
func (m Method) KubectlCommand() string {
	switch {
	case m.ClientSide:
		return "kubectl apply"
	case m.Tool == Kubectl:
		return "kubectl apply --server-side"
	}
	return shell.Target{}.Kubectl("apply", "--server-side", "--field-manager="+m.Manager)
}

// ServerSideSetting returns the tool's own way to apply server-side, for use in a sentence, or "" if none is known.
func (t *Tool) ServerSideSetting() string {
	switch {
	case t == Helm:
		return "helm upgrade --server-side=true, which needs Helm 4"
	case t == FluxHelm:
		return "spec.upgrade.serverSideApply: enabled in the HelmRelease"
	case t == ArgoCD:
		return "the sync option ServerSideApply=true"
	case t == Kubectl, t.Manager == ClientSideManager:
		return "kubectl apply --server-side"
	}
	return ""
}

// MigratesNow reports whether this apply folds an entry into the tool's own. Unlike [Tool.Migrates], it depends on
// the method: a client-side apply, for example, migrates nothing.
func (m Method) MigratesNow(entry managedfields.Entry) bool {
	return !m.ClientSide && m.migrates && m.Migrates(entry)
}

// MigratesFirst reports whether this apply folds an entry into the tool's own before the API server validates the result.
func (m Method) MigratesFirst(entry managedfields.Entry) bool {
	isEarly := !m.MigratesLate || entry.Name == m.migratesEarly
	return m.MigratesNow(entry) && isEarly
}

// IsCorrection reports whether an entry stems from the tool's drift correction, and outlasts this apply. Its values are
// those of an earlier manifest, but the API server treats it as another owner.
func (m Method) IsCorrection(entry managedfields.Entry) bool {
	return !m.ClientSide && !m.MigratesNow(entry) && m.corrected(entry)
}

// corrected recognises a drift correction by the lack of the marks that a client-side release would own.
func (t *Tool) corrected(entry managedfields.Entry) bool {
	return t.correctsDrift && t.Wrote(entry) && entry.Operation == metav1.ManagedFieldsOperationUpdate &&
		!entry.Fields.Has(helmReleaseNamePath) && !entry.Fields.Has(helmReleaseMarkPath)
}

// Overwrites reports whether the apply replaces another manager's value, instead of failing with a conflict. Unlike
// Helm's command, Flux's helm-controller forces each Server-Side Apply.
func (m Method) Overwrites() bool { return m.ClientSide || m.Forces || m.Tool == FluxHelm }

// UsesHelm reports whether the tool applies through Helm's library.
func (t *Tool) UsesHelm() bool { return t == Helm || t == FluxHelm }

// Wrote reports whether an entry stems from the tool's own manifests, by either method.
func (t *Tool) Wrote(entry managedfields.Entry) bool {
	if entry.Subresource != "" {
		return false
	}
	isClientSideApply := t == Kubectl && entry.Name == ClientSideManager
	return entry.Name == t.Manager || isClientSideApply
}

// Skips reports whether an annotation or label makes the tool leave an existing object alone.
func (t *Tool) Skips(manifest, live metav1.Object) bool {
	if t != Flux {
		return false
	}
	return hasSetting(fluxReconcileKey, "disabled", manifest, live) || hasSetting(fluxApplyPolicyKey, "ignore", manifest, live) ||
		hasSetting(fluxApplyPolicyKey, "ifnotpresent", manifest)
}

func hasSetting(key, value string, objects ...metav1.Object) bool {
	for _, object := range objects {
		if strings.EqualFold(object.GetAnnotations()[key], value) || strings.EqualFold(object.GetLabels()[key], value) {
			return true
		}
	}
	return false
}

// ReleaseOf returns NAMESPACE/NAME of the Helm release that an object belongs to, or "" if it has none or the tool does
// not use Helm. All objects of a release are applied by the same method.
func (t *Tool) ReleaseOf(live metav1.Object) string {
	annotations := live.GetAnnotations()
	if !t.UsesHelm() || annotations[helmReleaseNameKey] == "" {
		return ""
	}
	return annotations[helmReleaseNamespaceKey] + "/" + annotations[helmReleaseNameKey]
}

// Deployed returns the entries that the tool's own requests have created. It omits an Apply entry of Helm that lacks
// the release's annotation, because that entry stems from a transfer of fields.
func (t *Tool) Deployed(live metav1.Object) managedfields.Entries {
	return managedfields.Recorded(live).Filter(func(e managedfields.Entry) bool {
		if !t.Wrote(e) {
			return false
		}
		isTransferred := t.UsesHelm() && e.Operation != metav1.ManagedFieldsOperationUpdate && !e.Fields.Has(helmReleaseNamePath)
		return !isTransferred
	})
}

// AppliedClientSide reports whether the tool keeps applying client-side, judged by its latest entry in the objects of
// one release. Timestamps have whole seconds. An Update entry wins a tie, because a switch to Server-Side Apply would
// have migrated it. A drift correction says nothing about the method.
func (t *Tool) AppliedClientSide(release ...*unstructured.Unstructured) bool {
	if !t.UsesHelm() && t != ArgoCD {
		return t.Manager == ClientSideManager
	}
	latest := map[metav1.ManagedFieldsOperationType]time.Time{}
	for _, live := range release {
		for _, entry := range t.Deployed(live) {
			if at := ptr.Deref(entry.Time, metav1.Time{}).Time; !t.corrected(entry) && !at.Before(latest[entry.Operation]) {
				latest[entry.Operation] = at
			}
		}
	}
	updated, hasUpdated := latest[metav1.ManagedFieldsOperationUpdate]
	return hasUpdated && !latest[metav1.ManagedFieldsOperationApply].After(updated)
}

// Marked returns a copy of a manifest with the labels and annotations that the tool adds to it. Their values come from
// the live object.
func (t *Tool) Marked(manifest, live *unstructured.Unstructured) *unstructured.Unstructured {
	manifest = manifest.DeepCopy()
	own := managedfields.Recorded(live).Filter(t.Wrote).AllFields()
	set := func(section, key, value string) {
		metadata, _ := manifest.Object["metadata"].(map[string]any)
		if metadata[section] == nil {
			delete(metadata, section) // an empty template renders as null
		}
		_ = unstructured.SetNestedField(manifest.Object, value, "metadata", section, key) // the schema check reports a section that is no map
	}
	for section, values := range map[string]map[string]string{"labels": live.GetLabels(), "annotations": live.GetAnnotations()} {
		for key, value := range values {
			_, isSet, _ := unstructured.NestedFieldNoCopy(manifest.Object, "metadata", section, key)
			if path := fieldpath.MakePathOrDie("metadata", section, key); !isSet && t.Adds(path) && own.Has(path) {
				set(section, key, value)
			}
		}
	}
	if t.UsesHelm() {
		set("labels", v1alpha1.LabelManagedBy, Helm.managedBy)
	}
	return manifest
}
