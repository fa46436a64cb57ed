package conflicts

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/toolapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Conflict is a field that other managers own with a value other than the desired one.
type Conflict struct {
	Namespace   string `json:"namespace"`
	Application string `json:"application,omitempty"`
	// Policy is the Application's conflictPolicy.
	Policy v1alpha1.ConflictPolicy `json:"conflictPolicy,omitempty"`
	Kind   string                  `json:"kind"`
	Name   string                  `json:"name"`
	Field  string                  `json:"field"`
	// Excludes is set if the conflict is indirect: it is the desired field that is incompatible with Field.
	Excludes string `json:"excludes,omitempty"`
	// Desired is the desired value, of Excludes if that is set and otherwise of Field. It is unknown for fields of the
	// Application's status.
	Desired any `json:"wanted,omitempty"`
	// Live is the current value, or nil if the field is not set.
	Live   any     `json:"live,omitempty"`
	Owners []Owner `json:"owners"`
	// Redacted is set if Desired and Live are hidden.
	Redacted bool `json:"redacted,omitempty"`
	// APIVersion, Leftover and Estimate are set only for manifests. Leftover is set if the
	// field would stay although the manifest no longer has it. Estimate is set if no dry run has confirmed the result.
	APIVersion string `json:"apiVersion,omitempty"`
	Leftover   bool   `json:"leftover,omitempty"`
	Estimate   bool   `json:"estimate,omitempty"`
	// Effect is the outcome of a manifest's apply for the field. SameValue is set if only the spelling of the values differs.
	Effect    toolapply.Effect `json:"effect,omitempty"`
	SameValue bool             `json:"sameValue,omitempty"`
	// Resolutions are the ways to end the conflict. WithResolutions and Prediction.Add set them, but Of does not.
	Resolutions []Resolution `json:"resolutions,omitempty"`

	// Object and Path are the parsed forms of Kind and Field.
	Object  appobject.ID   `json:"-"`
	Path    fieldpath.Path `json:"-"`
	against fieldpath.Path
	// IsOfOtherVersion is set if only the owner's API version has the field, so that neither value is known.
	IsOfOtherVersion bool `json:"-"`
	// IsOnRules is set for the rules of a route, which the spec cannot copy.
	IsOnRules bool `json:"-"`
	// isFirm is set if not even conflictPolicy Yield skips the field.
	isFirm bool
	// isRepeated is set if the live list has the item twice, which the spec cannot express.
	isRepeated bool
	// isLostItem is set for a list item that a client-side patch drops or merges.
	isLostItem bool
	// preventsRemoval is set if Excludes has left the spec.
	preventsRemoval bool
}

// isRejection reports whether the API server rejects a desired field because of this field. Only the operator's status
// message names the desired field.
func (c *Conflict) isRejection() bool {
	return c.Object.IsChild() && c.Excludes == "" && c.Desired == nil && c.Live != nil
}

// Owner is a manager that owns a conflicting field.
type Owner struct {
	Manager     string                            `json:"manager"`
	Operation   metav1.ManagedFieldsOperationType `json:"operation"`
	Subresource string                            `json:"subresource,omitempty"`
	APIVersion  string                            `json:"apiVersion,omitempty"`
	// Since is the time of the manager's last change to its fields, so the conflict began no later than that. A write
	// through the scale subresource has no time; in that case Since is the time at which the operator reported the
	// conflict.
	Since *metav1.Time `json:"since,omitempty"`
}

// Of returns the conflicts of an Application. It computes those of the children with the operator's own code, and takes
// those of the status from the operator's report. An Application that is being deleted has none, because the operator
// applies nothing for it.
func Of(s *state.State) ([]Conflict, error) {
	found, _, err := WithPlans(s)
	return found, err
}

