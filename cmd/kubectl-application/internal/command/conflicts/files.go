package conflicts

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/manifest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/forecast"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// ofFiles predicts the apply of the manifests. An object that cannot be checked does not stop the others.
func (o *options) ofFiles(ctx context.Context, c *kube.Client) (found []Contested, failed error) {
	objects, err := o.input.All(o.Factory.In)
	if err != nil {
		return nil, err
	}
	if len(objects) == 0 {
		return nil, errors.New("the input has no object")
	}
	estimates, missing := 0, 0
	for _, object := range slices.DeleteFunc(objects, func(object manifest.Object) bool { return forecast.IsHook(object.Unstructured, o.manager) }) {
		f, err := forecast.Of(ctx, c, object.Unstructured, o.manager)
		if errors.Is(err, ownership.ErrInvalid) && object.GetKind() == "Secret" {
			err = errors.New("it does not fit the schema of a Secret") // the error would quote the value
		}
		if err != nil {
			failed = errors.Join(failed, fmt.Errorf("%s: %s: %w", object.Origin, object, err))
		}
		if f == nil {
			if err == nil {
				missing++
			}
			continue
		}
		if f.Estimate {
			estimates++
		}
		found = append(found, o.ofForecast(c, f))
	}
	if missing > 0 && len(found) == 0 {
		fmt.Fprintf(o.Factory.ErrOut, "Warning: none of the objects exists. Those without a namespace were looked up in %q: set --namespace if that is wrong.\n", c.Namespace)
	} else if missing > 0 {
		fmt.Fprintf(o.Factory.ErrOut, "Checked %s; %d more would be created.\n", words.Count(len(found), "object"), missing)
	}
	if estimates > 0 {
		fmt.Fprintf(o.Factory.ErrOut, "Warning: the result is an estimate for %s that you may not patch, because the dry run needs that right.\n", words.Count(estimates, "object"))
	}
	return found, failed
}

// ofForecast describes the conflicts and leftovers of one object, with one command for each of their owners.
func (o *options) ofForecast(c *kube.Client, f *forecast.Forecast) (all Contested) {
	target, reference, managed := o.Factory.Target(f.Live.GetNamespace()), c.Reference(f.Live), managedfields.Recorded(f.Live)
	command := func(from string, fields ...string) string {
		return target.Kubectl(append([]string{"application", "transfer", reference, "--from=" + from, "--to=" + o.manager}, fields...)...)
	}
	all.forces = forecast.Forces(o.manager)
	var owners []string
	fields, wanted, conflicts := map[string][]string{}, f.Intent.Object().Object, ownership.GroupByField(f.Conflicts)
	for n, field := range slices.Concat(conflicts, ownership.GroupByField(f.Leftovers)) {
		path := field.Conflicts[0].Path
		conflict := Conflict{
			Namespace: f.Live.GetNamespace(), APIVersion: f.Live.GetAPIVersion(), Kind: f.Live.GetKind(), Name: f.Live.GetName(), Field: field.Field, Path: path,
			Wanted: ownership.ValueAt(wanted, path), Live: ownership.ValueAt(f.Live.Object, path), Leftover: n >= len(conflicts), Estimate: f.Estimate,
		}
		resolution := Resolution{Outcome: GetWanted, Description: fmt.Sprintf("Transfer the field to %q, whose next apply then decides its value", o.manager)}
		for _, owner := range field.Conflicts {
			conflict.Owners = append(conflict.Owners, newOwner(owner, timeOf(managed, owner)))
			if owner.Owner() == managedfields.Autoscaler { // after a transfer, removing the count from the manifest would scale to one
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
			conflict.Resolutions = append(conflict.Resolutions, Resolution{Outcome: KeepLive, Description: "Put the live value into the manifest, or remove the field from it"})
		}
		if redact.HidesIn(conflict.Kind, append(path.Copy(), fieldpath.FieldNameElement(""))) && conflict.Kind == "Secret" {
			conflict.hide()
		} else if o.Redact {
			conflict.Redact()
		}
		all.Conflicts = append(all.Conflicts, conflict)
	}
	for _, owner := range owners {
		all.Commands = append(all.Commands, [2]string{fmt.Sprintf("To let the manifest decide instead of %q", owner), command(owner, fields[owner]...)})
	}
	return all
}

// forecastNotes are the Notes for the apply of a manifest.
func (c Contested) forecastNotes() (notes []string) {
	conflicts, isScaled := 0, false
	for i := range c.Conflicts {
		if !c.Conflicts[i].Leftover {
			conflicts++
		}
		isScaled = isScaled || slices.ContainsFunc(c.Conflicts[i].Owners, func(o Owner) bool { return o.Identity() == managedfields.Autoscaler })
	}
	first := &c.Conflicts[0]
	if conflicts > 0 && c.forces {
		notes = append(notes, fmt.Sprintf("%s: the apply would overwrite %s of other managers, because this tool forces", first.Reference(), words.Count(conflicts, "field")))
	} else if conflicts > 0 {
		notes = append(notes, fmt.Sprintf("%s: the apply would fail with %s", first.Reference(), words.Count(conflicts, "conflict")))
	}
	if left := len(c.Conflicts) - conflicts; left > 0 {
		notes = append(notes, fmt.Sprintf("%s: %s that left the manifest would stay", first.Reference(), words.Count(left, "field")))
	}
	if isScaled {
		notes = append(notes, "An autoscaler sets the replicas, and will do so again: leave them out of the manifest")
	}
	if first.Estimate {
		notes = append(notes, "This is an estimate")
	}
	return notes
}
