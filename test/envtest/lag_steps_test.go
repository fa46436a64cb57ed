package envtest

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
)

const cleanUpFinalizer = "example.com/clean-up"

// tenancy is a namespace in which the test acts as the users, the other controllers and the garbage collector.
type tenancy struct {
	t         *testing.T
	namespace string
	operator  *tenantOperator
	replay    replay
	// serial numbers the steps. No release repeats an earlier one, because a stale child that matches it would be a no-op.
	serial int32
}

// step acts on one tenant. The roll, below 100, selects the action, and pick selects the child.
func (w *tenancy) step(name string, roll, pick int) {
	w.serial++
	serial, owner := strconv.Itoa(int(w.serial)), &tenant{ObjectMeta: w.meta(name)}
	if !w.read(admin, owner) {
		w.createOwner(name, pick%2 == 0)
		return
	}
	var child client.Object = &corev1.Secret{ObjectMeta: w.meta(name)}
	if children := w.childrenOf(owner); len(children) > 0 {
		child = children[pick%len(children)]
	}
	switch {
	case roll < 22:
		w.edit("user", owner, func() { owner.Spec.MinAvailable = new(intstr.FromInt32(w.serial)) })
	case roll < 40:
		w.settle(name)
	case roll < 48:
		credentials := &corev1.Secret{ObjectMeta: w.meta(name)}
		w.edit("rotator", credentials, func() { credentials.Data["password"] = []byte("rotated-" + serial) })
	case roll < 54:
		w.edit(rival, child, func() { child.SetAnnotations(map[string]string{"note": serial}) })
	case roll < 64:
		if child.GetLabels()[releaseLabel] != "" {
			w.edit(sharedManager, child, func() {
				if child.GetDeletionTimestamp() == nil && !controllerutil.AddFinalizer(child, cleanUpFinalizer) {
					child.SetFinalizers(nil)
				}
			})
		}
	case roll < 75:
		current := &corev1.ConfigMap{ObjectMeta: w.meta(name + "-" + releaseOf(owner))}
		w.edit(rival, current, func() { current.Labels[inUseLabel] = "true" })
	case roll < 79:
		w.edit(rival, child, func() { delete(child.GetLabels(), inUseLabel) })
	case roll < 84:
		foreign := &corev1.ConfigMap{ObjectMeta: w.meta(name + "-foreign-" + serial)}
		w.must(controllerutil.SetControllerReference(owner, foreign, admin.Scheme()))
		w.must(admin.Create(w.t.Context(), foreign, client.FieldOwner(rival)))
	case roll < 89:
		w.remove(child)
	case roll < 97:
		w.deleteOwner(owner, metav1.DeletePropagationOrphan)
	default:
		w.deleteOwner(owner, metav1.DeletePropagationBackground)
	}
}

// createOwner creates a tenant. If legacy is set, the former manager has created its Secret, unless an orphan has that name.
func (w *tenancy) createOwner(name string, legacy bool) {
	// A child of the previous tenant is rightly reported as NotControlled, so wait until the cache has none.
	cached := w.operator.children.Client
	w.await("the cache to drop the previous "+name, func() bool { return !w.read(cached, &tenant{ObjectMeta: w.meta(name)}) })
	w.operator.busy.Lock()
	w.collectGarbage(name)
	w.operator.busy.Unlock()
	barriers := w.fixedChildren(fmt.Sprint("barrier-", w.serial))
	for _, barrier := range barriers {
		w.must(admin.Create(w.t.Context(), barrier))
	}
	for _, barrier := range barriers {
		w.await("the cache to catch up", func() bool { return w.read(cached, barrier) })
	}

	if legacy {
		credentials := &corev1.Secret{ObjectMeta: w.meta(name), StringData: map[string]string{"password": "legacy"}}
		credentials.Labels, credentials.Finalizers = map[string]string{releaseLabel: "legacy"}, []string{cleanUpFinalizer}
		w.must(client.IgnoreAlreadyExists(admin.Create(w.t.Context(), credentials, client.FieldOwner(sharedManager))))
	}
	w.must(admin.Create(w.t.Context(), &tenant{
		ObjectMeta: w.meta(name),
		Spec:       policyv1.PodDisruptionBudgetSpec{MinAvailable: new(intstr.FromInt32(w.serial))},
	}))
}

func (w *tenancy) deleteOwner(owner *tenant, policy metav1.DeletionPropagation) {
	// No read can protect an adoption that is already under way.
	for _, child := range w.fixedChildren(owner.Name) {
		w.await("the adoption by "+owner.Name, func() bool { return !w.read(admin, child) || controllerUID(child) != "" })
	}
	w.finishDeletions(owner)
	w.must(admin.Delete(w.t.Context(), owner, client.PropagationPolicy(policy)))
	if policy == metav1.DeletePropagationOrphan {
		// The Secret goes first, so that the operator can see an orphan before it sees the deletion of the owner.
		credentials := &corev1.Secret{ObjectMeta: w.meta(owner.Name)}
		w.edit("garbage-collector", credentials, func() { credentials.OwnerReferences = nil })
		for _, child := range w.childrenOf(owner) {
			w.edit("garbage-collector", child, func() { child.SetOwnerReferences(nil) })
		}
		w.edit("garbage-collector", owner, func() { owner.Finalizers = nil })
	}
	w.collectGarbage(owner.Name)
}

