package ssa

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/ssa/takeover"
)

// Delete deletes one version of a child, as ApplySet does when it prunes. It is for callers that decide themselves when to prune. The
// request has preconditions on the UID and resourceVersion of live, and by default the child's dependents are deleted in the background.
// If the owner does not control live, the error is [ErrNotControlled].
func (a *Applier) Delete(ctx context.Context, owner, live client.Object, options ...client.DeleteOption) error {
	if !exists(owner) || !exists(live) {
		return fmt.Errorf("%w: pass an owner and a child that were read from the API server", ErrNotControlled)
	}
	if err := checkControl(owner, live, false); err != nil {
		return err
	}
	return a.Client.Delete(ctx, live, slices.Concat(
		[]client.DeleteOption{client.PropagationPolicy(metav1.DeletePropagationBackground)},
		options,
		[]client.DeleteOption{client.Preconditions{UID: new(live.GetUID()), ResourceVersion: new(live.GetResourceVersion())}},
	)...)
}

// prune deletes the owner's objects that are not in the result, and adds them to it.
func (a *Applier) prune(ctx context.Context, owner client.Object, result *SetResult, o Options) {
	// The UIDs identify an object that two API groups serve.
	names, uids := sets.New[identity](), sets.New[types.UID]()
	markHandled := func(object client.Object) {
		names.Insert(identify(object))
		if object.GetUID() != "" {
			uids.Insert(object.GetUID())
		}
	}
	for _, child := range result.Children {
		markHandled(child.Object)
	}
	applied := *result
	postpone := slices.ContainsFunc(result.Children, mayUseOldObjects)
	applied.Children = slices.Clip(applied.Children)
	for _, list := range o.Prune {
		kind, controlled, err := a.listControlled(ctx, owner, list)
		if err != nil {
			result.failures = append(result.failures, failure{identity{kind: kind.GroupKind()}, fmt.Errorf("listing the objects to prune: %w", err)})
			continue
		}
		for _, object := range controlled {
			isHandled := names.Has(identity{kind.GroupKind(), client.ObjectKeyFromObject(object)}) || uids.Has(object.GetUID())
			if isHandled || !a.ownsReference(owner, object, o.FormerManagers) {
				continue
			}
			object = object.DeepCopyObject().(client.Object)
			object.GetObjectKind().SetGroupVersionKind(kind)
			markHandled(object)
			switch {
			case o.Spare != nil && o.Spare(object.DeepCopyObject().(client.Object), applied):
				// The caller still needs the object.
			case postpone:
				result.postponed = append(result.postponed, identify(object))
			default:
				result.addDeletion(object, a.pruneObject(ctx, owner, object, o))
			}
		}
	}
}

// mayUseOldObjects reports whether a child has yielded a field that could refer to another object.
func mayUseOldObjects(child Result) bool {
	return slices.ContainsFunc(child.Conflicts, func(c ownership.Conflict) bool { return c.Field != ".spec.replicas" })
}

func (r *SetResult) addDeletion(object client.Object, err error) {
	switch {
	case apierrors.IsNotFound(err): // the cache has yet to see an earlier deletion
	case err != nil:
		r.add(Result{Object: object}, fmt.Errorf("pruning: %w", err))
	default:
		r.add(Result{Action: Deleted, Object: object}, nil)
	}
}

// listControlled returns the kind of a list's items, and the objects of that kind that the owner controls and that are not being deleted.
// The objects are sorted, and may share memory with the cache.
func (a *Applier) listControlled(
	ctx context.Context, owner client.Object, of client.ObjectList,
) (kind schema.GroupVersionKind, controlled []client.Object, err error) {
	kind, err = a.Client.GroupVersionKindFor(of)
	if err != nil {
		return kind, nil, invalidError{err}
	}
	kind.Kind = strings.TrimSuffix(kind.Kind, "List")
	list := reflect.New(reflect.TypeOf(of).Elem()).Interface().(client.ObjectList)
	list.GetObjectKind().SetGroupVersionKind(kind.GroupVersion().WithKind(kind.Kind + "List"))
	switch err := a.Client.List(ctx, list, client.InNamespace(owner.GetNamespace()), client.UnsafeDisableDeepCopy); {
	case meta.IsNoMatchError(err), apierrors.IsNotFound(err):
		return kind, nil, nil // the CustomResourceDefinition of an optional child is not installed, or no longer
	case err != nil:
		return kind, nil, err
	}
	err = meta.EachListItem(list, func(item runtime.Object) error {
		object, isObject := item.(client.Object)
		if !isObject || takeover.ControlOf(object, owner) != takeover.Controlled {
			return nil
		}
		// The client ignores the namespace for a cluster-scoped kind, which a namespaced owner cannot control.
		if owner.GetNamespace() == "" || object.GetNamespace() == owner.GetNamespace() {
			controlled = append(controlled, object)
		}
		return nil
	})
	slices.SortFunc(controlled, func(a, b client.Object) int {
		return strings.Compare(client.ObjectKeyFromObject(a).String(), client.ObjectKeyFromObject(b).String())
	})
	return kind, controlled, err
}

func (a *Applier) pruneObject(ctx context.Context, owner, live client.Object, o Options) error {
	var options []client.DeleteOption
	if o.DryRun {
		options = append(options, client.DryRunAll, client.DisableReadYourWritesConsistency)
	}
	return a.withHooks(ctx, live.GetObjectKind().GroupVersionKind(), live, Deleted, o, func() error {
		return a.Delete(ctx, owner, live, options...)
	})
}

func isNilList(list client.ObjectList) bool { return list == nil || reflect.ValueOf(list).IsNil() }
