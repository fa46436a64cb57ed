package ssa_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// ownerNamed returns an owner as the fake client stores it, without a UID.
func ownerNamed(name string) client.Object {
	return &corev1.ServiceAccount{Namespace: "shop", Name: name, ResourceVersion: "1", Generation: 7}
}

func configMapsNamed(names ...string) (children []runtime.ApplyConfiguration) {
	for _, name := range names {
		children = append(children, corev1ac.ConfigMap(name, "").WithData(map[string]string{"key": "new"}))
	}
	return children
}

func TestApplySetWorksOnTheFakeClient(t *testing.T) {
	c := fake.NewClientBuilder().WithReturnManagedFields().Build()
	old := &corev1.ConfigMap{Namespace: "shop", Name: "c", Data: map[string]string{"key": "old"}}
	must(t, c.Create(t.Context(), old, client.FieldOwner("old")))
	applier := &ssa.Applier{Client: c, FieldManager: fieldManager}
	o := ssa.Options{Adopt: true, FormerManagers: []string{"old"}, Prune: []client.ObjectList{&corev1.ConfigMapList{}}}
	for _, step := range []struct {
		owner    string
		children []string
		want     []ssa.Action
	}{
		{"first", []string{"a", "b"}, []ssa.Action{ssa.Created, ssa.Created}},
		{"second", []string{"c"}, []ssa.Action{ssa.Configured}},
		{"first", []string{"a"}, []ssa.Action{ssa.Unchanged, ssa.Deleted}},
	} {
		result, err := applier.ApplySet(t.Context(), ownerNamed(step.owner), configMapsNamed(step.children...), o)
		must(t, err)
		if !slices.EqualFunc(result.Children, step.want, func(r ssa.Result, want ssa.Action) bool { return r.Action == want }) {
			t.Fatalf("%s with %v: got %+v, want %v", step.owner, step.children, result.Children, step.want)
		}
	}
}

func TestApplySetRejectsInvalidArguments(t *testing.T) {
	for mention, c := range map[string]struct {
		owner       client.Object
		options     ssa.Options
		subresource string
	}{
		"owner is nil":  {owner: (*corev1.Secret)(nil)},
		"has no UID":    {owner: &corev1.Secret{}},
		"Options.Memo":  {owner: ownerNamed("a"), options: ssa.Options{Memo: &ssa.Memo{}}},
		"Options.Owner": {owner: ownerNamed("a"), options: ssa.Options{Owner: ownerNamed("b")}},
		"Options.Prune": {owner: ownerNamed("a"), options: ssa.Options{Prune: []client.ObjectList{nil}}},
		"subresource":   {owner: ownerNamed("a"), subresource: "status"},
	} {
		applier := &ssa.Applier{FieldManager: fieldManager, Subresource: c.subresource}
		result, err := applier.ApplySet(t.Context(), c.owner, configMapsNamed("a"), c.options)
		if err == nil || !strings.Contains(err.Error(), mention) || *result.Condition("Synced", nil).Status != metav1.ConditionFalse {
			t.Errorf("got error %v, want one that contains %q, and a False condition", err, mention)
		}
	}
}

func TestApplyRejectsOptionsThatItWouldIgnore(t *testing.T) {
	for mention, o := range map[string]ssa.Options{
		"Options.Adopt": {Adopt: true},
		"Options.Prune": {Prune: []client.ObjectList{&corev1.SecretList{}}},
		"Options.Spare": {Spare: func(client.Object, ssa.SetResult) bool { return true }},
	} {
		_, err := (&ssa.Applier{FieldManager: fieldManager}).Apply(t.Context(), configMapsNamed("a")[0], nil, o)
		if err == nil || !strings.Contains(err.Error(), mention) {
			t.Errorf("got error %v, want one that contains %q", err, mention)
		}
	}
}

func TestConditionOfFailuresIsBoundedAndStable(t *testing.T) {
	attempts := 0
	applier := &ssa.Applier{FieldManager: fieldManager, Client: fake.NewClientBuilder().WithInterceptorFuncs(interceptor.Funcs{
		Get: func(context.Context, client.WithWatch, client.ObjectKey, client.Object, ...client.GetOption) error {
			attempts++
			return fmt.Errorf("attempt %d failed", attempts)
		},
	}).Build()}
	var names, messages []string
	for n := range 200 {
		names = append(names, fmt.Sprint("line\n", n))
	}
	for range 2 {
		result, _ := applier.ApplySet(t.Context(), ownerNamed("a"), configMapsNamed(names...), ssa.Options{})
		messages = append(messages, *result.Condition("Synced", nil).Message)
		slices.Reverse(names)
	}
	if got := messages[0]; got != messages[1] || len(got) > 2100 || strings.Contains(got, "\n") || !strings.HasSuffix(got, " more") {
		t.Errorf("got the messages %q, want two equal and shortened lines", messages)
	}
}

func TestConditionKeepsTheTimeWhileItsStatusStays(t *testing.T) {
	applier := &ssa.Applier{Client: fake.NewClientBuilder().Build(), FieldManager: fieldManager}
	result, err := applier.ApplySet(t.Context(), ownerNamed("a"), nil, ssa.Options{})
	must(t, err)
	earlier := metav1.NewTime(time.Now().Add(-time.Hour))
	for current, kept := range map[metav1.Condition]bool{
		{Type: "Synced", Status: metav1.ConditionTrue, Reason: "Other", LastTransitionTime: earlier}: true,
		{Type: "Synced", Status: metav1.ConditionFalse, LastTransitionTime: earlier}:                 false,
		{Type: "Ready", Status: metav1.ConditionTrue, LastTransitionTime: earlier}:                   false,
	} {
		got := result.Condition("Synced", []metav1.Condition{current})
		if got.LastTransitionTime.Equal(&earlier) != kept || *got.ObservedGeneration != 7 {
			t.Errorf("after %+v: got time %v and generation %d", current, got.LastTransitionTime, *got.ObservedGeneration)
		}
	}
	if got := *(ssa.SetResult{}).Condition("Synced", nil).Status; got != metav1.ConditionUnknown {
		t.Errorf("the zero result has the status %s, want Unknown", got)
	}
}
