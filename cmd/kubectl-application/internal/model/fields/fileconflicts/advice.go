package fileconflicts

import (
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Advice lists the resolutions that several fields of an object have in common, the safest first. At most one of them
// has commands, so that running all printed commands never mixes two alternatives.
type Advice struct {
	Fields      []string
	Resolutions []conflicts.Resolution
}

// option is a resolution whose commands still lack their fields.
type option struct {
	conflicts.Resolution
	// from are the managers whose claims move to the manager to.
	from []string
	to   string
	// deletesKeys is set if the command deletes keys of a Secret.
	deletesKeys bool
	// patch is a merge patch to send before the transfers. They then concern only patched, the field that it sets.
	patch, patched string
}

type advised struct {
	finding *toolapply.Finding
	options []option
}

// adviser chooses the resolutions for the findings of one object.
type adviser struct {
	*toolapply.Forecast
	target    shell.Target
	reference string
}

// optionsFor returns the ways to resolve a finding, the safest first.
func (a adviser) optionsFor(f *toolapply.Finding) []option {
	var options []option
	switch {
	case f.Effect == toolapply.NotInManifest:
		return a.forNote(f)
	case f.Effect == toolapply.ReplicasReset:
		return a.forReset(f)
	case f.Effect == toolapply.Stays:
		return a.forLeftover(f)
	case f.IsLostItem:
		description := "A client-side patch identifies list items by one field only, such as a port by its number, so it drops or merges this one. " +
			"Apply server-side instead"
		if setting := a.Method.ServerSideSetting(); setting != "" {
			description += ", with " + setting
		}
		o := useDesired(description + ". Check again with that method first")
		o.ServerSide = true
		return []option{o}
	case f.IsRepeated && f.Effect == toolapply.Fails:
		options = []option{a.take(f, "The key is repeated in the live list, which conflicts with any value: transfer the entries to %q. "+
			"Warning: its next apply then replaces them with the manifest's entry")}
	case f.IsRepeated:
		return []option{a.needsServerSide(useDesired("The key is repeated in the list, so a " +
			"client-side patch deletes all its entries or changes the wrong one. Keep exactly one entry in the manifest"))}
	case f.NeedsMigration || f.NeedsPatch:
		options = a.forOwnExclusion(f)
	case f.InManifest:
		options = a.forDifferentValue(f)
	case f.Effect == toolapply.Fails:
		options = a.forExclusion(f)
	default:
		options = a.forDeletion(f)
	}
	if a.Rejection != nil { // the manifest's values cannot be applied
		return slices.DeleteFunc(options, func(o option) bool { return o.Outcome == conflicts.UseDesired })
	}
	return options
}

func (a adviser) forDifferentValue(f *toolapply.Finding) []option {
	setLive := keepLive(conflicts.SetLiveValue, "To keep the live value, put it into the manifest")
	take := a.take(f, "Transfer the field to %q, whose next apply then overwrites the live value")
	isBlank := toolapply.IsBlank(f.Desired) && !toolapply.IsBlank(f.Live)
	switch {
	case f.IsStringData && f.Effect == toolapply.Fails:
		return []option{a.leave(f, "Two managers cannot share a key of stringData, even with the same value: remove it from the manifest"), take}
	case f.SameValue && f.Live == nil:
		return []option{a.leave(f, "Only the spelling differs, because the API server does not store an empty value: remove the field from the manifest")}
	case f.SameValue:
		return []option{
			keepLive(conflicts.SetLiveValue, "Only the spelling differs, but the API server compares it: "+
				"write the value in the manifest as it is stored (LIVE)"),
			a.take(f, "Transfer the field to %q, which changes no value"),
		}
	case anyOwner(f, func(m managedfields.Manager) bool { return m == managedfields.ScaledToZero }):
		return []option{
			keepLive(conflicts.SetLiveValue, "The workload was scaled to zero: to keep it stopped, set the replicas in the manifest to 0"),
			useDesired("Apply the manifest as it is, which starts the pods again"),
		}
	case anyOwner(f, managedfields.Manager.IsAutoscaler):
		return []option{a.leave(f, "An autoscaler sets the replicas, and will do so again: leave them out of the manifest")}
	case isBlank && anyOwner(f, keepsWriting):
		return []option{a.leavePlaceholder(f)}
	case isBlank:
		return []option{
			a.leavePlaceholder(f),
			a.take(f, "Transfer the field to %q. Warning: its next apply then erases the live value"),
		}
	case anyOwner(f, keepsWriting):
		options := []option{
			a.leave(f, "Only if "+ownersOf(f)+" keeps writing the field, remove it from the manifest. Warning: a new installation then lacks "+
				"the manifest's value, and fails if the field is required"),
			a.take(f, "If the owner has stopped writing, as after a restore or a change of tools, transfer the field to %q. "+
				"Warning: its next apply then overwrites the live value"),
		}
		if f.IsComposite() { // the owner has probably added to the manifest's value, and would not restore the rest
			return append([]option{setLive}, options...)
		}
		return options
	case f.Effect == toolapply.Fails:
		// Equal values are shared, so the edit alone would only postpone the conflict. That option has no command, because a transfer
		// before the edit is deployed lets a pipeline overwrite the live value.
		keep := keepLive(conflicts.SetLiveValue, fmt.Sprintf("To keep the live value, put it into the manifest, deploy that, and then "+
			"transfer the field to %q with the command below. Without the transfer, your next change of the value fails", a.Method.Manager))
		return []option{keep, a.take(f, "Only transfer the field to %q, whose next apply then overwrites the live value")}
	}
	return []option{setLive, take}
}

// leavePlaceholder returns the option that removes an empty value from the manifest.
func (a adviser) leavePlaceholder(f *toolapply.Finding) option {
	o := a.leave(f, "Remove the field from the manifest: its empty value would erase the one that "+ownersOf(f)+" has written")
	if a.Live.Object["type"] != string(corev1.SecretTypeTLS) {
		return o
	}
	o.Description += ". Warning: a new TLS Secret is invalid without tls.crt and tls.key, so the first installation still needs them"
	if a.Method.UsesHelm() {
		o.Description += ". Render them only if .Release.IsInstall is true. " +
			"If an upgrade can create the Secret or find it unfilled, render them only while lookup finds no certificate instead"
	}
	return o
}

// forExclusion resolves a field of another manager that is invalid together with the manifest.
func (a adviser) forExclusion(f *toolapply.Finding) []option {
	remove := a.needsServerSide(a.take(f, "The field cannot coexist with the manifest's: transfer it to %q, whose next apply then deletes it"))
	adapt := keepLive("", "Change the manifest so that it is valid together with the field of "+ownersOf(f))
	if f.Excludes != nil {
		adapt = keepLive(conflicts.RemoveField, fmt.Sprintf("Remove %s from the manifest, to keep the field of %s. If that leaves an empty map, remove it too",
			f.Excludes, ownersOf(f)))
	}
	if anyOwner(f, keepsWriting) {
		return []option{adapt, remove}
	}
	return []option{remove, adapt}
}

// patchManager is the default field manager of kubectl patch.
const patchManager = "kubectl-patch"

// forOwnExclusion resolves a field that is invalid together with the manifest, and that no other manager owns.
func (a adviser) forOwnExclusion(f *toolapply.Finding) []option {
	o := useDesired("The field has no owner, as is usual for a default, so no apply removes it. Remove it with a patch")
	if f.NeedsMigration {
		verb := "apply"
		if a.Method.Tool == deploytools.ArgoCD {
			verb = "sync"
		}
		o.ServerSide = true
		o.Description = fmt.Sprintf("First %s the unchanged manifests server-side, and only then this change: %s takes over the fields of "+
			"its client-side applies only after a Server-Side Apply has succeeded", verb, a.Method.Name)
		if f.NeedsPatch {
			o.Description += ". The API server restores this field as a default, so remove it between the two steps with a patch"
		}
	}
	if f.NeedsPatch {
		o.Description += fmt.Sprintf(", which also sets %s", f.Excludes)
		o.patch, o.patched = exclusionPatch(f), f.Excludes.String()
		if !a.Method.ClientSide { // otherwise a later change of that field would conflict with the patch
			o.from, o.to = []string{patchManager}, a.Method.Manager
		}
	}
	return []option{o}
}

// exclusionPatch returns the merge patch that removes a finding's field, and sets the field that excludes it.
func exclusionPatch(f *toolapply.Finding) string {
	last := len(f.Path) - 1
	patch := map[string]any{*f.Path[last].FieldName: nil, *f.Excludes[last].FieldName: f.Desired}
	for _, element := range slices.Backward(f.Path[:last]) {
		patch = map[string]any{*element.FieldName: patch}
	}
	return words.Value(patch, "")
}

// forDeletion resolves a value of another manager that the apply deletes, or resets to its default.
func (a adviser) forDeletion(f *toolapply.Finding) []option {
	options := []option{keepLive(conflicts.SetLiveValue, "Put the live value into the manifest, or the apply deletes it")}
	if f.IsStringData {
		options[0].Description += ". Put it under data, because two managers cannot share a key of stringData"
	}
	if f.NeedsOwner {
		options = append(options, a.handOver(f, keepLive("", fmt.Sprintf("Keep the value outside the manifest, under a manager that %s does not absorb", a.Method.Name))))
	}
	return append(options, a.take(f, "Accept the loss: transfer the field to %q, whose next apply then deletes it"))
}

func (a adviser) forLeftover(f *toolapply.Finding) []option {
	if f.IsServiceAccount {
		return []option{
			useDesired(`Write "serviceAccountName: default" into the manifest, because the API server ` +
				"restores a removed name from its alias serviceAccount. Otherwise no pod can be created once that ServiceAccount is deleted"),
			keepLive(conflicts.SetLiveValue, "If the pods still need that ServiceAccount, put its name back into the manifest"),
		}
	}
	remove := a.take(f, "Transfer the field to %q, whose next apply then deletes it")
	if len(f.Owners) == 0 {
		remove.Description, remove.deletesKeys = "Delete the key, because an apply never deletes one that has left stringData", true
	}
	return []option{remove, keepLive("", "If the field is still needed, apply the manifest as it is: the apply succeeds, and the field stays")}
}

func (a adviser) forReset(f *toolapply.Finding) []option {
	keep := keepLive("", "The count has another owner, which keeps it under Server-Side Apply")
	if f.NeedsOwner && len(f.Owners) > 0 {
		keep = a.handOver(f, keepLive("", "Keep the count: before the apply, hand it over to a placeholder manager, from which an autoscaler can take it"))
	}
	if f.InManifest {
		keep.ManifestEdit, keep.Description = conflicts.RemoveField, keep.Description+". Also remove \"replicas: null\" from the manifest"
	}
	return []option{a.needsServerSide(keep), keepLive(conflicts.SetLiveValue, "Put the live count into the manifest")}
}

// forNote offers a command only for fields that people or server-side pipelines have added. The fields of controllers, the marks
// of a tool, the data of Secrets and the replica count are rarely obsolete, and costly to lose.
func (a adviser) forNote(f *toolapply.Finding) []option {
	if f.IsDeletedByKubectl {
		return []option{keepLive(conflicts.SetLiveValue, "Warning: "+a.Method.KubectlCommand()+" would delete the field or a part of it, because "+
			"kubectl takes over the fields of a client-side apply. To keep the field, put it into the manifest, or use kubectl patch instead")}
	}
	isReplicas := f.Path.Equals(toolapply.ReplicasPath)
	stays := keepLive("", "Owned by "+ownersOf(f)+" and not in the manifest, so the apply leaves it alone")
	if a.Method.ClientSide && a.Method.UsesHelm() {
		loss := "deletes it"
		if isReplicas {
			loss = "resets the replica count"
		}
		stays.Description = "Owned by " + ownersOf(f) + " and not in the manifest. If the previous manifest had it (see helm get manifest), " +
			"a client-side upgrade " + loss + "; an upgrade with --server-side=true does not"
	}
	isMark := anyOwner(f, func(m managedfields.Manager) bool { return deploytools.ByManager(m.Name).Adds(f.Path) })
	if isReplicas || isMark || a.Live.GetKind() == "Secret" {
		return []option{stays}
	}
	if anyOwner(f, mayHoldNeededFields) {
		if !a.Method.ClientSide {
			stays.Description += fmt.Sprintf(". To delete an obsolete field, transfer only that field to %q, and apply again", a.Method.Manager)
		}
		return []option{stays}
	}
	return []option{stays, a.needsServerSide(a.take(f, "Only if the field is obsolete, transfer it to %q. Warning: its next apply then deletes the field"))}
}

func keepLive(edit conflicts.ManifestEdit, description string) option {
	return option{Outcome: conflicts.KeepLive, ManifestEdit: edit, Description: description}
}

func useDesired(description string) option {
	return option{Outcome: conflicts.UseDesired, Description: description}
}

// take returns the option that gives a field to the tool. The format has one verb, for the tool's manager.
func (a adviser) take(f *toolapply.Finding, format string) option {
	o := useDesired(fmt.Sprintf(format, a.Method.Manager))
	o.from, o.to = namesOf(f), a.Method.Manager
	return o
}

// leave returns the option that removes a field from the manifest and keeps its live value.
func (a adviser) leave(f *toolapply.Finding, description string) option {
	o := keepLive(conflicts.RemoveField, description)
	if !slices.ContainsFunc(f.Owners, func(e managedfields.Entry) bool { return !a.Method.MigratesNow(e) }) {
		o.Description += fmt.Sprintf(". %s would then delete it, so also move it to a manager that %[1]s does not absorb", a.Method.Name)
		return a.handOver(f, o)
	}
	return a.needsServerSide(o)
}

func (a adviser) handOver(f *toolapply.Finding, o option) option {
	o.from, o.to = namesOf(f), deploytools.Handover
	return o
}

// needsServerSide completes an option that works only if the apply respects the owners of fields.
func (a adviser) needsServerSide(o option) option {
	if !a.Method.ClientSide {
		return o
	}
	step := "apply server-side"
	if a.Method.UsesHelm() {
		step = "upgrade with --server-side=true, which needs Helm 4"
	}
	o.ServerSide = true
	o.Description += ". Then " + step + ", after checking again with that setting. Warning: a client-side apply ignores owners, " +
		"and deletes every field that leaves the manifest"
	return o
}

// resolutions returns the options with their commands for the given fields.
func (a adviser) resolutions(options []option, paths ...fieldpath.Path) (all []conflicts.Resolution) {
	for _, o := range options {
		var fields []string
		for _, path := range paths {
			fields = append(fields, "--field="+path.String())
		}
		if o.patch != "" {
			o.Commands, fields = []string{a.target.Kubectl("patch", a.reference, "--type=merge", "--patch="+o.patch)}, []string{"--field=" + o.patched}
		}
		for _, from := range o.from {
			args := []string{"application", "transfer", a.reference, "--from=" + from, "--to=" + o.to}
			o.Commands = append(o.Commands, a.target.Kubectl(append(args, fields...)...))
		}
		if o.deletesKeys {
			keys := map[string]*string{}
			for _, path := range paths {
				keys[*path[1].FieldName] = nil
			}
			patch := words.Value(map[string]map[string]*string{"data": keys}, "")
			o.Commands = []string{a.target.Kubectl("patch", a.reference, "--type=merge", "--patch="+patch)}
		}
		all = append(all, o.Resolution)
	}
	return all
}

// combine groups the fields that have the same options.
func (a adviser) combine(fields []advised) (all []Advice) {
	var keys []string
	groups := map[string][]advised{}
	for _, field := range fields {
		key := fmt.Sprint(field.options)
		if groups[key] == nil {
			keys = append(keys, key)
		}
		groups[key] = append(groups[key], field)
	}
	for _, key := range keys {
		var advice Advice
		var paths []fieldpath.Path
		for _, field := range groups[key] {
			advice.Fields, paths = append(advice.Fields, field.finding.Path.String()), append(paths, field.finding.Path)
		}
		hasCommands := false
		for _, resolution := range a.resolutions(groups[key][0].options, paths...) {
			if len(resolution.Commands) == 0 || !hasCommands {
				advice.Resolutions = append(advice.Resolutions, resolution)
			}
			hasCommands = hasCommands || len(resolution.Commands) > 0
		}
		all = append(all, advice)
	}
	return all
}

// keepsWriting reports whether a manager may be a controller that writes a field again.
func keepsWriting(m managedfields.Manager) bool {
	return fieldmanager.MayKeepWriting(m) && m.Name != deploytools.Handover && !strings.HasPrefix(m.Name, "kubectl")
}

// mayHoldNeededFields reports whether a manager can own fields that no manifest has had, so that one command must not delete them all.
// That is so for a controller, and for a tool that writes by Update. An unknown manager that applies is usually a pipeline.
func mayHoldNeededFields(m managedfields.Manager) bool {
	if m.Operation == metav1.ManagedFieldsOperationUpdate {
		return !m.IsOneTime()
	}
	return strings.HasSuffix(m.Name, "-controller") && !deploytools.ByManager(m.Name).IsKnown()
}

func anyOwner(f *toolapply.Finding, is func(managedfields.Manager) bool) bool {
	return slices.ContainsFunc(f.Owners, func(e managedfields.Entry) bool { return is(e.Manager) })
}

func namesOf(f *toolapply.Finding) (names []string) {
	for _, owner := range f.Owners {
		names = append(names, owner.Name)
	}
	return slices.Compact(names)
}

func ownersOf(f *toolapply.Finding) string {
	var c conflicts.Conflict
	for _, owner := range f.Owners {
		c.Owners = append(c.Owners, conflicts.Owner{Manager: owner.Name, Operation: owner.Operation, Subresource: owner.Subresource})
	}
	return c.OwnerNames()
}
