package fileconflicts

import (
	"encoding/json/jsontext"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply"
)

// IgnoreRule names a field that the tool's own configuration ignores.
type IgnoreRule struct {
	// kind and name select the objects. An empty value selects all.
	kind, name string
	// path is a field path or a JSON pointer. Only the schema of a kind can split it into fields.
	path string
}

// IgnoredField is a problem that an IgnoreRule has excluded from the result.
type IgnoredField struct {
	Kind      string           `json:"kind"`
	Namespace string           `json:"namespace,omitempty"`
	Name      string           `json:"name"`
	Field     string           `json:"field"`
	Effect    toolapply.Effect `json:"effect"`
}

var (
	// A name may contain colons, as those of ClusterRoles do.
	ignoreRuleSyntax = regexp.MustCompile(`^(?:([A-Za-z][A-Za-z0-9]*)(?:/([^/]+?))?:)?([./].+)$`)
	listIndex        = regexp.MustCompile(`^[0-9]+$`)
)

// ParseIgnoreRule parses [KIND[/NAME]:]PATH.
func ParseIgnoreRule(text string) (IgnoreRule, error) {
	parts := ignoreRuleSyntax.FindStringSubmatch(text)
	if parts == nil {
		return IgnoreRule{}, errors.New("write [KIND[/NAME]:]PATH, such as .spec.replicas or Deployment/web:/spec/replicas")
	}
	return IgnoreRule{kind: parts[1], name: parts[2], path: parts[3]}, nil
}

// Selects reports whether the rule applies to an object.
func (r IgnoreRule) Selects(object *unstructured.Unstructured) bool {
	hasKind := r.kind == "" || strings.EqualFold(r.kind, object.GetKind())
	hasName := r.name == "" || r.name == object.GetName()
	return hasKind && hasName
}

// PathIn returns the rule's field in a kind, or an error if the kind has no such field.
func (r IgnoreRule) PathIn(types apimanagedfields.TypeConverter, kind schema.GroupVersionKind) (fieldpath.Path, error) {
	if !strings.HasPrefix(r.path, "/") {
		return ownership.ParsePath(types, kind, r.path)
	}
	path := ""
	for segment := range jsontext.Pointer(r.path).Tokens() {
		item := path + "[" + segment + "]"
		if _, err := ownership.ParsePath(types, kind, item); err == nil && listIndex.MatchString(segment) {
			path = item
		} else {
			path += "." + segment
		}
	}
	return ownership.ParsePath(types, kind, path)
}

// Ignore moves the problems at or within a path from a forecast to p.Ignored. It leaves the reasons why an apply fails,
// because ignoring a difference does not make the API server accept the object.
func (p *Prediction) Ignore(f *toolapply.Forecast, path fieldpath.Path) {
	f.Findings = slices.DeleteFunc(f.Findings, func(finding toolapply.Finding) bool {
		if f.Rejection != nil || finding.Effect == toolapply.Fails || finding.Effect == toolapply.NotInManifest || !covers(f.Live, path, finding.Path) {
			return false
		}
		p.Ignored = append(p.Ignored, IgnoredField{
			Kind: f.Live.GetKind(), Namespace: f.Live.GetNamespace(), Name: f.Live.GetName(), Field: finding.Path.String(), Effect: finding.Effect,
		})
		return true
	})
}

// covers reports whether a field is at or within a path, whose list indexes refer to the live object.
func covers(live *unstructured.Unstructured, path, field fieldpath.Path) bool {
	if len(field) < len(path) {
		return false
	}
	for n, element := range path {
		if element.Equals(field[n]) {
			continue
		}
		list, _ := ownership.ValueAt(live.Object, field[:n]).([]any)
		if element.Index == nil || *element.Index >= len(list) || !reflect.DeepEqual(list[*element.Index], ownership.ValueAt(live.Object, field[:n+1])) {
			return false
		}
	}
	return true
}

// ignoreOptions points to --ignore-field for a replica count, under the tools that can be configured to ignore it. The
// ignore rules of a HelmRelease concern only drift detection, and not an upgrade.
func ignoreOptions(f *toolapply.Forecast, finding *toolapply.Finding) []option {
	setting := map[*deploytools.Tool]string{
		deploytools.ArgoCD: "ignoreDifferences, with the sync option RespectIgnoreDifferences=true",
		deploytools.Flux:   "an ignore rule of the Kustomization",
	}[f.Method.Tool]
	changesValue := finding.Effect == toolapply.Overwritten || finding.Effect == toolapply.ReplicasReset
	if setting == "" || !finding.Path.Equals(toolapply.ReplicasPath) || !changesValue {
		return nil
	}
	return []option{keepLive("", fmt.Sprintf("If %s ignores the count (%s), check again with --ignore-field=%s/%s:%s",
		f.Method.Name, setting, f.Live.GetKind(), f.Live.GetName(), finding.Path))}
}
