package envtest

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

func migrateOwnName() ssa.Options { return ssa.Options{FormerManagers: []string{operator}} }

// createByUpdate creates a StatefulSet as a release with CreateOrUpdate does. Its pull policy is the default of an earlier image.
func (f *family) createByUpdate() *appsv1.StatefulSet {
	labels := selector().MatchLabels
	live := &appsv1.StatefulSet{ObjectMeta: f.meta("a", f.owner), Spec: appsv1.StatefulSetSpec{
		Replicas: new(int32(3)),
		Selector: &metav1.LabelSelector{MatchLabels: labels},
		Template: corev1.PodTemplateSpec{
			ObjectMeta: metav1.ObjectMeta{Labels: labels},
			Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "app", Image: "web:latest"}}},
		},
	}}
	f.create(operator, live)
	f.edit(operator, live, func() { live.Spec.Template.Spec.Containers[0].Image = "web:1" })
	return live
}

func workloadWith(image string) *appsv1ac.StatefulSetApplyConfiguration {
	template := podTemplate(values{})
	template.Spec.Containers[0].WithImage(image)
	return appsv1ac.StatefulSet("a", "").WithSpec(appsv1ac.StatefulSetSpec().WithSelector(selector()).WithTemplate(template))
}

func TestMigrationKeepsDefaultsAndAllocatedValues(t *testing.T) {
	f := newFamily(t)
	workload := f.createByUpdate()
	front := &corev1.Service{ObjectMeta: f.meta("b", f.owner), Spec: corev1.ServiceSpec{Type: corev1.ServiceTypeNodePort, Ports: []corev1.ServicePort{{Port: 80}}}}
	f.create(operator, front)
	desiredFront := corev1ac.Service("b", "").WithSpec(corev1ac.ServiceSpec().WithType(corev1.ServiceTypeNodePort).WithPorts(corev1ac.ServicePort().WithPort(80)))
	f.mustApplySet(setOf(workloadWith("web:2")), ssa.Options{}, "a=Blocked")

	children := setOf(workloadWith("web:1"), desiredFront)
	result := f.mustApplySet(children, migrateOwnName(), "a=Configured b=Configured", "patch a", "apply a", "apply a", "patch b", "apply b")
	if diff := cmp.Diff(workload.Spec, result.Children[0].Object.(*appsv1.StatefulSet).Spec) +
		cmp.Diff(front.Spec, result.Children[1].Object.(*corev1.Service).Spec); diff != "" {
		t.Errorf("the migration changed values (-before +after):\n%s", diff)
	}
	f.mustApplySet(children, migrateOwnName(), "a=Unchanged b=Unchanged")
	f.mustApplySet(setOf(workloadWith("web:2")), migrateOwnName(), "a=Configured", "apply a")
}

func TestMigrationRemovesOnlyTheFormerManagersFields(t *testing.T) {
	f := newFamily(t)
	live := &corev1.ConfigMap{ObjectMeta: f.meta("a", f.owner), Data: map[string]string{"key": "0", "dropped": "0", "imagePullPolicy": "0"}}
	f.create("old", live)
	f.edit(rival, live, func() { live.Data["foreign"] = "0" })
	o := ssa.Options{FormerManagers: []string{"unused", "old"}}
	f.mustApplySet(setOf(settings("a", "1").WithData(map[string]string{"foreign": "1"})), o, "a=Blocked", "patch a")
	result := f.mustApplySet(setOf(settings("a", "1")), o, "a=Configured", "apply a")
	if diff := cmp.Diff(map[string]string{"key": "1", "foreign": "0"}, result.Children[0].Object.(*corev1.ConfigMap).Data); diff != "" {
		t.Errorf("the data differ (-want +got):\n%s", diff)
	}
}

func TestMigrationOfTheStatus(t *testing.T) {
	f := newFamily(t)
	live := f.createByUpdate()
	live.Status = appsv1.StatefulSetStatus{Replicas: 1, CurrentRevision: "dropped"}
	f.must(admin.Status().Update(t.Context(), live, client.FieldOwner(operator)))
	status := &ssa.Applier{Client: f.applier.Client, FieldManager: operator, Subresource: "status"}
	desired := appsv1ac.StatefulSet("a", live.Namespace).WithStatus(appsv1ac.StatefulSetStatus().WithReplicas(2))
	dry := migrateOwnName()
	dry.DryRun = true
	for _, step := range []struct {
		options ssa.Options
		action  ssa.Action
		writes  []string
	}{
		{ssa.Options{}, ssa.Blocked, nil},
		{dry, ssa.Configured, []string{"patch status"}},
		{migrateOwnName(), ssa.Configured, []string{"patch a", "apply status"}},
		{migrateOwnName(), ssa.Unchanged, nil},
	} {
		f.read(live)
		result, err := status.Apply(t.Context(), desired, live, step.options)
		if f.must(err); result.Action != step.action {
			t.Fatalf("got %s, want %s", result.Action, step.action)
		}
		f.wantWrites(step.writes...)
		if got := result.Object.(*appsv1.StatefulSet).Status; step.action != ssa.Blocked && (got.Replicas != 2 || got.CurrentRevision != "") {
			t.Errorf("got status %+v, want only the applied one", got)
		}
	}
	f.mustApplySet(setOf(workloadWith("web:2")), ssa.Options{}, "a=Blocked") // the entry for the spec is as it was
}

