package children

import (
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
)

func TestChildExplainsWhyOperatorDoesNotWriteLiveObject(t *testing.T) {
	app := &v1alpha1.Application{Name: "web", Namespace: "shop", UID: "u-1", Spec: v1alpha1.ApplicationSpec{Image: "x"}}
	ours := metav1.OwnerReference{APIVersion: v1alpha1.SchemeGroupVersion.String(), Kind: v1alpha1.Kind, Name: "web", UID: "u-1", Controller: new(true)}
	earlier, foreign := ours, ours
	earlier.UID = "u-0"
	foreign.Kind, foreign.Name, foreign.UID = "Site", "shop", "u-2"

	for name, tc := range map[string]struct {
		owner    *metav1.OwnerReference
		consents bool
		selector map[string]any
		deleting bool
		want     string
	}{
		"controlled by the Application":                   {owner: &ours},
		"controlled by the Application and being deleted": {owner: &ours, deleting: true, want: "is being deleted"},
		"no controller":               {want: "exists already and does not belong to this Application, so it is not changed. To have it adopted, annotate it with application.mycompany.io/adopt=web"},
		"no controller, with consent": {consents: true},
		"different selector": {selector: map[string]any{"app": "web"}, want: "exists already and does not belong to this Application, so it is not changed. " +
			`To have it adopted, set the Application's spec.selector to {"matchLabels":{"app":"web"}}, and annotate the Deployment`},
		"different selector, with consent":     {consents: true, selector: map[string]any{"app": "web"}, want: `has the annotation application.mycompany.io/adopt but cannot be adopted: its selector is "app=web"`},
		"another controller":                   {owner: &foreign, want: "exists already and is controlled by Site shop, so it is not changed"},
		"another controller, with consent":     {owner: &foreign, consents: true, want: "has the annotation application.mycompany.io/adopt but cannot be adopted: it is already controlled by Site shop"},
		"controlled by an earlier Application": {owner: &earlier, want: "belongs to an earlier Application with the same name"},
	} {
		live := &unstructured.Unstructured{Object: map[string]any{"apiVersion": "apps/v1", "kind": "Deployment"}}
		live.SetName("web")
		if tc.selector == nil {
			tc.selector = map[string]any{"app": "web", "owner": "application-operator"}
		}
		if err := unstructured.SetNestedMap(live.Object, tc.selector, "spec", "selector", "matchLabels"); err != nil {
			t.Fatal(err)
		}
		if tc.owner != nil {
			live.SetOwnerReferences([]metav1.OwnerReference{*tc.owner})
		}
		if tc.consents {
			live.SetAnnotations(map[string]string{v1alpha1.AnnotationAdopt: "web"})
		}
		if tc.deleting {
			live.SetDeletionTimestamp(&metav1.Time{Time: time.Unix(1, 0)})
		}
		child, err := New(app, appobject.Deployment, live)
		if err != nil {
			t.Fatal(err)
		}
		if got := child.SkipReason(); (tc.want == "") != (got == "") || !strings.HasPrefix(got, tc.want) {
			t.Errorf("%s: got the skip reason %q, want %q", name, got, tc.want)
		}
	}
	absent, err := New(app, appobject.Service, nil)
	if err != nil {
		t.Fatalf("New for a child that is neither live nor desired: %v", err)
	}
	if got := absent.SkipReason(); got != "" {
		t.Errorf("an absent child has the skip reason %q, want none", got)
	}
	if absent.Intent != nil {
		t.Errorf("an absent child has the intent %v, want nil", absent.Intent.Object())
	}
	if _, err := DesiredOf(app).Intent(appobject.Status); err == nil {
		t.Error("the status is accepted as a child")
	}
}
