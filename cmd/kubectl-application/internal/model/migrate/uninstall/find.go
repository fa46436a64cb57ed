package uninstall

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

// collector is the entry of Loss.WaitsFor for children whose Application no longer exists.
const collector = "garbage collector"

// Find returns the Loss of each Application in the client's namespace, or in all namespaces if that is empty. It may
// return a partial result together with an error.
func Find(ctx context.Context, c *kube.Client) ([]Loss, error) {
	var (
		losses     []Loss
		unreadable error
	)
	existing := sets.Set[types.UID]{}
	err := snapshot.Each(ctx, c, kube.Scope{}, func(s *snapshot.State) {
		losses = append(losses, lossOf(s))
		existing.Insert(s.App.UID)
		unreadable = s.JoinErr(unreadable)
	})
	if meta.IsNoMatchError(err) || apierrors.IsNotFound(err) {
		err = confirmNoCRD(ctx, c)
	}
	if err != nil {
		return nil, err
	}
	abandoned, err := abandonedChildren(ctx, c, existing)
	return append(losses, abandoned...), errors.Join(unreadable, err)
}

// abandonedChildren returns the children whose Applications no longer exist. The garbage collector deletes them only
// while it can look up their owner, so they would stay once the CRD is removed.
func abandonedChildren(ctx context.Context, c *kube.Client, existing sets.Set[types.UID]) ([]Loss, error) {
	found := map[client.ObjectKey]Loss{}
	for _, object := range appobject.Children {
		err := kube.Pages(ctx, c, object.GroupVersionKind(), func(page *metav1.PartialObjectMetadataList) error {
			for _, child := range page.Items {
				owner := metav1.GetControllerOfNoCopy(&child)
				if owner == nil || !isApplication(owner) || existing.Has(owner.UID) {
					continue
				}
				key := client.ObjectKey{Namespace: child.Namespace, Name: owner.Name}
				found[key] = Loss{
					Namespace: key.Namespace, Name: key.Name, WaitsFor: []string{collector},
					Children: append(found[key].Children, string(object)+"/"+child.Name),
				}
			}
			return nil
		}, client.InNamespace(c.Namespace))
		isUnavailable := meta.IsNoMatchError(err) || apierrors.IsForbidden(err)
		if isUnavailable && object.Row().IsOptional() {
			continue
		}
		if err != nil {
			return nil, err
		}
	}
	all := slices.SortedFunc(maps.Values(found), func(a, b Loss) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return all, nil
}

func isApplication(owner *metav1.OwnerReference) bool {
	group, err := schema.ParseGroupVersion(owner.APIVersion)
	return err == nil && group.Group == v1alpha1.GroupName && owner.Kind == v1alpha1.Kind
}

// confirmNoCRD returns an error unless the CRD of Applications is really absent. A 404 does not prove that, because it
// may come from a proxy.
func confirmNoCRD(ctx context.Context, c *kube.Client) error {
	definitions := &metav1.PartialObjectMetadataList{}
	definitions.SetGroupVersionKind(schema.GroupVersionKind{Group: "apiextensions.k8s.io", Version: "v1", Kind: "CustomResourceDefinition"})
	if err := c.List(ctx, definitions, client.MatchingFields{"metadata.name": kube.ApplicationResource.String()}); err != nil {
		return fmt.Errorf("looking for the CRD of Applications: %w", err)
	}
	if len(definitions.Items) > 0 {
		return errors.New("the API server cannot list Applications at the moment, although their CRD exists: repeat the command")
	}
	return nil
}