func TestDryRunOfAMigrationValidatesTheResult(t *testing.T) {
	f, o := newFamily(t), migrateOwnName()
	live := f.createByUpdate()
	before := live.DeepCopy()
	o.DryRun = true
	spec := f.mustApplySet(setOf(workloadWith("web:2")), o, "a=Configured", "patch a").Children[0].Object.(*appsv1.StatefulSet).Spec
	if spec.Template.Spec.Containers[0].Image != "web:2" || *spec.Replicas != 3 {
		t.Errorf("got %+v, want the new image and the live count", spec)
	}
	renamed := workloadWith("web:2")
	renamed.Spec.WithServiceName("other")
	if _, err := f.applySet(setOf(renamed), o, "a=", "patch a"); !ssa.IsImmutable(err) {
		t.Errorf("got error %v, want the rejection of an immutable field", err)
	}
	if f.read(live); live.ResourceVersion != before.ResourceVersion {
		t.Error("a dry run changed the object")
	}
}

func TestOneTimeClaimIsDroppedOnceTheValuesAgree(t *testing.T) {
	f, o := newFamily(t), ssa.Options{OneTimeManagers: []string{"kubectl-edit"}}
	live := f.mustApplySet(setOf(settings("a", "1")), o, "a=Created", "apply a").Children[0].Object.(*corev1.ConfigMap)
	f.edit("kubectl-edit", live, func() { live.Data = map[string]string{"key": "2", "note": "kept"} })
	f.mustApplySet(setOf(settings("a", "1")), o, "a=Blocked")
	f.mustApplySet(setOf(settings("a", "2")), o, "a=Configured", "patch a")
	f.mustApplySet(setOf(settings("a", "2")), o, "a=Unchanged")
	result := f.mustApplySet(setOf(settings("a", "3")), o, "a=Configured", "apply a")
	if diff := cmp.Diff(map[string]string{"key": "3", "note": "kept"}, result.Children[0].Object.(*corev1.ConfigMap).Data); diff != "" {
		t.Errorf("the data differ (-want +got):\n%s", diff)
	}
}

func TestFailedAdoptionTakesNoOneTimeClaim(t *testing.T) {
	f, o := newFamily(t), ssa.Options{OneTimeManagers: []string{"kubectl-create"}, Adopt: true}
	live := &corev1.ConfigMap{ObjectMeta: f.meta("a", nil), Data: map[string]string{"key": "1", "note": "kept"}}
	f.create("kubectl-create", live)
	f.mustApplySet(setOf(settings("a", "2").WithData(map[string]string{"note": "kept"})), o, "a=Blocked")
	invalid := settings("a", "1").WithData(map[string]string{"note": "kept", "invalid key": ""})
	if _, err := f.applySet(setOf(invalid), o, "a=", "apply a"); err == nil {
		t.Fatal("the API server has accepted an invalid key")
	}
	f.mustApplySet(setOf(settings("a", "1")), o, "a=Configured", "apply a", "patch a")
	f.mustApplySet(setOf(settings("a", "3")), o, "a=Configured", "apply a")
	f.read(live)
	if live.Data["note"] != "kept" {
		t.Errorf("the data have become %v", live.Data)
	}
}

func TestMigrationLeavesAFinalizerThatTheConfigurationLacks(t *testing.T) {
	const foreign, own = "example.com/foreign", "example.com/own"
	for _, former := range []string{"old", operator} {
		t.Run(former, func(t *testing.T) {
			f, o := newFamily(t), ssa.Options{FormerManagers: []string{former}}
			live := &corev1.ConfigMap{ObjectMeta: f.meta("a", f.owner), Data: map[string]string{"key": "0"}}
			live.Finalizers = []string{foreign, own}
			f.create(former, live)
			wantFinalizers := func(want ...string) {
				t.Helper()
				if f.read(live); !slices.Equal(live.Finalizers, want) {
					t.Errorf("got finalizers %v, want %v", live.Finalizers, want)
				}
			}
			f.mustApplySet(setOf(settings("a", "1").WithFinalizers(own)), o, "a=Configured", "patch a", "apply a")
			f.mustApplySet(setOf(settings("a", "1").WithFinalizers(own)), o, "a=Unchanged")
			wantFinalizers(foreign, own)
			children := setOf(settings("a", "1"))
			f.mustApplySet(children, o, "a=Configured", "apply a")
			wantFinalizers(foreign)

			for _, finalizers := range [][]string{nil, {foreign}} { // the other controller still maintains its finalizer
				f.edit(former, live, func() { live.Finalizers = finalizers })
				f.mustApplySet(children, o, "a=Unchanged")
				wantFinalizers(finalizers...)
			}

			intent, err := f.applier.Intent(children[0])
			f.must(err)
			migrated, _, err := f.applier.Migrate(t.Context(), intent, live, o)
			if f.must(err); len(migrated.GetManagedFields()) != 1 {
				t.Errorf("Migrate left the entries %v, want only that of the Applier", migrated.GetManagedFields())
			}
		})
	}
}
