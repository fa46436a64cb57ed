package envtest

import (
	"context"
	"errors"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	networkingv1ac "k8s.io/client-go/applyconfigurations/networking/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// editSettings changes the value of a ConfigMap that settings has built.
func (f *family) editSettings(manager, name, value string) {
	f.t.Helper()
	object := &corev1.ConfigMap{ObjectMeta: f.meta(name, nil)}
	f.edit(manager, object, func() { object.Data["key"] = value })
}

func (f *family) wantSettings(name, want string) {
	f.t.Helper()
	object := &corev1.ConfigMap{ObjectMeta: f.meta(name, nil)}
	f.read(object)
	if got := object.Data["key"]; got != want {
		f.t.Errorf("ConfigMap %s has the value %q, want %q", name, got, want)
	}
}

// release applies one child, whatever its writes.
func (f *family) release(child runtime.ApplyConfiguration, o ssa.Options) ssa.Result {
	f.t.Helper()
	result, err := f.applier.ApplySet(f.t.Context(), f.owner, setOf(child), o)
	f.must(err)
	f.writes = nil
	return result.Children[0]
}

// failingReader makes each confirmation of the owner an error.
type failingReader struct{ client.Reader }

func (failingReader) Get(context.Context, client.ObjectKey, client.Object, ...client.GetOption) error {
	return errors.New("the owner was read from the API server")
}

func TestOnlyAnEndedHotfixOfAnInteractiveClientIsAbsorbed(t *testing.T) {
	absorb := ssa.Options{AbsorbHotfixes: true}
	for name, c := range map[string]struct {
		options ssa.Options
		// between is the value that is applied between the hotfix and the next release.
		manager, between, want string
	}{
		"copied from kubectl edit":        {options: absorb, manager: "kubectl-edit", between: "hotfix", want: "next"},
		"copied from a client-side apply": {options: absorb, manager: "kubectl-client-side-apply", between: "hotfix", want: "next"},
		"copied from k9s":                 {options: absorb, manager: "k9s", between: "hotfix", want: "next"},
		"not copied":                      {options: absorb, manager: "kubectl-edit", between: "first", want: "hotfix"},
		"copied from a controller":        {options: absorb, manager: "canary", between: "hotfix", want: "hotfix"},
		"copied without the option":       {manager: "kubectl-edit", between: "hotfix", want: "hotfix"},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFamily(t)
			f.applier.APIReader = admin
			f.release(settings("a", "first"), c.options)
			f.editSettings(c.manager, "a", "hotfix")
			f.release(settings("a", c.between), c.options)
			f.release(settings("a", "next"), c.options)
			f.wantSettings("a", c.want)
		})
	}
}

func TestAbsorbHotfixesWithoutAnAPIReaderWritesNothing(t *testing.T) {
	f := newFamily(t)
	absorb := ssa.Options{AbsorbHotfixes: true}
	f.release(settings("a", "bad"), ssa.Options{})
	f.editSettings("kubectl-edit", "a", "good")
	live := &corev1.ConfigMap{ObjectMeta: f.meta("a", nil)}
	f.read(live)
	outdated := settings("a", "good").WithNamespace(f.owner.GetNamespace())
	f.writes = nil

	_, ofApply := f.applier.Apply(t.Context(), outdated, live, absorb)
	_, ofApplySet := f.applier.ApplySet(t.Context(), f.owner, setOf(outdated), absorb)
	for call, err := range map[string]error{"Apply": ofApply, "ApplySet": ofApplySet} {
		if err == nil || !strings.Contains(err.Error(), "Applier.APIReader") {
			t.Errorf("%s returned %v, want an error that names Applier.APIReader", call, err)
		}
	}
	f.wantWrites()

	f.applier.APIReader = admin
	f.release(outdated, absorb)
	f.release(settings("a", "next"), absorb)
	f.wantSettings("a", "next")
}

func TestOutdatedOwnerEndsNoHotfix(t *testing.T) {
	for name, change := range map[string]func(*family, *corev1.ServiceAccount){
		"edited": func(f *family, owner *corev1.ServiceAccount) {
			f.edit("user", owner, func() { owner.Labels = map[string]string{"release": "bad"} })
		},
		"deleted": func(f *family, owner *corev1.ServiceAccount) { f.must(admin.Delete(f.t.Context(), owner)) },
	} {
		t.Run(name, func(t *testing.T) {
			f := newFamily(t)
			f.applier.APIReader = admin
			absorb := ssa.Options{AbsorbHotfixes: true}
			f.release(settings("a", "bad"), absorb)
			change(f, &corev1.ServiceAccount{ObjectMeta: f.meta("owner", nil)})
			f.editSettings("kubectl-edit", "a", "good")

			result, err := f.applySet(setOf(settings("a", "good")), absorb, "a=")
			if !apierrors.IsConflict(err) {
				t.Errorf("got error %v, want a Conflict", err)
			}
			f.wantCondition(result, metav1.ConditionUnknown, "NotApplied")
			f.release(settings("a", "bad"), absorb)
			f.wantSettings("a", "good")
		})
	}
}