// collectGarbage deletes the objects that a deleted tenant still controls.
func (w *tenancy) collectGarbage(name string) {
	for _, child := range w.objectsOf(name) {
		if controllerUID(child) != "" {
			w.remove(child)
			w.finishDeletion(child)
		}
	}
}

// settle waits until the tenant, if it exists, is synced and has exactly the desired and the spared children.
func (w *tenancy) settle(name string) {
	owner := &tenant{ObjectMeta: w.meta(name)}
	w.await(name+" to be synced", func() bool {
		if !w.read(admin, owner) {
			return true
		}
		w.finishDeletions(owner)
		desired := 0
		for _, child := range w.childrenOf(owner) {
			switch release := child.GetLabels()[releaseLabel]; {
			case release == releaseOf(owner):
				desired++
			case release != "" && child.GetLabels()[inUseLabel] == "":
				return false
			}
		}
		synced := meta.FindStatusCondition(owner.Status.Conditions, "Synced")
		return desired == 3 && synced != nil && synced.Status == metav1.ConditionTrue && synced.ObservedGeneration == owner.Generation
	})
}

func (w *tenancy) finishDeletions(owner *tenant) {
	for _, child := range w.childrenOf(owner) {
		if child.GetDeletionTimestamp() != nil {
			w.finishDeletion(child)
		}
	}
}

func (w *tenancy) finishDeletion(child client.Object) {
	w.edit(sharedManager, child, func() { child.SetFinalizers(nil) })
}

// edit updates an object, if it exists, and notes that the new version is not the operator's.
func (w *tenancy) edit(manager string, object client.Object, change func()) {
	w.await("an update of "+object.GetName(), func() bool {
		if !w.read(admin, object) {
			return true
		}
		before := object.GetResourceVersion()
		change()
		err := admin.Update(w.t.Context(), object, client.FieldOwner(manager))
		if apierrors.IsConflict(err) || apierrors.IsNotFound(err) {
			return false
		}
		if w.must(err); object.GetResourceVersion() != before {
			w.replay.edits.Insert(object.GetResourceVersion())
		}
		return true
	})
}

// remove deletes a child that has been read, unless the operator has already pruned it.
func (w *tenancy) remove(child client.Object) {
	if child.GetUID() == "" {
		return
	}
	if err := admin.Delete(w.t.Context(), child, client.Preconditions{UID: new(child.GetUID())}); err == nil {
		w.replay.deletions.Insert(child.GetUID())
	} else if !apierrors.IsConflict(err) {
		w.must(client.IgnoreNotFound(err))
	}
}

// objectsOf returns the Secrets and ConfigMaps that are named after a tenant.
func (w *tenancy) objectsOf(name string) (objects []client.Object) {
	secrets, configMaps := &corev1.SecretList{}, &corev1.ConfigMapList{}
	w.must(admin.List(w.t.Context(), secrets, client.InNamespace(w.namespace)))
	w.must(admin.List(w.t.Context(), configMaps, client.InNamespace(w.namespace)))
	for i := range secrets.Items {
		objects = append(objects, &secrets.Items[i])
	}
	for i := range configMaps.Items {
		objects = append(objects, &configMaps.Items[i])
	}
	return slices.DeleteFunc(objects, func(object client.Object) bool { return !strings.HasPrefix(object.GetName()+"-", name+"-") })
}

func (w *tenancy) childrenOf(owner *tenant) []client.Object {
	return slices.DeleteFunc(w.objectsOf(owner.Name), func(object client.Object) bool { return controllerUID(object) != owner.UID })
}

// fixedChildren returns the children whose names are the same in every release, with only their names.
func (w *tenancy) fixedChildren(name string) []client.Object {
	return []client.Object{&corev1.Secret{ObjectMeta: w.meta(name)}, &corev1.ConfigMap{ObjectMeta: w.meta(name)}}
}

func (w *tenancy) meta(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: w.namespace, Name: name}
}

// read reads an object, and reports whether it exists.
func (w *tenancy) read(reader client.Reader, object client.Object) bool {
	err := reader.Get(w.t.Context(), client.ObjectKeyFromObject(object), object)
	w.must(client.IgnoreNotFound(err))
	return err == nil
}

func (w *tenancy) await(what string, condition func() bool) {
	w.t.Helper()
	poll := func(context.Context) (bool, error) { return condition(), nil }
	if err := wait.PollUntilContextTimeout(w.t.Context(), 20*time.Millisecond, timeout/4, true, poll); err != nil {
		w.t.Fatalf("waiting for %s: %v", what, err)
	}
}

func (w *tenancy) must(err error) {
	w.t.Helper()
	if err != nil {
		w.t.Fatal(err)
	}
}
