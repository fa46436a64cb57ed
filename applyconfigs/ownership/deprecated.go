package ownership

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/structured-merge-diff/v6/typed"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

// Manager identifies a field manager.
//
// Deprecated: Use [managedfields.Manager].
type Manager = managedfields.Manager

// Entry is one decoded entry of managedFields.
//
// Deprecated: Use [managedfields.Entry].
type Entry = managedfields.Entry

// ManagedFields are the decoded entries of one object.
//
// Deprecated: Use [managedfields.Entries].
type ManagedFields = managedfields.Entries

// EntryError reports an entry of managedFields that cannot be decoded.
//
// Deprecated: Use [managedfields.EntryError].
type EntryError = managedfields.EntryError

const (
	// BeforeFirstApply owns the existing fields of an object that had no managedFields at its first apply.
	//
	// Deprecated: Use [managedfields.BeforeFirstApply].
	BeforeFirstApply = managedfields.BeforeFirstApply

	// AncientChanges owns the fields of the oldest Update managers once there are more than ten.
	//
	// Deprecated: Use [managedfields.AncientChanges].
	AncientChanges = managedfields.AncientChanges
)

// ScaledToZero represents the client that set the replicas to 0 through the scale subresource.
//
// Deprecated: Use [managedfields.ScaledToZero].
var ScaledToZero = managedfields.ScaledToZero

// Applier returns the named manager that applies to the main resource.
//
// Deprecated: Use [managedfields.Applier].
func Applier(name string) Manager { return managedfields.Applier(name) }

// Parse decodes managedFields.
//
// Deprecated: Use [managedfields.Parse].
func Parse(entries []metav1.ManagedFieldsEntry) (ManagedFields, error) {
	return managedfields.Parse(entries)
}

// Holds reports whether a field, or any field inside it, is in the set.
//
// Deprecated: Use [managedfields.Holds].
func Holds(fields *fieldpath.Set, path fieldpath.Path) bool { return managedfields.Holds(fields, path) }

// ParsePath parses a field path of the intent's kind.
//
// Deprecated: Use the function [ParsePath], or [Conflict.Path].
func (i *Intent) ParsePath(path string) (fieldpath.Path, error) { return i.kind.parsePath(path) }

// UnownedItems returns the items of keyed lists in live that have no owner and are not part of the intent.
//
// Deprecated: Use [Intent.Unowned] with a nil second argument.
func (i *Intent) UnownedItems(live Object) (*fieldpath.Set, error) { return i.Unowned(live, nil) }

// Excerpt returns only the given fields of the intent, with the keys of their list items, and without apiVersion, kind
// and name.
//
// Deprecated: Use [Intent.WithoutFields] to drop the other fields, then [Intent.Object].
func (i *Intent) Excerpt(fields *fieldpath.Set) *unstructured.Unstructured {
	excerpt := &unstructured.Unstructured{Object: map[string]any{}}
	if selected := i.fields.Intersection(fields); !selected.Empty() {
		excerpt.Object, _ = i.config.ExtractItems(selected, typed.WithAppendKeyFields()).AsValue().Unstructured().(map[string]any)
	}
	return excerpt.DeepCopy()
}

// String describes the difference for logs, in a stable order.
//
// Deprecated: Format the fields of [Difference].
func (d Difference) String() string {
	if d.Empty() {
		return "up to date"
	}
	var reasons []string
	add := func(applies bool, reason string) {
		if applies {
			reasons = append(reasons, reason)
		}
	}
	addFields := func(reason string, fields *fieldpath.Set) {
		fields.Iterate(func(path fieldpath.Path) { reason += " " + path.String() })
		add(!fields.Empty(), reason)
	}
	add(d.Untracked, "ownership is not recorded")
	add(d.OldVersion != "", "applied at version "+d.OldVersion)
	addFields("value differs:", d.Changed)
	addFields("not owned yet:", d.Missing)
	addFields("no longer desired:", d.Extra)
	addFields("list order differs:", d.Reordered)
	return strings.Join(reasons, "; ")
}

// FromError returns the sorted conflicts in the API server's response to an unforced apply. It returns false for any
// other error, including a 409 for a stale resourceVersion. The conflicts have no Path, and only those with an Update
// manager have an APIVersion.
//
// Deprecated: Use [Intent.Conflicts] on the current object, which does not depend on the wording of the response.
func FromError(err error) ([]Conflict, bool) {
	var status apierrors.APIStatus
	if !apierrors.IsConflict(err) || !errors.As(err, &status) || status.Status().Details == nil {
		return nil, false
	}
	var conflicts []Conflict
	for _, cause := range status.Status().Details.Causes {
		if cause.Type == metav1.CauseTypeFieldManagerConflict {
			conflicts = append(conflicts, conflictFromCause(cause))
		}
	}
	return SortConflicts(conflicts), len(conflicts) > 0
}

