package adoption

import (
	"strings"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestApplicationWritesOnlyObjectsThatItControlsOrMayAdopt(t *testing.T) {
	app := fixture.App()
	controlledBy := func(apiVersion, kind, name string) func(*appsv1.Deployment) {
		return func(d *appsv1.Deployment) {
			d.OwnerReferences = []metav1.OwnerReference{{APIVersion: apiVersion, Kind: kind, Name: name, UID: "another", Controller: new(true)}}
		}
	}
	unowned := func(d *appsv1.Deployment) { d.OwnerReferences = nil }
	deleting := func(d *appsv1.Deployment) { d.DeletionTimestamp = new(metav1.Now()) }
	consenting := func(d *appsv1.Deployment) { d.Annotations = map[string]string{v1alpha1.AnnotationAdopt: app.Name} }
	fits := func(d *appsv1.Deployment) {
		d.Spec.Selector = app.Selector()
		d.Spec.Template.Spec.Containers = []corev1.Container{{Name: app.ContainerName()}}
	}
	type changes = []func(*appsv1.Deployment)
	group := v1alpha1.SchemeGroupVersion.String()
	for _, c := range []struct {
		name       string
		changes    changes
		want       Decision
		wantReason string // a part of the reason, if the Application must not write the object
	}{
		{name: "controlled by the Application", want: Own},
		{
			name:       "controlled by the Application and being deleted",
			changes:    changes{deleting},
			want:       Wait,
			wantReason: "is being deleted; a new one",
		},
		{
			name:       "no controller",
			changes:    changes{unowned},
			want:       Leave,
			wantReason: "annotate it with " + v1alpha1.AnnotationAdopt,
		},
		{
			name:       "no controller and being deleted",
			changes:    changes{unowned, deleting},
			want:       Wait,
			wantReason: "does not belong to this Application",
		},
		{name: "no controller, with consent", changes: changes{unowned, consenting}, want: Adopt},
		{
			name:       "controlled by an earlier Application with the same name",
			changes:    changes{controlledBy(group, v1alpha1.Kind, app.Name)},
			want:       Wait,
			wantReason: "earlier Application",
		},
		{
			name:       "controlled by another Application",
			changes:    changes{controlledBy(group, v1alpha1.Kind, "other")},
			want:       Leave,
			wantReason: "controlled by Application other",
		},
		{
			name:       "controlled by an Application of another API group",
			changes:    changes{controlledBy("example.com/v1", v1alpha1.Kind, app.Name)},
			want:       Leave,
			wantReason: "is controlled by Application web",
		},
		{
			name:       "controlled by another kind",
			changes:    changes{controlledBy(group, "Backup", app.Name)},
			want:       Leave,
			wantReason: "controlled by Backup",
		},
		{
			name:       "controlled by another kind, with consent",
			changes:    changes{controlledBy(group, "Backup", app.Name), consenting},
			want:       Leave,
			wantReason: "cannot be adopted: it is already controlled by Backup",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			verdict := Of(fixture.Deployment(append(c.changes, fits)...), app)
			if verdict.Decision != c.want {
				t.Errorf("got decision %s with reason %q, want %s", verdict.Decision, verdict.Reason, c.want)
			}
			if got, want := verdict.MayTouch(), c.wantReason == ""; got != want {
				t.Errorf("MayTouch() = %t, want %t", got, want)
			}
			expectReasonContains(t, verdict, c.wantReason)
		})
	}

	t.Run("a Service with consent", func(t *testing.T) {
		service := &corev1.Service{Annotations: map[string]string{v1alpha1.AnnotationAdopt: app.Name}}
		verdict := Of(service, app)
		if verdict.Decision != Adopt {
			t.Errorf("got decision %s with reason %q, want %s", verdict.Decision, verdict.Reason, Adopt)
		}
	})
}

