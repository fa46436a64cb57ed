package conflicts

import (
	"fmt"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/forecast"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// OfForecast describes the conflicts and leftovers of an apply by manager, with one command for each of their owners.
// The reference names the object in those commands. The values of a Secret are always hidden.
func OfForecast(target shell.Target, reference, manager string, f *forecast.Forecast) (all Report) {
	managed := managedfields.Recorded(f.Live)
	command := func(from string, fields ...string) string {
		return target.Kubectl(append([]string{"application", "transfer", reference, "--from=" + from, "--to=" + manager}, fields...)...)
	}
	all.forces = tools.ByManager(manager).Forces
	var owners []string
	fields, applied, conflicts := map[string][]string{}, f.Intent.Object().Object, ownership.GroupByField(f.Conflicts)
	for n, field := range slices.Concat(conflicts, ownership.GroupByField(f.Leftovers)) {
		path := field.Conflicts[0].Path
		conflict := Conflict{
			Namespace: f.Live.GetNamespace(), APIVersion: f.Live.GetAPIVersion(), Kind: f.Live.GetKind(), Name: f.Live.GetName(), Field: field.Field, Path: path,
			Desired: ownership.ValueAt(applied, path), Live: ownership.ValueAt(f.Live.Object, path),
			Leftover: n >= len(conflicts), Estimate: f.Estimate,
		}
		resolution := Resolution{
			Outcome:     UseDesired,
			Description: fmt.Sprintf("Transfer the field to %q, whose next apply then decides its value", manager),
		}
		for _, owner := range field.Conflicts {
			conflict.Owners = append(conflict.Owners, newOwner(owner, timeOf(managed, owner)))
			if owner.Owner().IsAutoscaler() { // after a transfer, removing the count from the manifest would scale to one
				continue
			}
			if flag := "--field=" + field.Field; !slices.Contains(fields[owner.Manager], flag) {
				if fields[owner.Manager] == nil {
					owners = append(owners, owner.Manager)
				}
				fields[owner.Manager], resolution.Commands = append(fields[owner.Manager], flag), append(resolution.Commands, command(owner.Manager, flag))
			}
		}
		if len(resolution.Commands) > 0 {
			conflict.Resolutions = []Resolution{resolution}
		}
		if !conflict.Leftover {
			conflict.Resolutions = append(conflict.Resolutions,
				Resolution{Outcome: KeepLive, Description: "Put the live value into the manifest, or remove the field from it"})
		}
		if redact.HidesIn(conflict.Kind, append(path.Copy(), fieldpath.FieldNameElement(""))) && conflict.Kind == "Secret" {
			conflict.hide()
		}
		all.Conflicts = append(all.Conflicts, conflict)
	}
	for _, owner := range owners {
		all.Commands = append(all.Commands, [2]string{fmt.Sprintf("To let the manifest decide instead of %q", owner), command(owner, fields[owner]...)})
	}
	return all
}

// forecastNotes implements Notes for the predicted apply of a manifest.
func (c Report) forecastNotes() (notes []string) {
	conflicts, isScaled := 0, false
	for i := range c.Conflicts {
		if !c.Conflicts[i].Leftover {
			conflicts++
		}
		isScaled = isScaled || slices.ContainsFunc(c.Conflicts[i].Owners, func(o Owner) bool { return o.Identity().IsAutoscaler() })
	}
	first := &c.Conflicts[0]
	if conflicts > 0 && c.forces {
		notes = append(notes, fmt.Sprintf("%s: the apply would overwrite %s of other managers, because this tool applies with force",
			first.Reference(), words.Count(conflicts, "field")))
	} else if conflicts > 0 {
		notes = append(notes, fmt.Sprintf("%s: the apply would fail with %s", first.Reference(), words.Count(conflicts, "conflict")))
	}
	if left := len(c.Conflicts) - conflicts; left > 0 {
		notes = append(notes, fmt.Sprintf("%s: %s removed from the manifest would stay in the object", first.Reference(), words.Count(left, "field")))
	}
	if isScaled {
		notes = append(notes, "An autoscaler sets the replicas, and will do so again: leave them out of the manifest")
	}
	if first.Estimate {
		notes = append(notes, "This is an estimate")
	}
	return notes
}
