package deploytools

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// IsHook reports whether a manifest is created anew for an event of the release, instead of being applied. Helm's hooks
// count for every tool, because "helm template" prints them with the other manifests.
func (t *Tool) IsHook(manifest metav1.Object) bool {
	annotations := manifest.GetAnnotations()
	isOwnHook := t.hook != "" && annotations[t.hook] != ""
	return annotations[Helm.hook] != "" || isOwnHook
}

// Adds reports whether a field is a label or an annotation that the tool adds to each manifest.
func (t *Tool) Adds(path fieldpath.Path) bool {
	return len(path) == 3 && *path[0].FieldName == "metadata" && path[2].FieldName != nil && hasAnyPrefix(*path[2].FieldName, t.adds)
}

// Migrates reports whether the tool folds an entry into its own when it applies.
func (t *Tool) Migrates(entry managedfields.Entry) bool {
	if entry.Subresource != "" {
		return false
	}
	if t.migratesPrefix != "" && strings.HasPrefix(entry.Name, t.migratesPrefix) {
		return true
	}
	return entry.Operation == metav1.ManagedFieldsOperationUpdate && slices.Contains(t.migratesUpdates, entry.Name)
}

func hasAnyPrefix(key string, prefixes []string) bool {
	return slices.ContainsFunc(prefixes, func(prefix string) bool { return strings.HasPrefix(key, prefix) })
}
