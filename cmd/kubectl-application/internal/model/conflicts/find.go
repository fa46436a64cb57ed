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
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Conflict is one field of a child that others own with a value other than the wanted one.
type Conflict struct {
	Namespace   string `json:"namespace"`
	Application string `json:"application,omitempty"`
	// Policy is the Application's conflictPolicy.
	Policy v1alpha1.ConflictPolicy `json:"conflictPolicy,omitempty"`
	Kind   string                  `json:"kind"`
	Name   string                  `json:"name"`
	Field  string                  `json:"field"`
	// Excludes is the wanted field that cannot be as wanted beside this one, if that is another one.
	Excludes string `json:"excludes,omitempty"`
	// Wanted is the value that the operator would apply, at Excludes if that is set. It is not known of fields of the
	// Application's status.
	Wanted any `json:"wanted,omitempty"`
	// Live is the value that the field has. It is absent if the field is.
	Live   any     `json:"live,omitempty"`
	Owners []Owner `json:"owners"`
	// Redacted says that Wanted and Live are hidden.
	Redacted bool `json:"redacted,omitempty"`
	// APIVersion, Leftover and Estimate are for manifests, which have no Application. Leftover is set if the field would stay although the
	// manifest no longer has it, and Estimate if no dry run has confirmed the result.
	APIVersion string `json:"apiVersion,omitempty"`
	Leftover   bool   `json:"leftover,omitempty"`
	Estimate   bool   `json:"estimate,omitempty"`
	// Resolutions are the ways to end the conflict, where they were asked for.
	Resolutions []Resolution `json:"resolutions,omitempty"`

	// Object and Path say the same as Kind and Field.
	Object  appobject.ID   `json:"-"`
	Path    fieldpath.Path `json:"-"`
	against fieldpath.Path
	// isFirm: no conflictPolicy gives way.
	isFirm bool
	// isRepeated: the live list has the item twice, and the spec can only have one.
	isRepeated bool
}

// isRejection reports whether the API server refuses a wanted field beside this one. Which one that is, only the operator's message says.
func (c *Conflict) isRejection() bool {
	return c.Object.IsChild() && c.Excludes == "" && c.Wanted == nil && c.Live != nil
}

// Owner is a manager that owns a contested field.
type Owner struct {
	Manager     string                            `json:"manager"`
	Operation   metav1.ManagedFieldsOperationType `json:"operation"`
	Subresource string                            `json:"subresource,omitempty"`
	APIVersion  string                            `json:"apiVersion,omitempty"`
	// Since is when the manager last changed what it owns: the field came to be contested then at the latest. The API server
	// notes no time for a write through scale; then it is since when the Application reports the conflict.
	Since *metav1.Time `json:"since,omitempty"`
}

// Of returns what is contested of an Application: fields of its children, as the operator's own code finds them now, and of its
// status. Nothing is of one that is being deleted, since the operator applies nothing any more.
func Of(s *state.State) ([]Conflict, error) {
	if !s.App.DeletionTimestamp.IsZero() {
		return nil, nil
	}
	var found []Conflict
	for _, child := range s.Children {
		conflicting, err := (&children.Selection{}).Conflicts(child)
		if err != nil {
			return nil, fmt.Errorf("%s in namespace %s: %w", child.Reference(), s.App.Namespace, err)
		}
		var managed managedfields.Entries
		if len(conflicting) > 0 {
			managed, _ = managedfields.Parse(child.Live.GetManagedFields()) // what cannot be read has no time either
		}
		for _, field := range conflicting {
			found = append(found, describe(child, managed, field))
		}
	}
	return append(found, reported(s)...), nil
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
		isFirm:      slices.ContainsFunc(field.Conflicts, ownership.Conflict.IsFirm),
		isRepeated:  first.IsRepeated(),
	}
	conflict.Live, conflict.Wanted = child.LiveAt(conflict.Path), child.WantedAt(conflict.Path)
	if conflict.Excludes != "" {
		conflict.Wanted = child.WantedAt(conflict.against)
	}
	for _, c := range field.Conflicts {
		conflict.Owners = append(conflict.Owners, newOwner(c, cmp.Or(timeOf(managed, c), reportedSince(child.App, conflict.Kind, c))))
	}
	return conflict
}

func newOwner(c ownership.Conflict, since *metav1.Time) Owner {
	return Owner{Manager: c.Manager, Operation: c.Operation, Subresource: c.Subresource, APIVersion: c.APIVersion, Since: since}
}

// reportedSince returns since when the operator has reported this very conflict, or nil if it has not.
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

// timeOf returns when an owner's entry changed last, in UTC, or nil if nothing tells.
func timeOf(managed managedfields.Entries, c ownership.Conflict) *metav1.Time {
	for _, entry := range managed {
		if entry.Manager == c.Owner() && entry.APIVersion == c.APIVersion && entry.Time != nil {
			return &metav1.Time{Time: entry.Time.In(time.UTC)}
		}
	}
	return nil
}

// Reference names the object for people: deployment/web.
func (c *Conflict) Reference() string { return strings.ToLower(c.Kind) + "/" + c.Name }