// WithPlans is like Of, and also returns the plans of the children that the operator manages.
func WithPlans(s *state.State) ([]Conflict, children.Plans, error) {
	if !s.App.DeletionTimestamp.IsZero() {
		return nil, nil, nil
	}
	var found []Conflict
	plans := children.Plans{}
	for _, child := range s.Children {
		if !child.IsManaged() {
			continue
		}
		plan, err := child.Plan()
		if err != nil {
			return nil, nil, fmt.Errorf("%s in namespace %s: %w", child.Reference(), s.App.Namespace, err)
		}
		plans[child.Object] = plan
		conflicting := (&children.Selection{}).ConflictsIn(child, plan)
		var managed managedfields.Entries
		if len(conflicting) > 0 {
			managed, _ = managedfields.Parse(child.Live.GetManagedFields()) // needed only for timestamps, which are optional
		}
		for _, field := range conflicting {
			found = append(found, describe(child, managed, field))
		}
	}
	return append(found, reported(s)...), plans, nil
}

func describe(child *children.Child, managed managedfields.Entries, field ownership.FieldConflict) Conflict {
	first := field.Conflicts[0]
	conflict := Conflict{
		Namespace:   child.App.Namespace,
		Application: child.App.Name,
		Policy:      words.Policy(child.App),
		Kind:        child.Object.GroupVersionKind().Kind,
		Name:        child.Object.Name(child.App),
		Field:       field.Field,
		Excludes:    first.Against,
		Object:      child.Object,
		Path:        first.Path,
		against:     first.AgainstPath,
		isFirm:      slices.ContainsFunc(field.Conflicts, child.CannotYield),
		isRepeated:  first.IsRepeated(),
	}
	conflict.IsOfOtherVersion = child.IsOfOtherVersion(conflict.Path)
	conflict.IsOnRules = spec.IsRules(child, conflict.Path)
	conflict.Live, conflict.Desired = child.LiveAt(conflict.Path), child.DesiredAt(conflict.Path)
	if conflict.Excludes != "" {
		conflict.Desired = child.DesiredAt(conflict.against)
		conflict.preventsRemoval = !child.IsDesired(conflict.against)
	}
	for _, c := range field.Conflicts {
		conflict.Owners = append(conflict.Owners, newOwner(c, cmp.Or(timeOf(managed, c), reportedSince(child.App, conflict.Kind, c))))
	}
	return conflict
}

func newOwner(c ownership.Conflict, since *metav1.Time) Owner {
	return Owner{Manager: c.Manager, Operation: c.Operation, Subresource: c.Subresource, APIVersion: c.APIVersion, Since: since}
}

// reportedSince returns the time since which the Application's status has reported this conflict, or nil if it does
// not.
func reportedSince(app *v1alpha1.Application, kind string, c ownership.Conflict) *metav1.Time {
	synced := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
	if synced == nil || synced.Status != metav1.ConditionFalse || synced.Reason != v1alpha1.ReasonFieldConflict {
		return nil
	}
	reported := v1alpha1.FieldConflict{
		Kind: kind, Name: appobject.ID(strings.ToLower(kind)).Name(app), Field: c.Field,
		Manager: c.Manager, Operation: c.Operation, Subresource: c.Subresource, APIVersion: c.APIVersion,
	}
	if !slices.Contains(app.Status.Conflicts, reported) {
		return nil
	}
	return &metav1.Time{Time: synced.LastTransitionTime.In(time.UTC)}
}

// timeOf returns the time at which an owner's entry last changed, in UTC, or nil if the entry has no time.
func timeOf(managed managedfields.Entries, c ownership.Conflict) *metav1.Time {
	for _, entry := range managed {
		if entry.Manager == c.Owner() && entry.APIVersion == c.APIVersion && entry.Time != nil {
			return &metav1.Time{Time: entry.Time.In(time.UTC)}
		}
	}
	return nil
}

// Reference returns the conflict's object as TYPE/NAME, such as deployment/web.
func (c *Conflict) Reference() string { return strings.ToLower(c.Kind) + "/" + c.Name }
