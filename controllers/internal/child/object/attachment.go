package object

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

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
