package importing

import (
	"maps"
	"slices"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/conversion"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
)

// addMarkers returns an Application's document with the comments of the manifests. One note names the fields whose comments it lacks.
// That note quotes no comment, because a comment can hold a former password.
func (p *Plan) addMarkers(app *v1alpha1.Application, document []byte) []byte {
	var wanted []string
	for kind, markers := range p.markers {
		for path, marker := range markers {
			marker.Origin = path + " in the " + kind.Kind
			markers[path] = marker
			if isImported(path) {
				wanted = append(wanted, marker.Origin)
			}
		}
	}

	document, added := p.movedMarkers(app).AddTo(document)
	if lost := slices.DeleteFunc(wanted, added.Has); len(lost) > 0 {
		slices.Sort(lost)
		p.Notes = append(p.Notes, conversion.Note{Text: "The Application lacks the comments on these fields, because each comment has no single value there: " +
			printable.Text(strings.Join(lost, ", ")) + ". If Flux, Renovate or release-please reads one, copy it to the right value."})
	}
	return document
}

// isImported reports whether a field of a manifest can reach the Application. The comment at the top of a file is about no such field.
func isImported(path string) bool {
	return slices.ContainsFunc([]string{".spec.", ".metadata.labels.", ".metadata.annotations."}, func(start string) bool { return strings.HasPrefix(path, start) })
}

// movedMarkers returns each marker under all paths of the Application that can hold its value.
func (p *Plan) movedMarkers(app *v1alpha1.Application) deploytools.Markers {
	moved := deploytools.Markers{}
	for kind, markers := range p.markers {
		maps.Copy(moved, markers.Move("", ".spec."+strings.ToLower(kind.Kind)))
	}
	for _, field := range desired.ShortFields(app) {
		maps.Copy(moved, p.markers[field.Kind].Move(field.Path.String(), ".spec."+field.Name))
	}
	return moved
}
