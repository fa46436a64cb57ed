package conversion

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// No registry lists the keys that charts and pipelines compute, so these patterns match the conventional names.
var (
	// checksumKey matches the keys that hold a digest of the configuration, so that its change replaces the pods.
	checksumKey = regexp.MustCompile(`(?i)checksum|(hash|digest|sha256(sum)?|md5(sum)?)$|^(hash|sha256(sum)?)/`)
	// releaseKey matches the keys that identify a release or a build.
	releaseKey = regexp.MustCompile(`(?i)(^|/)((app|chart|helm|release|image|build|git|vcs|ci|pipeline|deploy(ed|ment)?|rollout)[-_.]?)?` +
		`(version|chart|revision|commit([-_.]?(id|sha))?|sha|tag|timestamp|date|time|build([-_.]?(id|number|date|time))?|run-id|` +
		`change-cause|rollme|deployed[-_]?at|pipeline[-_]?id)$`)
)

// computedKey is a label or annotation that a tool computes, with the objects that have it.
type computedKey struct {
	noun, key string
	holders   []string
	// field is the field of the spec above which the note is printed.
	field  string
	onPods bool
}

// computedNotes returns a note for each label and annotation that a tool usually computes for each release. The
// Application has to keep the current value, because an import changes nothing.
func (c *converter) computedNotes(app *v1alpha1.Application) []Note {
	found := map[string]*computedKey{}
	selector := app.Selector().MatchLabels // immutable, so no tool changes these
	for _, place := range []struct {
		holder   string
		object   *unstructured.Unstructured
		metadata fieldpath.Path
	}{
		{"the Deployment", c.deployment, fieldpath.MakePathOrDie("metadata")},
		{"the pods", c.deployment, fieldpath.MakePathOrDie("spec", "template", "metadata")},
		{"the Service", c.service, fieldpath.MakePathOrDie("metadata")},
	} {
		if place.object == nil {
			continue
		}
		for _, noun := range []string{"label", "annotation"} {
			path := append(place.metadata.Copy(), fieldpath.FieldNameElement(noun+"s"))
			entries, _ := ownership.ValueAt(place.object.Object, path).(map[string]any)
			for key := range entries {
				if _, selects := selector[key]; selects && noun == "label" {
					continue
				}
				if !checksumKey.MatchString(key) && !releaseKey.MatchString(key) {
					continue
				}
				k := found[noun+" "+key]
				if k == nil {
					k = &computedKey{noun: noun, key: key, field: fieldOf(app, place.object.GetKind(), append(path.Copy(), fieldpath.FieldNameElement(key)))}
					found[noun+" "+key] = k
				}
				k.holders = append(k.holders, place.holder)
				k.onPods = k.onPods || len(place.metadata) > 1
			}
		}
	}
	notes := make([]Note, 0, len(found))
	for _, name := range slices.Sorted(maps.Keys(found)) {
		notes = append(notes, Note{Field: found[name].field, Text: found[name].describe()})
	}
	return notes
}

func (k *computedKey) describe() string {
	holders := k.holders[len(k.holders)-1]
	if others := k.holders[:len(k.holders)-1]; len(others) > 0 {
		holders = strings.Join(others, ", ") + " and " + holders
	}
	text := "The " + k.noun + " " + k.key + " of " + holders + " is usually computed for each release, but is now a fixed value"
	switch {
	case k.onPods && checksumKey.MatchString(k.key):
		return text + ", so a change of the configuration no longer replaces the pods. Compute it in the template of this file, " +
			"or use generated ConfigMap and Secret names, or Reloader."
	case k.onPods:
		return text + ". Set it with each release, or remove it with the next one: removing it replaces the pods."
	}
	return text + ". Set it with each release, or remove it."
}

// fieldOf returns the top-level field of the spec that holds a path of a child.
func fieldOf(app *v1alpha1.Application, kind string, path fieldpath.Path) string {
	if source, exists := desired.SourcesOf(app).Of(kind, path); exists {
		return *source.Path[1].FieldName
	}
	return strings.ToLower(kind)
}