// The Deployment has the consent annotation. If the spec does not match it, the reason names every field that must be set.
func TestAdoptionRequiresMatchingSelectorAndContainerName(t *testing.T) {
	liveSelector := &metav1.LabelSelector{MatchLabels: map[string]string{"run": "catalog"}}
	live := &appsv1.Deployment{
		Name: "web", Annotations: map[string]string{v1alpha1.AnnotationAdopt: "web"},
		Spec: appsv1.DeploymentSpec{Selector: liveSelector, Template: corev1.PodTemplateSpec{
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "proxy"}, {Name: "server"}}},
		}},
	}
	const (
		selector  = `its selector is "run=catalog" but the Application's is`
		advice    = "set spec.selector to the Deployment's selector"
		container = `the Application's container "app" would be added to the existing containers ["proxy" "server"]: set spec.containerName`
	)
	for _, c := range []struct {
		name       string
		spec       v1alpha1.ApplicationSpec
		wantReason []string // the parts of the reason, or nil if the Deployment is adopted
		wantJoined bool     // the reason has more than one objection
	}{
		{
			name:       "selector and container name differ",
			wantReason: []string{selector, advice, container},
			wantJoined: true,
		},
		{
			name:       "container name differs",
			spec:       v1alpha1.ApplicationSpec{Selector: liveSelector},
			wantReason: []string{container},
		},
		{
			name:       "selector differs from the default selector",
			spec:       v1alpha1.ApplicationSpec{ContainerName: "server"},
			wantReason: []string{selector, advice},
		},
		{
			name:       "selector differs from spec.selector",
			spec:       v1alpha1.ApplicationSpec{ContainerName: "server", Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"a": "b"}}},
			wantReason: []string{selector, advice},
		},
		{
			name: "selector and container name match",
			spec: v1alpha1.ApplicationSpec{ContainerName: "server", Selector: liveSelector},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			verdict := Of(live, &v1alpha1.Application{Name: "web", Spec: c.spec})
			wantAdopted := len(c.wantReason) == 0
			if got := verdict.MayTouch(); got != wantAdopted {
				t.Errorf("MayTouch() of %+v = %t, want %t", verdict, got, wantAdopted)
			}
			if wantAdopted && verdict.Reason != "" {
				t.Errorf("got reason %q, want none", verdict.Reason)
			}
			expectReasonContains(t, verdict, c.wantReason...)
			if got := strings.Contains(verdict.Reason, "; and "); got != c.wantJoined {
				t.Errorf("reason %q joins objections: got %t, want %t", verdict.Reason, got, c.wantJoined)
			}
		})
	}
}

// An Application cannot have a selector without matchLabels.
func TestVerdictDoesNotAdviseCopyingSelectorWithoutMatchLabels(t *testing.T) {
	live := &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{
		MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "run", Operator: metav1.LabelSelectorOpExists}},
	}}}
	verdict := Of(live, &v1alpha1.Application{Name: "web"})
	if verdict.MayTouch() {
		t.Errorf("MayTouch() of %+v = true, want false", verdict)
	}
	expectReasonContains(t, verdict, `cannot be adopted: its selector "run" has no matchLabels`)
	expectReasonOmits(t, verdict, "set spec.selector")
}

func TestVerdictBeginsWithTheStepsOfAnAdoptionAndSuggestsNoDeletion(t *testing.T) {
	live := &appsv1.Deployment{Spec: appsv1.DeploymentSpec{
		Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"app": "web"}},
		Template: corev1.PodTemplateSpec{Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "proxy"}, {Name: "server"}}}},
	}}
	live.Name = "web"
	const want = foreign + ` To have it adopted, set the Application's spec.selector to {"matchLabels":{"app":"web"}} and ` +
		`spec.containerName to the one of ["proxy" "server"] that runs spec.image, and annotate the Deployment with application.mycompany.io/adopt=web. ` +
		"Otherwise give the Application another name"
	if got := Of(live, &v1alpha1.Application{Name: "web"}).Reason; got != want {
		t.Errorf("reason:\ngot  %q\nwant %q", got, want)
	}
}

func TestVerdictNamesThePortNameThatKeepsThePods(t *testing.T) {
	for _, c := range []struct {
		name, livePort, container string
		portName                  *string
		hasConsent                bool
		want                      string
	}{
		{name: "unnamed port", container: "app", want: `spec.portName to ""`},
		{name: "another name", livePort: "http", container: "app", want: `spec.portName to "http"`},
		{name: "beside another container name", container: "a", want: `spec.containerName to "a" and spec.portName to ""`},
		{name: "beside an objection", container: "a", hasConsent: true, want: `spec.portName to ""`},
		{name: "default name", livePort: "app", container: "app"},
		{name: "the spec asks for another name", container: "app", portName: new("web")},
	} {
		t.Run(c.name, func(t *testing.T) {
			app := &v1alpha1.Application{
				Name: "web",
				Spec: v1alpha1.ApplicationSpec{Port: new(int32(80)), PortName: c.portName},
			}
			live := &appsv1.Deployment{Name: "web", Spec: appsv1.DeploymentSpec{Selector: app.Selector()}}
			live.Spec.Template.Spec.Containers = []corev1.Container{{Name: c.container, Ports: []corev1.ContainerPort{{Name: c.livePort, ContainerPort: 80}}}}
			if c.hasConsent {
				live.Annotations = map[string]string{v1alpha1.AnnotationAdopt: "web"}
			}

			verdict := Of(live, app)
			if c.want == "" {
				expectReasonOmits(t, verdict, "portName")
				return
			}
			expectReasonContains(t, verdict, c.want)
		})
	}
}

func expectReasonContains(t *testing.T, verdict Verdict, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(verdict.Reason, part) {
			t.Errorf("got reason %q, want one with %q", verdict.Reason, part)
		}
	}
}

func expectReasonOmits(t *testing.T, verdict Verdict, part string) {
	t.Helper()
	if strings.Contains(verdict.Reason, part) {
		t.Errorf("got reason %q, want one without %q", verdict.Reason, part)
	}
}
