package object

import (
	"context"
	"encoding/json/jsontext"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
)

// claimedFor reports whether the operator applied the object for app, and still owns more of it than [OrphanPatch] leaves.
// An entry that is older than app belongs to an earlier Application: the first apply for a new Application changes the
// owner reference, and so updates the entry's timestamp.
func claimedFor(live metav1.Object, app *v1alpha1.Application) bool {
	// Decode only the operator's entry, so that the size of the other entries does not matter.
	own := &metav1.ObjectMeta{ManagedFields: slices.DeleteFunc(slices.Clone(live.GetManagedFields()), func(entry metav1.ManagedFieldsEntry) bool {
		return managedfields.ManagerOf(&entry) != fieldmanager.Operator
	})}
	isOlder := func(entry metav1.ManagedFieldsEntry) bool { return entry.Time.Before(&app.CreationTimestamp) }
	left := fieldpath.NewSet(fieldpath.MakePathOrDie("metadata", "labels", v1alpha1.LabelOwner))
	return managedfields.CheckSize(own) == nil && !slices.ContainsFunc(own.ManagedFields, isOlder) && !managedfields.Decodable(own).Fields(fieldmanager.Operator).Difference(left).Empty()
}

// OrphanPatch returns the JSON patch that orphans a child without changing its behaviour. The patch removes the owner
// reference to app, the operator's entries in managedFields, and those of the given labels that only the operator owns.
// An apply cannot do this, because it would delete the fields that it no longer sets. The patch is valid only for the
// resourceVersion of live.
func OrphanPatch(live metav1.Object, app *v1alpha1.Application, labels map[string]string) ([]byte, error) {
	references := append([]metav1.OwnerReference{}, live.GetOwnerReferences()...)
	references = slices.DeleteFunc(references, func(reference metav1.OwnerReference) bool { return reference.UID == app.UID })
	left := withoutOperator(live.GetManagedFields())
	operations := []takeover.Operation{
		// Unlike "replace", "add" also works if the field is absent.
		{"op": "add", "path": "/metadata/ownerReferences", "value": references},
		takeover.SetEntries(left),
	}
	if managedfields.CheckSize(live) != nil {
		return takeover.LockedPatch(live, operations...) // the labels stay, since their owners are not known
	}
	others, _ := managedfields.Parse(left) // skip the entries that cannot be decoded
	owned := managedfields.Decodable(live).Fields(fieldmanager.Operator).Difference(others.AllFields())
	for _, name := range slices.Sorted(maps.Keys(labels)) {
		if value, exists := live.GetLabels()[name]; exists && value == labels[name] && owned.Has(fieldpath.MakePathOrDie("metadata", "labels", name)) {
			operations = append(operations, takeover.Operation{
				"op": "remove", "path": jsontext.Pointer("/metadata/labels").AppendToken(name),
			})
		}
	}
	return takeover.LockedPatch(live, operations...)
}

// ownerLabelOnly is the encoded field set that contains only the operator's owner label.
const ownerLabelOnly = `{"f:metadata":{"f:labels":{"f:` + v1alpha1.LabelOwner + `":{}}}}`

// withoutOperator returns the entries of all managers except the operator's. If there are no others, it keeps the
// operator's entry with only the owner label. Without any entry, the next apply would assign every field to
// "before-first-apply", and each change by the next manager would conflict.
func withoutOperator(entries []metav1.ManagedFieldsEntry) []metav1.ManagedFieldsEntry {
	var others []metav1.ManagedFieldsEntry
	var own *metav1.ManagedFieldsEntry
	for i := range entries {
		entry := &entries[i]
		switch managedfields.ManagerOf(entry) {
		case fieldmanager.Operator:
			own = entry.DeepCopy()
		case fieldmanager.Handover:
		default:
			others = append(others, *entry)
		}
	}
	if len(others) == 0 && own != nil {
		own.FieldsV1 = metav1.NewFieldsV1(ownerLabelOnly)
		others = append(others, *own)
	}
	return others
}

// Attachment is the relation of an object to an Application that is being deleted.
type Attachment int

const (
	// Unattached means that the child has never existed, is already orphaned, or belongs to another owner.
	Unattached Attachment = iota
	// Attached means that the child has yet to be orphaned.
	Attached
	// Lost means that the child was deleted before it could be orphaned.
	Lost
)

// ReadAttachment takes the place of Read while the Application is being deleted. It bypasses the cache, because a child that a stale
// cache misses would be deleted with the Application.
func (c *Client) ReadAttachment(ctx context.Context) (Attachment, error) {
	live := c.row.Kind.New()
	switch err := c.config.APIReader.Get(ctx, c.key(), live); {
	case meta.IsNoMatchError(err):
		return Unattached, nil
	case apierrors.IsNotFound(err):
		return c.confirmLost(ctx, err)
	case err != nil:
		return Unattached, err
	}

	c.live = live // it no longer counts as a child, so it is not observed
	switch owner := metav1.GetControllerOf(live); {
	case owner != nil && owner.UID != c.config.App.UID:
		return Unattached, nil
	case owner == nil && !claimedFor(live, c.config.App): // kubectl delete --cascade=orphan removes the reference, but not the entries
		return Unattached, nil
	case !live.GetDeletionTimestamp().IsZero():
		return Lost, nil
	default:
		return Attached, nil
	}
}

// confirmLost returns Lost if a child that was not found has existed. It confirms the 404 with a list: a load balancer may also
// respond with 404, but only the API server returns an empty list.
func (c *Client) confirmLost(ctx context.Context, notFound error) (Attachment, error) {
	list := &metav1.PartialObjectMetadataList{}
	list.SetGroupVersionKind(c.row.Kind.GroupVersionKind)
	err := c.config.APIReader.List(ctx, list, client.InNamespace(c.config.App.Namespace), client.MatchingFields{"metadata.name": c.result.Name})
	switch {
	case apierrors.IsNotFound(err) && c.row.IsOptional():
		return Unattached, nil // its CustomResourceDefinition was deleted
	case err != nil:
		return Unattached, err
	case len(list.Items) > 0:
		return Unattached, notFound
	case c.mem.cache.exists || meta.IsStatusConditionTrue(c.config.App.Status.Conditions, v1alpha1.ConditionSynced):
		return Lost, nil
	default:
		return Unattached, nil
	}
}
