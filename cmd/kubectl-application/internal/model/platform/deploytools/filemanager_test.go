package deploytools

import (
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

func TestApplyMethodDefaultsToMethodOfEarlierApplies(t *testing.T) {
	const annotation = `"f:metadata":{"f:annotations":{"f:kubectl.kubernetes.io/last-applied-configuration":{}}}`
	entry := func(manager string, operation metav1.ManagedFieldsOperationType, minute int, fields string) metav1.ManagedFieldsEntry {
		at := metav1.NewTime(time.Unix(int64(60*minute), 0))
		return metav1.ManagedFieldsEntry{
			Manager: manager, Operation: operation, APIVersion: "application.mycompany.io/v1alpha1", Time: &at,
			FieldsType: "FieldsV1", FieldsV1: metav1.NewFieldsV1("{" + fields + "}"),
		}
	}
	const one, two = `"f:spec":{"f:image":{}}`, `"f:spec":{"f:image":{},"f:port":{}}`
	flux := entry("flux", apply, 1, two)
	byKubectl := entry("kubectl-client-side-apply", update, 1, annotation+","+two)
	for name, tc := range map[string]struct {
		manager    string
		serverSide *bool
		entries    []metav1.ManagedFieldsEntry
		annotated  bool
		want       string
		isRecorded bool
	}{
		"a GitOps tool":                       {entries: []metav1.ManagedFieldsEntry{flux}, want: "kubectl apply --server-side --field-manager=flux", isRecorded: true},
		"kubectl":                             {entries: []metav1.ManagedFieldsEntry{entry("kubectl", apply, 1, one)}, want: "kubectl apply --server-side", isRecorded: true},
		"a tool that took over an import":     {entries: []metav1.ManagedFieldsEntry{entry("argocd", apply, 2, two), entry("kubectl", apply, 1, two)}, want: "kubectl apply --server-side --field-manager=argocd", isRecorded: true},
		"a tool beside an image updater":      {entries: []metav1.ManagedFieldsEntry{flux, entry("images", apply, 2, one)}, want: "kubectl apply --server-side --field-manager=flux", isRecorded: true},
		"client-side beside an image updater": {entries: []metav1.ManagedFieldsEntry{byKubectl, entry("images", apply, 2, one)}, annotated: true, want: "kubectl apply", isRecorded: true},
		"client-side without managedFields":   {annotated: true, want: "kubectl apply", isRecorded: true},
		"Helm 3":                              {entries: []metav1.ManagedFieldsEntry{entry("helm", update, 1, two)}, want: "kubectl apply"},
		"only the operator's finalizer entry": {
			entries: []metav1.ManagedFieldsEntry{entry(v1alpha1.FieldManagerFinalizer, apply, 1, `"f:metadata":{"f:finalizers":{}}`)}, want: "kubectl apply",
		},
		"a chosen new manager":                 {manager: "me", entries: []metav1.ManagedFieldsEntry{flux}, want: "kubectl apply --server-side --field-manager=me"},
		"a chosen manager with few fields":     {manager: "images", entries: []metav1.ManagedFieldsEntry{byKubectl, entry("images", apply, 2, one)}, annotated: true, want: "kubectl apply --server-side --field-manager=images", isRecorded: true},
		"a chosen manager after Helm 3":        {manager: "flux", entries: []metav1.ManagedFieldsEntry{entry("helm", update, 1, two)}, want: "kubectl apply --server-side --field-manager=flux"},
		"server-side chosen after client-side": {serverSide: new(true), entries: []metav1.ManagedFieldsEntry{byKubectl}, annotated: true, want: "kubectl apply --server-side"},
		"client-side chosen after server-side": {serverSide: new(false), entries: []metav1.ManagedFieldsEntry{flux}, want: "kubectl apply"},
	} {
		t.Run(name, func(t *testing.T) {
			live := &unstructured.Unstructured{}
			live.SetManagedFields(tc.entries)
			if tc.annotated {
				live.SetAnnotations(map[string]string{corev1.LastAppliedConfigAnnotation: "{}"})
			}
			got, isRecorded := FileMethod(live, tc.manager, tc.serverSide)
			if got.KubectlCommand() != tc.want || isRecorded != tc.isRecorded {
				t.Errorf("got %s, recorded: %t", got.KubectlCommand(), isRecorded)
			}
		})
	}
}
