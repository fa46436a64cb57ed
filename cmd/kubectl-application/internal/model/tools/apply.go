package forecast

import (
	"errors"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// IsHook reports whether Helm or Argo CD creates an object anew for an event of the release, instead of applying it.
func IsHook(manifest *unstructured.Unstructured, tool string) bool {
	annotations := manifest.GetAnnotations()
	return annotations["helm.sh/hook"] != "" || tool == "argocd-controller" && annotations["argocd.argoproj.io/hook"] != ""
}

// Forces reports whether a tool always applies with force, so that it overwrites a conflicting field instead of failing.
func Forces(tool string) bool { return tool == "argocd-controller" || tool == "kustomize-controller" }

const clientSide = "kubectl-client-side-apply"

// migrates reports whether a tool folds an entry into its own before it applies.
func migrates(tool string, m managedfields.Manager) bool {
	isUpdate := m.Operation == metav1.ManagedFieldsOperationUpdate
	switch {
	case m.Subresource != "":
		return false
	case tool == "helm", tool == "helm-controller":
		return isUpdate && m.Name == tool
	case tool == "kubectl":
		return isUpdate && m.Name == clientSide
	case tool == "argocd-controller":
		return isUpdate && (m.Name == tool || m.Name == clientSide)
	case tool == "kustomize-controller":
		return strings.HasPrefix(m.Name, "kubectl") || isUpdate && (m.Name == tool || m.Name == managedfields.BeforeFirstApply)
	default:
		return false
	}
}

// migrated returns a copy of an object in which the applier owns the entries that it migrates.
func migrated(live *unstructured.Unstructured, applier managedfields.Manager) (*unstructured.Unstructured, error) {
	rewrite, err := ownership.NewRewrite(live)
	if errors.Is(err, ownership.ErrNoRecord) {
		return live, nil
	} else if err != nil {
		return nil, err
	}
	for _, entry := range managedfields.Recorded(live) {
		if migrates(applier.Name, entry.Manager) {
			rewrite.Drop(entry.Fields, func(m managedfields.Manager) bool { return m == entry.Manager })
			rewrite.Add(entry.Fields, applier, live.GetAPIVersion(), metav1.Now())
		}
	}
	entries, err := rewrite.Entries()
	live = live.DeepCopy()
	live.SetManagedFields(entries)
	return live, err
}

// marks are the beginnings of the labels and annotations that a tool adds to each manifest.
var marks = map[string][]string{
	"helm":                 {"meta.helm.sh/", "app.kubernetes.io/managed-by"},
	"helm-controller":      {"meta.helm.sh/", "app.kubernetes.io/managed-by", "helm.toolkit.fluxcd.io/"},
	"kustomize-controller": {"kustomize.toolkit.fluxcd.io/"},
	"argocd-controller":    {"argocd.argoproj.io/tracking-id", "app.kubernetes.io/instance"},
}

func isAddedBy(tool string, path fieldpath.Path) bool {
	return len(path) == 3 && *path[0].FieldName == "metadata" && path[2].FieldName != nil &&
		slices.ContainsFunc(marks[tool], func(mark string) bool { return strings.HasPrefix(*path[2].FieldName, mark) })
}
