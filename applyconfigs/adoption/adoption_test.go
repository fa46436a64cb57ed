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

// TestApplicationWritesOnlyObjectsThatItControlsOrMayAdopt checks that an Application may write only the objects that
// it controls or may adopt.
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
	group := v1alpha1.SchemeGroupVersion.String()
	for _, c := range []struct {
		name    string
		changes []func(*appsv1.Deployment)
		want    Decision
		reason  string
	}{
		{"controlled by the Application", nil, Own, ""},
		{"controlled by the Application and being deleted", []func(*appsv1.Deployment){deleting}, Wait, "is being deleted; a new one"},
		{"no controller", []func(*appsv1.Deployment){unowned}, Leave, "annotate it with " + v1alpha1.AnnotationAdopt},
		{"no controller and being deleted", []func(*appsv1.Deployment){unowned, deleting}, Wait, "does not belong to this Application"},
		{"no controller, with consent", []func(*appsv1.Deployment){unowned, consenting}, Adopt, ""},
		{"controlled by an earlier Application with the same name", []func(*appsv1.Deployment){controlledBy(group, v1alpha1.Kind, app.Name)}, Wait, "earlier Application"},
		{"controlled by another Application", []func(*appsv1.Deployment){controlledBy(group, v1alpha1.Kind, "other")}, Leave, "controlled by Application other"},
		{"controlled by an Application of another API group", []func(*appsv1.Deployment){controlledBy("example.com/v1", v1alpha1.Kind, app.Name)}, Leave, "is controlled by Application web"},
		{"controlled by another kind", []func(*appsv1.Deployment){controlledBy(group, "Backup", app.Name)}, Leave, "controlled by Backup"},
		{"controlled by another kind, with consent", []func(*appsv1.Deployment){controlledBy(group, "Backup", app.Name), consenting}, Leave, "cannot be adopted: it is already controlled by Backup"},
	} {
		verdict := Of(fixture.Deployment(append(c.changes, fits)...), app)
		if verdict.Decision != c.want || verdict.MayTouch() != (c.reason == "") || !strings.Contains(verdict.Reason, c.reason) {
			t.Errorf("%s: %+v", c.name, verdict)
		}
	}
	if service := (&corev1.Service{ObjectMeta: metav1.ObjectMeta{Annotations: map[string]string{v1alpha1.AnnotationAdopt: app.Name}}}); Of(service, app).Decision != Adopt {
		t.Errorf("a Service with consent is not adopted: %+v", Of(service, app))
	}
}

// TestAdoptionRequiresMatchingSelectorAndContainerName checks that a Deployment with the consent annotation is adopted
// only if the spec has its selector and container name. Otherwise the reason names every field that must be set.
func TestAdoptionRequiresMatchingSelectorAndContainerName(t *testing.T) {
	liveSelector := &metav1.LabelSelector{MatchLabels: map[string]string{"run": "catalog"}}
	live := &appsv1.Deployment{
		ObjectMeta: metav1.ObjectMeta{Name: "web", Annotations: map[string]string{v1alpha1.AnnotationAdopt: "web"}},
		Spec: appsv1.DeploymentSpec{Selector: liveSelector, Template: corev1.PodTemplateSpec{
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "proxy"}, {Name: "server"}}},
		}},
	}
	const (
		selector  = `its selector is "run=catalog" but the Application's is`
		container = `the Application's container "app" would be added to the existing containers ["proxy" "server"]: set spec.containerName`
	)
	for _, c := range []struct {
		name string
		spec v1alpha1.ApplicationSpec
		want []string
	}{
		{"selector and container name differ", v1alpha1.ApplicationSpec{}, []string{selector, "set spec.selector to the Deployment's selector", container}},
		{"container name differs", v1alpha1.ApplicationSpec{Selector: liveSelector}, []string{container}},
		{"selector differs from the default selector", v1alpha1.ApplicationSpec{ContainerName: "server"}, []string{selector, "set spec.selector to the Deployment's selector"}},
		{
			"selector differs from spec.selector",
			v1alpha1.ApplicationSpec{ContainerName: "server", Selector: &metav1.LabelSelector{MatchLabels: map[string]string{"a": "b"}}},
			[]string{selector, "set spec.selector to the Deployment's selector"},
		},
		{"selector and container name match", v1alpha1.ApplicationSpec{ContainerName: "server", Selector: liveSelector}, nil},
	} {
		verdict := Of(live, &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Name: "web"}, Spec: c.spec})
		if verdict.MayTouch() != (c.want == nil) {
			t.Errorf("%s: %+v", c.name, verdict)
		}
		for _, part := range c.want {
			if !strings.Contains(verdict.Reason, part) {
				t.Errorf("%s: %q does not say %q", c.name, verdict.Reason, part)
			}
		}
		if c.want == nil && verdict.Reason != "" || len(c.want) > 0 && strings.Contains(verdict.Reason, "; and ") != (len(c.want) == 3) {
			t.Errorf("%s: %q", c.name, verdict.Reason)
		}
	}
}

// TestVerdictDoesNotAdviseCopyingSelectorWithoutMatchLabels checks that the verdict does not advise copying a selector
// without matchLabels, which an Application cannot have.
func TestVerdictDoesNotAdviseCopyingSelectorWithoutMatchLabels(t *testing.T) {
	live := &appsv1.Deployment{Spec: appsv1.DeploymentSpec{Selector: &metav1.LabelSelector{
		MatchExpressions: []metav1.LabelSelectorRequirement{{Key: "run", Operator: metav1.LabelSelectorOpExists}},
	}}}
	verdict := Of(live, &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Name: "web"}})
	if verdict.MayTouch() || strings.Contains(verdict.Reason, "set spec.selector") ||
		!strings.Contains(verdict.Reason, `cannot be adopted: its selector "run" has no matchLabels`) {
		t.Errorf("%+v", verdict)
	}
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
	if got := Of(live, &v1alpha1.Application{ObjectMeta: metav1.ObjectMeta{Name: "web"}}).Reason; got != want {
		t.Errorf("got %q, want %q", got, want)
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
				ObjectMeta: metav1.ObjectMeta{Name: "web"},
				Spec:       v1alpha1.ApplicationSpec{Port: new(int32(80)), PortName: c.portName},
			}
			live := &appsv1.Deployment{ObjectMeta: metav1.ObjectMeta{Name: "web"}, Spec: appsv1.DeploymentSpec{Selector: app.Selector()}}
			live.Spec.Template.Spec.Containers = []corev1.Container{{Name: c.container, Ports: []corev1.ContainerPort{{Name: c.livePort, ContainerPort: 80}}}}
			if c.hasConsent {
				live.Annotations = map[string]string{v1alpha1.AnnotationAdopt: "web"}
			}
			got := Of(live, app).Reason
			if !strings.Contains(got, c.want) || strings.Contains(got, "portName") != (c.want != "") {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
}
