package deploytools

import (
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// ProtectionOf returns the annotations that keep Argo CD or Flux from deleting an object, if any of the given ones has such a setting.
func ProtectionOf(objects ...metav1.Object) []Setting {
	var options []string
	for _, object := range objects {
		related, _ := splitSyncOptions(object.GetAnnotations()[argoCDSyncOptionsKey])
		options = append(options, related...)
	}

	// Of two values for one option, "false" protects better than "confirm". "true" is the default.
	var strictest []string
	for _, name := range []string{"Prune", "Delete"} {
		if slices.Contains(options, name+"=false") {
			strictest = append(strictest, name+"=false")
		} else if slices.Contains(options, name+"=confirm") {
			strictest = append(strictest, name+"=confirm")
		}
	}

	var settings []Setting
	if len(strictest) > 0 {
		settings = append(settings, Setting{Key: argoCDSyncOptionsKey, Value: strings.Join(strictest, ",")})
	}
	if hasSetting(fluxPruneKey, "disabled", objects...) {
		settings = append(settings, Setting{Key: fluxPruneKey, Value: "disabled"})
	}
	return settings
}

// CarryProtection gives an Application the user's own protection of any of its objects, because its deletion can delete them all.
func CarryProtection(objects []*unstructured.Unstructured, app metav1.Object) {
	unmarked := make([]metav1.Object, 0, len(objects))
	for _, object := range objects {
		unmarked = append(unmarked, Unmark(object).Object) // without the annotations of an earlier adoption
	}
	for _, s := range ProtectionOf(unmarked...) {
		s.setOn(app)
	}
}

// CarryProtectionBack adds an Application's protection to a manifest, which retains its other sync options.
func CarryProtectionBack(app, manifest metav1.Object) {
	for _, s := range ProtectionOf(app, manifest) {
		if s.Key == argoCDSyncOptionsKey {
			_, others := splitSyncOptions(manifest.GetAnnotations()[s.Key])
			s.Value = strings.Join(append(others, s.Value), ",")
		} else if hasSetting(s.Key, s.Value, manifest) {
			continue
		}
		s.setOn(manifest)
	}
}

// splitSyncOptions divides a list of Argo CD's sync options into Prune and Delete, and the others.
func splitSyncOptions(list string) (protecting, others []string) { return ArgoCD.keep[0].split(list) }
