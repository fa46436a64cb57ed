package envtest

import (
	"testing"

	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	rbacv1ac "k8s.io/client-go/applyconfigurations/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

func TestApplierWorksThroughClientWrappers(t *testing.T) {
	for _, c := range []struct {
		name     string
		wrap     func(c client.Client, namespace string) client.Client
		isDryRun bool
	}{
		{name: "namespaced", wrap: client.NewNamespacedClient},
		{name: "dry-run", wrap: func(c client.Client, _ string) client.Client { return client.NewDryRunClient(c) }, isDryRun: true},
		{name: "field-owner", wrap: func(c client.Client, _ string) client.Client { return client.WithFieldOwner(c, "another-name") }},
	} {
		t.Run(c.name, func(t *testing.T) {
			f := newFamily(t)
			plain := f.applier
			wrapped := c.wrap(plain.Client, f.owner.GetNamespace())
			f.applier = &ssa.Applier{Client: wrapped, FieldManager: operator}

			// A dry run stores nothing, so it has the same result again, and a plain client then makes the change.
			step := func(children []runtime.ApplyConfiguration, actions string, writes ...string) {
				t.Helper()
				f.mustApplySet(children, pruneConfigMaps(), actions, writes...)
				if c.isDryRun {
					f.mustApplySet(children, pruneConfigMaps(), actions, writes...)
					dry := f.applier
					f.applier = plain
					f.mustApplySet(children, pruneConfigMaps(), actions, writes...)
					f.applier = dry
				}
			}
			step(setOf(settings("a", "1"), settings("b", "1")), "a=Created b=Created", "apply a", "apply b")
			step(setOf(settings("a", "1"), settings("b", "1")), "a=Unchanged b=Unchanged")
			step(setOf(settings("a", "2"), settings("b", "1")), "a=Configured b=Unchanged", "apply a")
			step(setOf(settings("a", "2")), "a=Unchanged b=Deleted", "delete b")
			if err := admin.Get(t.Context(), client.ObjectKey{Namespace: f.owner.GetNamespace(), Name: "b"}, &corev1.ConfigMap{}); !apierrors.IsNotFound(err) {
				t.Errorf("reading the pruned object: got %v, want NotFound", err)
			}

			live := &corev1.ConfigMap{ObjectMeta: f.meta("a", nil)}
			f.read(live)
			if len(live.ManagedFields) != 1 || live.ManagedFields[0].Manager != operator {
				t.Errorf("got the entries %v, want only that of %s", live.ManagedFields, operator)
			}
			f.edit(rival, live, func() { live.Data["key"] = "hotfix" })
			step(setOf(settings("a", "2")), "a=Blocked")

			expectStatusApply(f, wrapped, c.isDryRun)
		})
	}
}

func expectStatusApply(f *family, wrapped client.Client, isDryRun bool) {
	f.t.Helper()
	live := &corev1.Service{ObjectMeta: f.meta("web", nil), Spec: corev1.ServiceSpec{ClusterIP: corev1.ClusterIPNone}}
	f.create(rival, live)
	condition := metav1ac.Condition().WithType("Checked").WithStatus(metav1.ConditionTrue).
		WithReason("Checked").WithMessage("checked").WithLastTransitionTime(live.CreationTimestamp)
	desired := corev1ac.Service(live.Name, live.Namespace).WithStatus(corev1ac.ServiceStatus().WithConditions(condition))

	applier := &ssa.Applier{Client: wrapped, FieldManager: statusManager, Subresource: "status"}
	result, err := applier.Apply(f.t.Context(), desired, live, ssa.Options{})
	f.must(err)
	f.read(live)
	isStored := len(live.Status.Conditions) > 0
	if result.Action != ssa.Configured || isStored == isDryRun {
		f.t.Errorf("the status apply gave %s, and stored the conditions %v", result.Action, live.Status.Conditions)
	}
}

func TestNamespacedClientAppliesClusterScopedObject(t *testing.T) {
	f := newFamily(t)
	name := f.owner.GetNamespace()
	applier := &ssa.Applier{Client: client.NewNamespacedClient(admin, name), FieldManager: operator}
	var live client.Object = &rbacv1.ClusterRole{}
	for _, want := range []ssa.Action{ssa.Created, ssa.Unchanged} {
		result, err := applier.Apply(t.Context(), rbacv1ac.ClusterRole(name).WithLabels(map[string]string{"a": "b"}), live, ssa.Options{})
		f.must(err)
		live = result.Object
		if result.Action != want || live.GetNamespace() != "" {
			t.Errorf("got %s in the namespace %q, want %s without a namespace", result.Action, live.GetNamespace(), want)
		}
	}
}
