package specedit

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired/partial"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// RulesAdvice says how to keep the live rules of a route.
const RulesAdvice = "The Application can express only the path prefix of a route's rules, in spec.route.pathPrefix. " +
	"To keep other rules, such as timeouts, detach the route as " + words.DetachPage + " describes"

// IsRules reports whether a path is that of a route's rules, which are its only field that is derived from the spec.
func IsRules(child *children.Child, path fieldpath.Path) bool {
	if !child.Object.Row().IsEntrance {
		return false
	}
	source, exists := child.Source(path)
	return exists && !source.Copied
}

// adviceByHand says how the user can keep a live value that FindEdit cannot copy. It returns "" if no way is known.
func (k *Kept) adviceByHand(child *children.Child, field ownership.FieldConflict, options Options) string {
	if IsRules(child, field.Conflicts[0].Path) {
		return RulesAdvice
	}
	if lacking := lackingRestrictions(child, field); len(lacking) > 0 && !options.Unset {
		return "A recreated load balancer can be public without " + words.Paths(lacking, len(lacking)) + ". " +
			"To keep the type, set expose: LoadBalancer in your manifest, and in the same edit copy those fields to spec.service"
	}
	if field.Conflicts[0].IsRepeated() {
		return fmt.Sprintf("%s has %s more than once, which the Application cannot express. "+
			"To keep one of the entries, remove the others with kubectl edit, and then run keep", child.Reference(), field.Field)
	}
	if k.checks >= maxChecks || options.Unset {
		return ""
	}
	edits := k.newConflict(k.Edited, child, field).copyLiveValue()
	if len(edits) == 0 {
		return ""
	}
	_, err := child.After(editOf(k.Edited, edits[0]).Edited)
	invalid, isInvalid := errors.AsType[*partial.InvalidError](err)
	if !isInvalid {
		return ""
	}
	var paths []string
	for _, problem := range invalid.Problems {
		paths = append(paths, problem.Path)
	}
	return fmt.Sprintf("The live value of %s does not fit the Application's %s. To keep the live value, put it into your manifest, "+
		"and in the same edit remove or correct each field that does not fit", field.Field, strings.Join(paths, " and "))
}

// lackingRestrictions returns the fields that can make a hotfix's load balancer private, and that the spec lacks. They are not copied,
// because the next release of a file without them could then remove them from the Service.
func lackingRestrictions(child *children.Child, field ownership.FieldConflict) []fieldpath.Path {
	if field.Field != ".spec.type" || child.LiveAt(field.Conflicts[0].Path) != "LoadBalancer" {
		return nil
	}
	// A cloud's controller adds annotations too, but would add them again.
	isOfHotfix := func(e managedfields.Entry) bool { return e.IsOneTime() || e.Name == field.Conflicts[0].Owner().Name }
	byHand := managedfields.Recorded(child.Live).Filter(isOfHotfix).AllFields()
	paths := []fieldpath.Path{fieldpath.MakePathOrDie("spec", "loadBalancerSourceRanges"), fieldpath.MakePathOrDie("spec", "loadBalancerClass")}
	for _, key := range slices.Sorted(maps.Keys(child.Live.GetAnnotations())) {
		if !strings.HasPrefix(key, "kubectl.kubernetes.io/") && key != "kubernetes.io/change-cause" {
			paths = append(paths, fieldpath.MakePathOrDie("metadata", "annotations", key))
		}
	}
	return slices.DeleteFunc(paths, func(path fieldpath.Path) bool { return !byHand.Has(path) || child.IsDesired(path) })
}
