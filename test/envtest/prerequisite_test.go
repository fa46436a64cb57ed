package envtest

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	appsv1ac "k8s.io/client-go/applyconfigurations/apps/v1"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	metav1ac "k8s.io/client-go/applyconfigurations/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// configuredWorkload returns an independent child, a ConfigMap of a fixed name, and a Deployment with a checksum of that ConfigMap.
func configuredWorkload(value string) []runtime.ApplyConfiguration {
	labels := map[string]string{"app": "web"}
	workload := appsv1ac.Deployment("web", "").WithSpec(appsv1ac.DeploymentSpec().
		WithSelector(metav1ac.LabelSelector().WithMatchLabels(labels)).
		WithTemplate(corev1ac.PodTemplateSpec().
			WithLabels(labels).
			WithAnnotations(map[string]string{"checksum": value}).
			WithSpec(corev1ac.PodSpec().WithContainers(corev1ac.Container().WithName("app").WithImage("web:1")))))
	return setOf(settings("other", value), ssa.Prerequisite(nil), ssa.Prerequisite(settings("a", value)), workload)
}

func withConfiguredWorkload(t *testing.T) *family {
	t.Helper()
	f := newFamily(t)
	f.mustApplySet(configuredWorkload("1"), ssa.Options{}, "other=Created a=Created web=Created", "apply other", "apply a", "apply web")
	return f
}

func (f *family) wantChecksum(want string) {
	f.t.Helper()
	workload := &appsv1.Deployment{ObjectMeta: f.meta("web", nil)}
	f.read(workload)
	if got := workload.Spec.Template.Annotations["checksum"]; got != want {
		f.t.Errorf("the pods have the checksum %q, want %q", got, want)
	}
}

func TestWorkloadWaitsForAnEditedPrerequisite(t *testing.T) {
	f := withConfiguredWorkload(t)
	f.applier.APIReader = admin
	absorb := ssa.Options{AbsorbHotfixes: true}
	f.editSettings("kubectl-edit", "a", "hotfix")
	result := f.mustApplySet(configuredWorkload("2"), absorb, "other=Configured a=Blocked web=Blocked", "apply other")
	f.wantCondition(result, metav1.ConditionFalse, "FieldConflict", "/a also blocks Deployment", "To discard it")
	f.wantChecksum("1")

	f.editSettings("kubectl-edit", "a", "2")
	f.mustApplySet(configuredWorkload("2"), absorb, "other=Unchanged a=Configured web=Configured", "patch a", "apply web")
	f.mustApplySet(configuredWorkload("3"), absorb, "other=Configured a=Configured web=Configured", "apply other", "apply a", "apply web")
	f.wantChecksum("3")
}

func TestWorkloadWaitsForAStalePrerequisiteWithoutAFailedCondition(t *testing.T) {
	f := withConfiguredWorkload(t)
	config := &corev1.ConfigMap{ObjectMeta: f.meta("a", nil)}
	f.read(config)
	f.readThrough(showing(config))
	f.edit(rival, config, func() { config.Data["added"] = "1" })

	result, err := f.applySet(configuredWorkload("2"), ssa.Options{}, "other=Configured a= web=Blocked", "apply other", "apply a")
	if !apierrors.IsConflict(err) {
		t.Errorf("got error %v, want a Conflict", err)
	}
	f.wantCondition(result, metav1.ConditionUnknown, "NotApplied")
	f.wantChecksum("1")

	f.readThrough(func(client.Object) error { return nil })
	f.mustApplySet(configuredWorkload("2"), ssa.Options{}, "other=Unchanged a=Configured web=Configured", "apply a", "apply web")
	f.wantChecksum("2")
}

func TestWorkloadWaitsForNoUnmarkedChild(t *testing.T) {
	f := withConfiguredWorkload(t)
	f.editSettings("kubectl-edit", "other", "hotfix")
	f.mustApplySet(configuredWorkload("2"), ssa.Options{}, "other=Blocked a=Configured web=Configured", "apply a", "apply web")
}

func TestCreateOnlyKeepsTheMarkOfAPrerequisite(t *testing.T) {
	f := newFamily(t)
	f.create(rival, &corev1.ConfigMap{ObjectMeta: f.meta("taken", nil)})
	children := setOf(ssa.CreateOnly(ssa.Prerequisite(settings("taken", "1"))), settings("later", "1"))
	result, _ := f.applySet(children, ssa.Options{}, "taken= later=Blocked")
	f.wantCondition(result, metav1.ConditionFalse, "NotControlled", "/taken also blocks ConfigMap")
}