func TestOwnerIsConfirmedOnlyWhenAbsorbHotfixesEndsAClaim(t *testing.T) {
	f := newFamily(t)
	f.applier.APIReader = admin
	absorb := ssa.Options{AbsorbHotfixes: true}
	object := f.release(settings("a", "1"), absorb).Object.(*corev1.ConfigMap)
	f.edit("kubectl-edit", object, func() { object.Data["added"] = "by hand" })
	f.applier.APIReader = failingReader{}

	f.mustApplySet(setOf(ssa.Prerequisite(settings("a", "1"))), absorb, "a=Unchanged")
	f.mustApplySet(setOf(settings("a", "2")), absorb, "a=Configured", "apply a")
	f.editSettings("kubectl-edit", "a", "3")
	f.mustApplySet(setOf(settings("a", "2")), absorb, "a=Blocked")
	f.mustApplySet(setOf(settings("a", "3")), ssa.Options{OneTimeManagers: []string{"kubectl-edit"}}, "a=Configured", "patch a")
}

// This is the check that testing.md prescribes for envtest.
func TestRemainingNamesAnAtomicFieldWhoseUndoneEditWouldKeepBlocking(t *testing.T) {
	for name, c := range map[string]struct {
		protocol      *corev1.Protocol
		wantRemaining string
		wantRelease   ssa.Action
	}{
		"the builder omits the default": {wantRemaining: ".spec.ingress", wantRelease: ssa.Blocked},
		"the builder sets the default":  {protocol: new(corev1.ProtocolTCP), wantRelease: ssa.Configured},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFamily(t)
			f.applier.APIReader = admin
			allow := func(number int32) ssa.Result {
				port := networkingv1ac.NetworkPolicyPort().WithPort(intstr.FromInt32(number))
				port.Protocol = c.protocol
				spec := networkingv1ac.NetworkPolicySpec().WithIngress(networkingv1ac.NetworkPolicyIngressRule().WithPorts(port))
				return f.release(networkingv1ac.NetworkPolicy("a", f.owner.GetNamespace()).WithSpec(spec), ssa.Options{AbsorbHotfixes: true})
			}
			created := allow(80)
			if got := created.Remaining.Changed.String(); got != c.wantRemaining {
				t.Errorf("got the remaining fields %q, want %q", got, c.wantRemaining)
			}

			policy := created.Object.(*networkingv1.NetworkPolicy)
			f.edit("kubectl-edit", policy, func() { policy.Spec.Ingress[0].Ports[0].Port.IntVal = 81 })
			f.edit("kubectl-edit", policy, func() { policy.Spec.Ingress[0].Ports[0].Port.IntVal = 80 })
			allow(80)
			if got := allow(443).Action; got != c.wantRelease {
				t.Errorf("the next release is %s, want %s", got, c.wantRelease)
			}
		})
	}
}

func TestRotatedCreateOnlyValueIsNoEndedHotfix(t *testing.T) {
	for name, next := range map[string]runtime.ApplyConfiguration{
		"the next configuration omits it":          corev1ac.ConfigMap("a", ""),
		"the next configuration has its own value": settings("a", "supplied"),
	} {
		t.Run(name, func(t *testing.T) {
			f := newFamily(t)
			f.applier.APIReader = admin
			absorb := ssa.Options{AbsorbHotfixes: true}
			generated := ssa.CreateOnly(settings("a", "generated"), fieldpath.MakePathOrDie("data", "key"))
			f.release(generated, absorb)
			f.editSettings("kubectl-edit", "a", "rotated")
			f.release(generated, absorb)
			f.mustApplySet(setOf(generated), absorb, "a=Unchanged")
			f.release(next, absorb)
			f.wantSettings("a", "rotated")
		})
	}
}

func TestConditionAdvisesNoEditOfAControllersField(t *testing.T) {
	f := newFamily(t)
	f.applier.APIReader = admin
	absorb := ssa.Options{AbsorbHotfixes: true}
	f.release(settings("a", "1"), absorb)
	f.editSettings("canary", "a", "2")
	result := f.mustApplySet(setOf(settings("a", "1")), absorb, "a=Blocked")
	if got := *result.Condition("Synced", nil).Message; strings.Contains(got, "kubectl") {
		t.Errorf("got the message %q, want no advice on a hotfix", got)
	}
}