// FromErrorAndLive is [FromError] with each owner looked up in the managedFields of the live object. The applier is the
// manager whose apply failed. An owner that live does not list is returned as the response names it.
//
// Deprecated: Use [Intent.Conflicts] on the current object, which does not depend on the wording of the response.
func FromErrorAndLive(err error, live ManagedFields, applier Manager) ([]Conflict, bool) {
	reported, isConflict := FromError(err)
	if !isConflict {
		return nil, false
	}
	owners := map[string][]Conflict{}
	for _, entry := range live.Filter(func(e Entry) bool { return e.Manager != applier }) {
		entry.Fields.Iterate(func(path fieldpath.Path) {
			owner := NewConflict(path, entry)
			owners[owner.Field] = append(owners[owner.Field], owner)
		})
	}
	var conflicts []Conflict
	for _, c := range reported {
		matching := slices.DeleteFunc(slices.Clone(owners[c.Field]), func(owner Conflict) bool {
			return c.Operation != "" && (owner.Owner() != c.Owner() || c.APIVersion != "" && owner.APIVersion != c.APIVersion)
		})
		if len(matching) == 0 {
			matching = []Conflict{c}
		}
		conflicts = append(conflicts, matching...)
	}
	return SortConflicts(conflicts), true
}

// causeMessage matches the message of a FieldManagerConflict cause, which is the only place where the API server names
// the owner. Only an Update manager has the "using" part.
var causeMessage = regexp.MustCompile(`^conflict with ("(?:[^"\\]|\\.)*")(?: with subresource ("(?:[^"\\]|\\.)*"))?(?: using (\S+)(?: at .*)?)?$`)

// conflictFromCause leaves the owner empty if the message has an unknown format.
func conflictFromCause(cause metav1.StatusCause) Conflict {
	conflict := Conflict{Field: cause.Field}
	match := causeMessage.FindStringSubmatch(cause.Message)
	if match == nil {
		return conflict
	}
	name, err := strconv.Unquote(match[1])
	if err != nil {
		return conflict
	}
	conflict.Manager, conflict.Operation, conflict.APIVersion = name, metav1.ManagedFieldsOperationApply, match[3]
	conflict.Subresource, _ = strconv.Unquote(match[2]) // empty for the main resource
	if conflict.APIVersion != "" {
		conflict.Operation = metav1.ManagedFieldsOperationUpdate
	}
	return conflict
}

// ErrLastClaim reports that a rewrite would remove all entries. The API server ignores an empty list of managedFields.
//
// Deprecated: Check whether [Rewrite.Entries] is empty.
var ErrLastClaim = errors.New("the object would be left without any managedFields entry")

// Patch returns the rewrite as a JSON patch that fails if the object's resourceVersion has changed. The error is
// [ErrLastClaim] if no entry would remain.
//
// Deprecated: Write [Rewrite.Entries] to metadata.managedFields, with the resourceVersion as a precondition.
func (r *Rewrite) Patch() ([]byte, error) {
	return r.patch(patchOperation{Op: "test", Path: "/metadata/resourceVersion", Value: r.resourceVersion})
}

// PatchLater is like [Rewrite.Patch], but the patch fails only if one of the rewritten entries has changed.
//
// Deprecated: Write [Rewrite.Entries] to metadata.managedFields, with the resourceVersion as a precondition.
func (r *Rewrite) PatchLater() ([]byte, error) { return r.patch() }

type patchOperation struct {
	Op    string `json:"op"`
	Path  string `json:"path"`
	Value any    `json:"value,omitempty"`
}

func (r *Rewrite) patch(operations ...patchOperation) ([]byte, error) {
	if !slices.ContainsFunc(r.entries, func(e rewrittenEntry) bool { return !e.changed || !e.fields.Empty() }) {
		return nil, ErrLastClaim
	}
	var additions []patchOperation
	// Backwards, because removing an entry shifts the following ones.
	for i, entry := range slices.Backward(r.entries) {
		if !entry.changed {
			continue
		}
		encoded, err := entry.encode()
		if err != nil {
			return nil, err
		}
		if i >= len(r.original) {
			additions = append(additions, patchOperation{Op: "add", Path: "/metadata/managedFields/-", Value: encoded})
			continue
		}
		path := fmt.Sprintf("/metadata/managedFields/%d", i)
		change := patchOperation{Op: "replace", Path: path + "/fieldsV1", Value: encoded.FieldsV1}
		if entry.fields.Empty() {
			change = patchOperation{Op: "remove", Path: path}
		}
		operations = append(operations, patchOperation{Op: "test", Path: path, Value: r.original[i]}, change)
	}
	slices.Reverse(additions)
	patch, err := json.Marshal(append(operations, additions...))
	if err != nil {
		return nil, fmt.Errorf("encoding the patch: %w", err)
	}
	return patch, nil
}
