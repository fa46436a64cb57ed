package phrase

import (
	"regexp"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

// plainVariable matches a variable, or its value, if the name is one word. Any other name could pass for a part of the sentence.
var plainVariable = regexp.MustCompile(`^env\[name="([\w.-]+)"\](?:\.value$)?`)

// Field names the replica count or a field of the main container as the spec does, such as image or env LOG_LEVEL. Any other
// field keeps its whole path.
func Field(app *v1alpha1.Application, path string) string {
	if path == desired.ReplicasPath.String() {
		return "replicas"
	}
	image := desired.ImagePath(app)
	name, isInContainer := strings.CutPrefix(path, image[:len(image)-1].String()+".")
	if !isInContainer {
		return Path(path)
	}
	return Path(plainVariable.ReplaceAllString(name, "env $1"))
}

// Fields returns the result of [Field] for each path.
func Fields(app *v1alpha1.Application, paths []fieldpath.Path) (names []string) {
	for _, path := range paths {
		names = append(names, Field(app, path.String()))
	}
	return names
}

// And joins at most MaxListed names as a sentence does, and counts the rest.
func And(names []string) string {
	names = bounded(names, "")
	last := len(names) - 1
	if last <= 0 {
		return strings.Join(names, "")
	}
	first := strings.Join(names[:last], ", ")
	if strings.Contains(first, ",") {
		return first + ", and " + names[last]
	}
	return first + " and " + names[last]
}
