package uninstall

import (
	"cmp"
	"context"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// collector is what a child waits for whose Application is gone.
const collector = "garbage collector"

// left returns the children of Applications that are gone. The garbage collector deletes them, but only while it can look up
// whether their owner exists: without the definition it leaves them.
func left(ctx context.Context, c *kube.Client, there []*state.State) ([]loss, error) {
	owners := map[types.UID]bool{}
	for _, s := range there {
		owners[s.App.UID] = true
	}
	found := map[client.ObjectKey]loss{}
	for _, object := range children.Objects {
		list := &metav1.PartialObjectMetadataList{}
		keep := func(page *metav1.PartialObjectMetadataList) error {
			list.Items = append(list.Items, slices.DeleteFunc(page.Items, func(child metav1.PartialObjectMetadata) bool { return len(child.OwnerReferences) == 0 })...)
			return nil
		}
		if err := kube.Pages(ctx, c, object.GroupVersionKind(), keep, client.InNamespace(c.Namespace)); object.Row().IsOptional() && (meta.IsNoMatchError(err) || apierrors.IsForbidden(err)) {
			continue
		} else if err != nil {
			return nil, err
		}
		for _, child := range list.Items {
			owner := metav1.GetControllerOfNoCopy(&child)
			if owner == nil || !isApplication(owner) || owners[owner.UID] {
				continue
			}
			key := client.ObjectKey{Namespace: child.Namespace, Name: owner.Name}
			l := found[key]
			l.namespace, l.name, l.waits = key.Namespace, key.Name, []string{collector}
			l.children = append(l.children, string(object)+"/"+child.Name)
			found[key] = l
		}
	}
	all := make([]loss, 0, len(found))
	for _, l := range found {
		all = append(all, l)
	}
	slices.SortFunc(all, func(a, b loss) int {
		return cmp.Or(cmp.Compare(a.namespace, b.namespace), cmp.Compare(a.name, b.name))
	})
	return all, nil
}

func isApplication(owner *metav1.OwnerReference) bool {
	group, err := schema.ParseGroupVersion(owner.APIVersion)
	return err == nil && group.Group == v1alpha1.GroupName && owner.Kind == v1alpha1.Kind
}
