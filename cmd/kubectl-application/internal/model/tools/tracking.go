// Package tracker recognises the deployment tools that track an object: Helm, Argo CD and Flux.
package tracker

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Tool marks the objects that it creates, and deletes them when they leave its source.
type Tool struct {
	Name string
	// KeepAnnotation stops the tool from deleting an object.
	KeepAnnotation string
	// marks are the prefixes of the keys of its labels and annotations.
	marks []string
	// managedBy is its value of the label app.kubernetes.io/managed-by, if it has one.
	managedBy string
	// manager is the field manager of its controller.
	manager string
}

// The known tools.
var (
	// Helm also covers Flux's helm-controller, which adds its own labels and leaves pruning to Helm.
	Helm = &Tool{Name: "Helm", marks: []string{"meta.helm.sh/", fluxHelmRelease}, managedBy: "Helm", KeepAnnotation: "helm.sh/resource-policy: keep"}
	// ArgoCD can track by a label of any name, so its field manager counts as a mark.
	ArgoCD = &Tool{
		Name: "Argo CD", marks: []string{"argocd.argoproj.io/tracking-id", "argocd.argoproj.io/instance"}, manager: "argocd-controller",
		KeepAnnotation: "argocd.argoproj.io/sync-options: Prune=false",
	}
	Flux = &Tool{
		Name: "Flux", marks: []string{"kustomize.toolkit.fluxcd.io/name"}, manager: "kustomize-controller",
		KeepAnnotation: "kustomize.toolkit.fluxcd.io/prune: disabled",
	}

	tools = []*Tool{Helm, ArgoCD, Flux}
)

const fluxHelmRelease = "helm.toolkit.fluxcd.io/name"

// IsMark reports whether a label or annotation is a tool's tracking mark.
func IsMark(key, value string) bool {
	return slices.ContainsFunc(tools, func(t *Tool) bool { return t.isMark(key, value) })
}

func (t *Tool) isMark(key, value string) bool {
	return key == v1alpha1.LabelManagedBy && t.managedBy != "" && value == t.managedBy ||
		slices.ContainsFunc(t.marks, func(mark string) bool { return strings.HasPrefix(key, mark) })
}

// Tracks reports whether the tool tracks an object.
func (t *Tool) Tracks(object metav1.Object) bool {
	for _, marks := range []map[string]string{object.GetLabels(), object.GetAnnotations()} {
		for key, value := range marks {
			if t.isMark(key, value) {
				return true
			}
		}
	}
	return t.manager != "" && slices.ContainsFunc(object.GetManagedFields(), func(e metav1.ManagedFieldsEntry) bool { return e.Manager == t.manager })
}

// All returns the known tools.
func All() []*Tool { return slices.Clone(tools) }

// Of returns the tools that track an object.
func Of(object metav1.Object) []*Tool {
	return slices.DeleteFunc(All(), func(t *Tool) bool { return !t.Tracks(object) })
}

// GitOps returns the tool that resets an object to the state in Git by itself, or nil.
func GitOps(object metav1.Object) *Tool {
	_, isHelmRelease := object.GetLabels()[fluxHelmRelease]
	switch {
	case ArgoCD.Tracks(object):
		return ArgoCD
	case Flux.Tracks(object), isHelmRelease:
		return Flux
	}
	return nil
}

// Warnings says, for each tool that tracks an object, how to stop the tool from deleting it.
func Warnings(object *unstructured.Unstructured) []string {
	var sentences []string
	for _, t := range Of(object) {
		sentences = append(sentences, fmt.Sprintf("%s keeps track of %s %s, and deletes it once it leaves its source: give it the annotation %q there first.",
			t.Name, object.GetKind(), object.GetName(), t.KeepAnnotation))
	}
	return sentences
}
