package deploytools

import (
	"fmt"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
)

func TestUnmarkOmitsOnlyTrackingMarks(t *testing.T) {
	const instance = v1alpha1.LabelInstance
	for name, c := range map[string]struct {
		live, want string
		omitted    []string
	}{
		"Helm": {
			live:    "labels: {app.kubernetes.io/managed-by: Helm, helm.sh/chart: shop-1}, annotations: {meta.helm.sh/release-name: shop, team: a}",
			want:    "labels: {helm.sh/chart: shop-1}, annotations: {team: a}",
			omitted: []string{v1alpha1.LabelManagedBy, "meta.helm.sh/release-name"},
		},
		"a HelmRelease of Flux": {
			live:    "labels: {app.kubernetes.io/managed-by: Helm, helm.toolkit.fluxcd.io/name: shop}",
			omitted: []string{v1alpha1.LabelManagedBy, "helm.toolkit.fluxcd.io/name"},
		},
		"a chart that kubectl has applied without a release": {
			live: "labels: {app.kubernetes.io/managed-by: Helm}",
			want: "labels: {app.kubernetes.io/managed-by: Helm}",
		},
		"a chart that Argo CD has rendered": {
			live:    "labels: {app.kubernetes.io/managed-by: Helm}, annotations: {" + argoCDTrackingID + ": 'shop:/Service:shop/web'}",
			want:    "labels: {app.kubernetes.io/managed-by: Helm}",
			omitted: []string{argoCDTrackingID},
		},
		"Flux": {
			live: "labels: {kustomize.toolkit.fluxcd.io/name: shop, kustomize.toolkit.fluxcd.io/namespace: flux-system}, " +
				"annotations: {kustomize.toolkit.fluxcd.io/force: enabled}",
			want:    "annotations: {kustomize.toolkit.fluxcd.io/force: enabled}",
			omitted: []string{"kustomize.toolkit.fluxcd.io/name", "kustomize.toolkit.fluxcd.io/namespace"},
		},
		"Argo CD's annotation": {
			live:    "labels: {" + instance + ": blue}, annotations: {" + argoCDTrackingID + ": 'shop:/Service:shop/web', argocd.argoproj.io/sync-wave: '1'}",
			want:    "labels: {" + instance + ": blue}, annotations: {argocd.argoproj.io/sync-wave: '1'}",
			omitted: []string{argoCDTrackingID},
		},
		"a label with the name of Argo CD's application, beside its annotation": {
			live:    "labels: {" + instance + ": shop}, annotations: {" + argoCDTrackingID + ": 'shop:/Service:shop/web'}",
			want:    "labels: {" + instance + ": shop}",
			omitted: []string{argoCDTrackingID},
		},
		"Argo CD's label": {
			live:    "labels: {" + instance + ": shop}, " + entryOf(ArgoCD.Manager, "metadata", "labels", instance),
			omitted: []string{instance},
		},
		"an ApplySet": {live: "labels: {" + ApplySetLabel + ": a}", omitted: []string{ApplySetLabel}},
		"a mark that the spec sets": {
			live: "labels: {app.kubernetes.io/managed-by: Helm}, " + entryOf(v1alpha1.FieldManager, "metadata", "labels", v1alpha1.LabelManagedBy),
			want: "labels: {app.kubernetes.io/managed-by: Helm}",
		},
	} {
		t.Run(name, func(t *testing.T) {
			got, want := Unmark(withMetadata(t, c.live)), withMetadata(t, c.want)
			if diff := cmp.Diff(want.GetLabels(), got.Object.GetLabels(), cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("labels (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(want.GetAnnotations(), got.Object.GetAnnotations(), cmpopts.EquateEmpty()); diff != "" {
				t.Errorf("annotations (-want +got):\n%s", diff)
			}
			if diff := cmp.Diff(c.omitted, got.Omitted); diff != "" {
				t.Errorf("omitted keys (-want +got):\n%s", diff)
			}
		})
	}
}

func TestUnmarkUndoesOnlyTheAdoptionsChangesOfKeepAnnotations(t *testing.T) {
	const (
		helm    = "helm.sh/resource-policy"
		flux    = "kustomize.toolkit.fluxcd.io/prune"
		sync    = "argocd.argoproj.io/sync-options"
		compare = "argocd.argoproj.io/compare-options"
		both    = "Prune=false,Delete=false"
	)
	added := []managedfields.Manager{managedfields.Applier(AdoptionManager)}
	patched := []managedfields.Manager{{Name: AdoptionManager, Operation: metav1.ManagedFieldsOperationUpdate}}
	shared := []managedfields.Manager{managedfields.Applier(AdoptionManager), managedfields.Applier("deployer")}
	for name, c := range map[string]struct {
		key, live string
		owners    []managedfields.Manager
		// recorded is the value in the manifest of the last client-side apply.
		recorded string
		want     string
	}{
		"added for Helm":                    {key: helm, live: "keep", owners: added},
		"added for Flux":                    {key: flux, live: "disabled", owners: added},
		"added for Argo CD":                 {key: sync, live: both, owners: added},
		"put in place of Flux's default":    {key: flux, live: "disabled", owners: patched},
		"shared with the user's manifest":   {key: flux, live: "disabled", owners: shared, want: "disabled"},
		"without a recorded owner":          {key: helm, live: "keep", want: "keep"},
		"appended to a sync option":         {key: sync, live: "Validate=false," + both, owners: patched, want: "Validate=false"},
		"appended to a compare option":      {key: compare, live: "ServerSideDiff=true,IgnoreExtraneous", owners: patched, want: "ServerSideDiff=true"},
		"put in place of an unknown option": {key: sync, live: both, owners: patched, want: both},
		"put in place of a recorded option": {
			key: sync, live: "Validate=false," + both, owners: patched,
			recorded: "Prune=confirm,Validate=false", want: "Validate=false,Prune=confirm",
		},
		"beside an outdated record": {key: sync, live: both, owners: added, recorded: "Replace=true"},
		"set by the spec":           {key: sync, live: both, owners: []managedfields.Manager{fieldmanager.Operator}, want: both},
	} {
		t.Run(name, func(t *testing.T) {
			live := withMetadata(t, "")
			annotations := map[string]string{c.key: c.live}
			if c.recorded != "" {
				annotations[corev1.LastAppliedConfigAnnotation] = fmt.Sprintf(`{"metadata":{"annotations":{%q:%q}}}`, c.key, c.recorded)
			}
			live.SetAnnotations(annotations)
			live.SetManagedFields(ownersOfAnnotation(c.key, c.owners))

			if got := Unmark(live).Object.GetAnnotations()[c.key]; got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}

func ownersOfAnnotation(key string, owners []managedfields.Manager) []metav1.ManagedFieldsEntry {
	entries := make([]metav1.ManagedFieldsEntry, 0, len(owners))
	for _, owner := range owners {
		entries = append(entries, metav1.ManagedFieldsEntry{
			Manager: owner.Name, Operation: owner.Operation, APIVersion: "v1", FieldsType: "FieldsV1",
			FieldsV1: metav1.NewFieldsV1(`{"f:metadata":{"f:annotations":{"f:` + key + `":{}}}}`),
		})
	}
	return entries
}

func TestAllocationsOfUnmarkGrowLinearlyWithTheLabelsAndAnnotations(t *testing.T) {
	allocations := func(keys int) float64 {
		entries := map[string]string{}
		for n := range keys {
			entries[fmt.Sprint("key", n)] = "value"
		}
		live := &unstructured.Unstructured{}
		live.SetLabels(entries)
		live.SetAnnotations(entries)
		return testing.AllocsPerRun(1, func() { Unmark(live) })
	}
	if small, large := allocations(1000), allocations(8000); large > 10*small {
		t.Errorf("got %.0f allocations for 1,000 keys and %.0f for 8,000, want at most ten times as many", small, large)
	}
}
