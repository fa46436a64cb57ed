package envtest

import (
	"context"
	"errors"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// viewingClient changes the result of each Get of the object "a", as a cache does that lags or transforms.
type viewingClient struct {
	client.Client

	view func(client.Object) error
}

func (c viewingClient) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	if key.Name != "a" {
		return c.Client.Get(ctx, key, object, options...)
	}
	read := object.DeepCopyObject().(client.Object)
	if err := errors.Join(client.IgnoreNotFound(c.Client.Get(ctx, key, read, options...)), c.view(read)); err != nil {
		return err
	}
	return showing(read)(object)
}

// readThrough replaces the Applier's view of the object "a".
func (f *family) readThrough(view func(client.Object) error) {
	if earlier, isViewing := f.applier.Client.(viewingClient); isViewing {
		f.applier.Client = earlier.Client
	}
	f.applier.Client = viewingClient{f.applier.Client, view}
}

// showing returns a view that always has the given version of an object.
func showing(version client.Object) func(client.Object) error {
	version = version.DeepCopyObject().(client.Object)
	return func(object client.Object) error {
		reflect.ValueOf(object).Elem().Set(reflect.ValueOf(version.DeepCopyObject()).Elem())
		return nil
	}
}

func TestStaleReadKeepsTheCondition(t *testing.T) {
	since := metav1.NewTime(time.Unix(1e9, 0))
	previous := []metav1.Condition{{Type: "Synced", Status: metav1.ConditionTrue, Reason: "Applied", Message: "m", ObservedGeneration: 1, LastTransitionTime: since}}
	want := metav1ac.Condition().WithType("Synced").WithStatus(metav1.ConditionTrue).WithReason("Applied").WithMessage("m").
		WithObservedGeneration(1).WithLastTransitionTime(since)
	for name, change := range map[string]func(*family, *corev1.ConfigMap){
		"changed":          func(f *family, a *corev1.ConfigMap) { f.edit(rival, a, func() { a.Data["other"] = "1" }) },
		"taken by a rival": func(f *family, a *corev1.ConfigMap) { f.edit(rival, a, func() { a.Data["key"] = "3" }) },
		"deleted":          func(f *family, a *corev1.ConfigMap) { f.must(admin.Delete(f.t.Context(), a)) },
		"replaced": func(f *family, a *corev1.ConfigMap) {
			f.must(admin.Delete(f.t.Context(), a))
			f.create(rival, &corev1.ConfigMap{ObjectMeta: f.meta("a", f.owner)})
		},
	} {
		for _, write := range []string{"apply", "patch"} {
			t.Run(name+" before the "+write, func(t *testing.T) {
				f, o := newFamily(t), ssa.Options{FormerManagers: []string{"old"}}
				a := &corev1.ConfigMap{ObjectMeta: f.meta("a", f.owner), Data: map[string]string{"key": "1"}}
				if write == "patch" {
					f.create("old", a)
				} else {
					f.mustApplySet(setOf(settings("a", "1")), o, "a=Created", "apply a")
					f.read(a)
				}
				f.readThrough(showing(a))
				change(f, a)
				f.owner.SetGeneration(2)
				result, err := f.applySet(setOf(settings("a", "2")), o, "a=", write+" a")
				if !apierrors.IsConflict(err) {
					t.Errorf("got error %v, want a Conflict", err)
				}
				f.wantCondition(result, metav1.ConditionUnknown, "NotApplied", "out of date")
				if diff := cmp.Diff(want, result.Condition("Synced", previous)); diff != "" {
					t.Errorf("the condition changed (-want +got):\n%s", diff)
				}
			})
		}
	}
}

func TestStaleReadOfOneChildDoesNotHideTheFailureOfAnother(t *testing.T) {
	f, o := newFamily(t), ssa.Options{}
	created := f.mustApplySet(setOf(settings("a", "1"), settings("b", "1")), o, "a=Created b=Created", "apply a", "apply b").Children
	a, b := created[0].Object.(*corev1.ConfigMap), created[1].Object.(*corev1.ConfigMap)
	f.readThrough(showing(a))
	f.edit(rival, a, func() { a.Data["other"] = "1" })
	f.edit(rival, b, func() { b.Data["key"] = "2" })
	f.create(rival, &corev1.ConfigMap{ObjectMeta: f.meta("foreign", nil)})

	result, err := f.applySet(setOf(settings("a", "2"), settings("foreign", "1")), o, "a= foreign=", "apply a")
	if apierrors.IsConflict(err) || !errors.Is(err, ssa.ErrNotControlled) || !strings.Contains(err.Error(), "has been modified") {
		t.Errorf("got error %v, want one that names both failures and is no Conflict", err)
	}
	f.wantCondition(result, metav1.ConditionFalse, "NotControlled")
	result, _ = f.applySet(setOf(settings("a", "2"), settings("b", "1")), o, "a= b=Blocked", "apply a")
	f.wantCondition(result, metav1.ConditionFalse, "FieldConflict")
	result, _ = f.applySet(setOf(settings("a", "2"), settings("b", "1")), ssa.Options{OnConflict: ssa.Yield}, "a= b=Unchanged", "apply a")
	f.wantCondition(result, metav1.ConditionUnknown, "NotApplied")
}

// countingReader counts the calls of Get.
type countingReader struct {
	client.Reader

	gets int
}

func (r *countingReader) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	r.gets++
	return r.Reader.Get(ctx, key, object, options...)
}

func TestOwnerIsConfirmedBeforeAnAdoptionOrCreation(t *testing.T) {
	for name, end := range map[string]func(*family){
		"deleted": func(f *family) { f.must(admin.Delete(f.t.Context(), f.owner)) },
		"being deleted": func(f *family) {
			f.must(admin.Delete(f.t.Context(), f.owner, client.PropagationPolicy(metav1.DeletePropagationOrphan)))
		},
		"replaced": func(f *family) {
			f.must(admin.Delete(f.t.Context(), f.owner))
			f.create(rival, &corev1.ServiceAccount{ObjectMeta: f.meta("owner", nil)})
		},
	} {
		t.Run(name, func(t *testing.T) {
			f, o, reader := newFamily(t), ssa.Options{Adopt: true, FormerManagers: []string{"old"}}, &countingReader{Reader: admin}
			f.applier.APIReader = reader
			a := &corev1.ConfigMap{ObjectMeta: f.meta("a", nil), Data: map[string]string{"key": "0"}}
			f.create("old", a)
			f.mustApplySet(setOf(settings("a", "1")), o, "a=Configured", "patch a", "apply a")
			f.mustApplySet(setOf(settings("a", "1")), o, "a=Unchanged")
			f.mustApplySet(setOf(settings("a", "2")), o, "a=Configured", "apply a")
			if reader.gets != 1 {
				t.Errorf("the owner was read %d times, want once for the adoption", reader.gets)
			}

			end(f)
			f.edit("collector", a, func() { a.OwnerReferences = nil })
			result, _ := f.applySet(setOf(settings("a", "2"), corev1ac.Secret("b", "")), o, "a= b=")
			f.wantCondition(result, metav1.ConditionFalse, "Terminating", "the owner is being deleted")
			o.Owner = f.owner
			if _, err := f.applier.Apply(t.Context(), ssa.CreateOnly(settings("a", "2")), a, o); err == nil {
				t.Error("Apply adopted the orphan")
			}
			f.wantWrites()
		})
	}
}
