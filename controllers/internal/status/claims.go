package status

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/record"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/message/phrase"
)

// sharedWarning is the beginning of the warning about shared fields. That warning is always the last part of a message.
const sharedWarning = "The next change of these shared fields of"

// ForEvent returns a condition's message in at most limit bytes, without the warning about shared fields. The plugin's keep command shares a
// field only briefly, so the warning would soon be outdated in an Event.
func ForEvent(app *v1alpha1.Application, message string, limit int) string {
	s := splitCommand(app, message)
	s.message, _, _ = strings.Cut(s.message, ". "+sharedWarning)
	return s.render(limit)
}

// hotfixWarning warns about the fields that are shared with one-time managers. Those never release a field, so its next
// release would be blocked although the Application is Ready.
func hotfixWarning(app *v1alpha1.Application, results []*outcome.Result) string {
	// Check the names first, because decoding managedFields is expensive.
	isOneTime := func(entry metav1.ManagedFieldsEntry) bool { return managedfields.ManagerOf(&entry).IsOneTime() }
	hasOneTimeManager := func(r *outcome.Result) bool {
		return r.Live != nil && slices.ContainsFunc(r.Live.GetManagedFields(), isOneTime)
	}
	if !slices.ContainsFunc(results, hasOneTimeManager) {
		return ""
	}
	return sharedMessage(app, desired.SourcesOf(app), results, managedfields.Manager.IsOneTime)
}

func anyManager(managedfields.Manager) bool { return true }

// sharedMessage warns about the fields of synced children whose next change would conflict with one of the selected managers.
func sharedMessage(app *v1alpha1.Application, sources *desired.Sources, results []*outcome.Result, selected func(managedfields.Manager) bool) string {
	var children []string
	fields := map[string][]string{} // by the name of their manager
	var autoscaler string
	var managers []managedfields.Manager
	effect := "would conflict"
	if app.Spec.ConflictPolicy == v1alpha1.ConflictYield {
		effect = "would be yielded"
	}
	for _, result := range results {
		if result.Live == nil || !result.InSync() {
			continue
		}
		for _, c := range sources.Shared(result.Kind, result.Live) {
			if !selected(c.Owner()) {
				continue
			}
			if c.Owner().IsAutoscaler() {
				autoscaler = fmt.Sprintf("An autoscaler also sets the replicas of %s, and its next change %s: remove replicas from %s",
					result.Describe(), effect, phrase.ManifestOf(app.Name))
				if !c.Owner().IsHorizontalPodAutoscaler() { // the manager is only presumed to be an autoscaler
					autoscaler += fmt.Sprintf(" or, if %q no longer scales it, run kubectl application take %s --shared --namespace=%s "+
						"with that name in --manager", c.Manager, app.Name, app.Namespace)
				}
				continue
			}
			children = append(children, result.Describe())
			fields[c.Manager] = append(fields[c.Manager], phrase.Path(c.Field))
			managers = append(managers, c.Owner())
		}
	}
	if len(managers) == 0 {
		return autoscaler
	}
	warning := fmt.Sprintf("%s %s %s: %s", sharedWarning, strings.Join(slices.Compact(children), " and "), effect, listByManager(fields))
	return phrase.Sentences(warning, sharedRemedy(app, managers), autoscaler)
}

// listByManager lists the fields of each manager, and names that manager once.
func listByManager(fields map[string][]string) string {
	var lists []string
	for _, manager := range phrase.FirstOf(slices.Sorted(maps.Keys(fields)), phrase.MaxListed) {
		slices.Sort(fields[manager])
		lists = append(lists, fmt.Sprintf("%s of %q", phrase.List(slices.Compact(fields[manager])), manager))
	}
	return strings.Join(lists, "; ")
}

// sharedRemedy returns advice on how to stop sharing fields with the given managers.
func sharedRemedy(app *v1alpha1.Application, managers []managedfields.Manager) string {
	command := fmt.Sprintf("run kubectl application take %s --shared --namespace=%s", app.Name, app.Namespace)
	areAllOneTime := !slices.ContainsFunc(managers, func(m managedfields.Manager) bool { return !m.IsOneTime() })
	needsPolicy := areAllOneTime && app.Spec.HotfixPolicy != v1alpha1.HotfixAbsorb
	before, ifStopped := "Before changing them, ", "If their managers have stopped writing them, "
	if isSyncedFromGit(app) { // until then, only the other claim protects a value from the next sync
		before = "Once their values are in Git, and before changing them, "
		ifStopped = "If their values are in Git, and their managers have stopped writing them, "
	}
	switch {
	case slices.Contains(managers, record.Kept):
		return "Once the kept values are in Git, " + command + " --manager=" + record.Kept.Name
	case needsPolicy && isSyncedFromGit(app):
		return before + "either " + setAbsorb + " there, or " + command
	case needsPolicy:
		return before + setAbsorb + "; or " + command
	case !slices.ContainsFunc(managers, record.MayKeepWriting):
		return before + command
	case app.Spec.ConflictPolicy == v1alpha1.ConflictYield:
		return ifStopped + command
	default:
		return ifStopped + command + "; if not, set spec.conflictPolicy to Yield"
	}
}

// yieldedImage returns a warning if the Deployment is in sync but its image was yielded, so that the pods do not run
// spec.image.
func yieldedImage(app *v1alpha1.Application, results []*outcome.Result) string {
	for _, result := range results {
		if result.Kind != desired.DeploymentKind.Kind || !result.Yielded() {
			continue
		}
		owners := slices.DeleteFunc(slices.Clone(result.Conflicts), func(c ownership.Conflict) bool { return !c.Path.Equals(desired.ImagePath(app)) })
		if len(owners) == 0 {
			continue
		}
		remedy := takeField
		aboutGit := ""
		if areOneTime(owners) {
			remedy = "give the Deployment that image"
			if app.Spec.HotfixPolicy != v1alpha1.HotfixAbsorb {
				remedy += ", and " + setAbsorb
				aboutGit = gitWarning(app)
			}
			remedy += "; or " + takeField
		}
		return phrase.Sentences("Its pods do not run spec.image: the image is yielded, because it "+ownedBy(owners),
			aboutGit, "To roll out spec.image, "+remedy)
	}
	return ""
}

// Dropped returns the fields that the operator has taken from one-time managers, and a message that names them.
func Dropped(result *outcome.Result) (fields []string, message string) {
	if len(result.Dropped) == 0 {
		return nil, ""
	}
	owners := ownersByField(result.Dropped)
	verb := "has"
	for _, entry := range result.Dropped {
		if !entry.Fields.Leaves().Intersection(result.Difference.Changed.Union(result.Difference.Extra)).Empty() {
			verb = "had"
		}
	}
	return slices.Sorted(maps.Keys(owners)), fmt.Sprintf("The spec %s the live values of these fields of %s, so the operator dropped the claims of "+
		"their one-time field managers: %s", verb, result.Describe(), listOwned(owners))
}
