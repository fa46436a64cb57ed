package kustomize

import (
	"fmt"
	"regexp"
	"strings"
	"sync"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"sigs.k8s.io/yaml"
)

// hashSuffix matches the digest that configMapGenerator and secretGenerator append to a name.
var hashSuffix = regexp.MustCompile(`-[2456789bcdfghkmt]{10}$`)

// PlainName returns the name of a ConfigMap or Secret without its hash, and whether kustomize has generated that name.
func PlainName(kind, name string) (plain string, isGenerated bool) {
	if kind != "ConfigMap" && kind != "Secret" {
		return name, false
	}
	plain = hashSuffix.ReplaceAllString(name, "")
	return plain, plain != name
}

// Reference is a field of an Application that holds the generated name of a ConfigMap or Secret.
type Reference struct {
	Kind, Name, PlainName string
	// Field is a path such as spec.envFrom[0].secretRef.name, and SpecField is its field of the spec, such as envFrom.
	Field, SpecField string
}

// Remedy is the step after which the field follows the generated name.
func (r Reference) Remedy() string {
	return fmt.Sprintf("If the file is the import of a live object, check your overlays as in %s. "+
		"Write %s instead, without any namePrefix or nameSuffix. Then, unless you have done so, %s", Page, r.PlainName, AddConfiguration)
}

// nameReference is an entry of Configuration: the fields that refer to objects of a kind.
type nameReference struct {
	Kind       string `json:"kind"`
	FieldSpecs []struct {
		Path string `json:"path"`
	} `json:"fieldSpecs"`
}

var nameReferences = sync.OnceValue(func() []nameReference {
	var parsed struct {
		NameReference []nameReference `json:"nameReference"`
	}
	utilruntime.Must(yaml.Unmarshal([]byte(Configuration), &parsed))
	return parsed.NameReference
})

// GeneratedReferences returns the generated names in the content of an Application.
func GeneratedReferences(application map[string]any) []Reference {
	var references []Reference
	for _, referent := range nameReferences() {
		for _, spec := range referent.FieldSpecs {
			path := strings.Split(spec.Path, "/")
			visitStrings(application[path[0]], path[1:], path[0], func(field, name string) {
				if plain, isGenerated := PlainName(referent.Kind, name); isGenerated {
					references = append(references, Reference{Kind: referent.Kind, Name: name, PlainName: plain, Field: field, SpecField: path[1]})
				}
			})
		}
	}
	return references
}

// visitStrings visits the strings at a path below content, whose own path is field. As in kustomize, a path passes through every
// item of a list.
func visitStrings(content any, path []string, field string, visit func(field, value string)) {
	switch content := content.(type) {
	case []any:
		for n, item := range content {
			visitStrings(item, path, fmt.Sprintf("%s[%d]", field, n), visit)
		}
	case map[string]any:
		if len(path) > 0 {
			visitStrings(content[path[0]], path[1:], field+"."+path[0], visit)
		}
	case string:
		if len(path) == 0 {
			visit(field, content)
		}
	}
}
