package message

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/controllers/internal/outcome"
)

// misnamedFields has the real paths of the fields that the API server's errors name by another path.
var misnamedFields = map[string]string{
	"spec.template.labels":      "spec.template.metadata.labels",
	"spec.template.annotations": "spec.template.metadata.annotations",
}

// pathSegment matches one segment of a field path in the API server's notation, such as ".name" or "[0]".
var pathSegment = regexp.MustCompile(`\.[^.[]*|\[[^\]]*\]`)

// fieldNames returns a function that maps a rejected field to its path in the spec. A field that is not from the spec keeps its path in the
// child.
func fieldNames(sources *desired.Sources, result *outcome.Result) func(metav1.StatusCause) string {
	merged := sync.OnceValue(func() *ownership.Merged {
		if result.Live == nil {
			return result.Intent.Alone()
		}
		merged, conflicts, _ := result.Intent.Merge(result.Live)
		if len(conflicts) == 0 {
			return merged
		}
		// The rejected request has left the conflicting fields out.
		if sent, err := result.Intent.Without(conflicts); err == nil {
			merged, _, _ = sent.Merge(result.Live)
		}
		return merged
	})
	return func(cause metav1.StatusCause) string {
		rejected := cause.Field
		if result.Intent == nil || merged() == nil {
			return rejected
		}
		rejected = cmp.Or(misnamedFields[rejected], rejected)
		path := merged().Locate(rejected)
		if entry := rejectedEntry(merged(), path, cause); entry != nil {
			source, _ := sources.Of(result.Kind, entry)
			if !source.Held {
				return rejected
			}
			return strings.TrimPrefix(source.Path[:len(source.Path)-1].String(), ".")
		}
		for n := len(path); n > 0 && n >= len(path)-1; n-- { // a missing field is named by its parent
			source, exists := sources.Of(result.Kind, path[:n])
			switch name := strings.TrimPrefix(source.Path.String(), "."); {
			case !exists || !source.Held:
				// The spec does not set this field, so try its parent.
			case !source.Copied:
				return name
			default:
				parts := pathSegment.FindAllString("."+rejected, -1)
				return name + strings.Join(parts[min(n, len(parts)):], "") // a key may have a bracket in it
			}
		}
		return rejected
	}
}

// rejectedEntry returns the path of the label or annotation whose key or value a cause quotes, or nil. The API server names
// only the map, which several fields of the spec can fill.
func rejectedEntry(merged *ownership.Merged, path fieldpath.Path, cause metav1.StatusCause) fieldpath.Path {
	if !strings.HasSuffix(cause.Field, ".labels") && !strings.HasSuffix(cause.Field, ".annotations") {
		return nil
	}
	isQuoted := func(text string) bool { return strings.Contains(cause.Message, strconv.Quote(text)+":") }
	entries, _ := ownership.ValueAt(merged.Object().Object, path).(map[string]any)
	for _, key := range slices.Sorted(maps.Keys(entries)) {
		if value, _ := entries[key].(string); isQuoted(key) || isQuoted(value) {
			return append(path.Copy(), fieldpath.FieldNameElement(key))
		}
	}
	return nil
}
