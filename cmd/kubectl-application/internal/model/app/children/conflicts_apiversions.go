package children

import (
	"slices"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/controllers/childplan"
)

// A manager can own fields at another API version than the operator's, as one that patches an autoscaler as autoscaling/v1 does.
// Only the API server converts between versions, so the plugin learns of such a conflict from the status or from a dry run.

// WithDryRunConflicts returns a copy of the child whose conflicts at other API versions are the given fields, as a dry
// run has reported them, instead of those in the status.
func (c *Child) WithDryRunConflicts(fields []string) *Child {
	other := *c
	other.dryRunConflicts = &fields
	return &other
}

// ParsePath parses the path of a field of the child, or of a field that a manager owns at another API version.
func (c *Child) ParsePath(text string) (fieldpath.Path, error) {
	path, err := appobject.ParsePath(c.Object, text)
	if err == nil {
		return path, nil
	}
	if claims := c.claimsAtOtherVersions([]string{text}); len(claims) > 0 {
		return claims[0].Path, nil
	}
	return nil, err
}

// IsOfOtherVersion reports whether a field exists only at the API version of a manager that owns it.
func (c *Child) IsOfOtherVersion(path fieldpath.Path) bool {
	if c.Live == nil || c.IsDesired(path) || c.LiveAt(path) != nil {
		return false
	}
	return len(c.claimsAtOtherVersions([]string{path.String()})) > 0
}

// CannotYield reports whether a conflict blocks the apply even under conflictPolicy Yield. The operator cannot omit a field
// whose path at its own API version is unknown.
func (c *Child) CannotYield(conflict ownership.Conflict) bool {
	return conflict.IsFirm() || c.IsOfOtherVersion(conflict.Path)
}

// claimsAtOtherVersions returns a conflict for each entry at another API version that has one of the fields. It compares
// the paths as text, because the child's schema may lack them.
func (c *Child) claimsAtOtherVersions(fields []string) (claims []ownership.Conflict) {
	if c.Live == nil || len(fields) == 0 {
		return nil
	}
	version := c.Object.GroupVersionKind().GroupVersion().String()
	for _, entry := range managedfields.Recorded(c.Live) {
		if entry.APIVersion == version {
			continue
		}
		for path := range entry.Fields.All() {
			if slices.Contains(fields, path.String()) {
				claims = append(claims, ownership.NewConflict(path, entry))
			}
		}
	}
	return claims
}

// reportedFields returns the conflicting fields of the child, according to the dry run or else the status. A status about
// an earlier spec counts too, because the live object shows whether a conflict has ended.
func (c *Child) reportedFields() (fields []string) {
	if c.dryRunConflicts != nil {
		return *c.dryRunConflicts
	}
	for i := range c.App.Status.Conflicts {
		if reported := &c.App.Status.Conflicts[i]; reported.Kind == c.Object.GroupVersionKind().Kind {
			fields = append(fields, reported.Field)
		}
	}
	return fields
}

// conflictsAtOtherVersions returns the reported conflicts with managers at other API versions that still last.
func (c *Child) conflictsAtOtherVersions() ([]ownership.Conflict, error) {
	claims := c.claimsAtOtherVersions(c.reportedFields())
	if len(claims) == 0 {
		return nil, nil
	}
	difference, err := c.Intent.Compare(c.Live)
	if err != nil || difference.Changed.Empty() {
		return nil, err
	}
	return slices.DeleteFunc(claims, func(claim ownership.Conflict) bool {
		return !managedfields.Holds(difference.Changed, claim.Path) && !c.IsOfOtherVersion(claim.Path)
	}), nil
}

// decideAcrossVersions is childplan.Decide with the conflicts at other API versions.
func (c *Child) decideAcrossVersions() (*childplan.Action, error) {
	in := c.input()
	action, err := childplan.Decide(in)
	if err != nil || action.Apply == nil {
		return action, err
	}
	conflicts, err := c.conflictsAtOtherVersions()
	if err != nil || len(conflicts) == 0 {
		return action, err
	}

	if c.App.Spec.ConflictPolicy != v1alpha1.ConflictYield || slices.ContainsFunc(conflicts, c.CannotYield) {
		action.Apply.Conflicts = mergeConflicts(action.Apply.Conflicts, conflicts)
		action.Apply.Blocked = true
		action.Apply.Steps = nil
		return action, nil
	}

	// Plan the apply without the yielded fields.
	in.Intent, err = in.Intent.Without(conflicts)
	if err != nil {
		return nil, err
	}
	action, err = childplan.Decide(in)
	if err != nil {
		return nil, err
	}
	action.Apply.Conflicts = mergeConflicts(action.Apply.Conflicts, conflicts)
	return action, nil
}
