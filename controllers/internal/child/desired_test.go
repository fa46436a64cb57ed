package child

import (
	"strings"
	"testing"

	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

func desiredOf(t *testing.T, change func(*v1alpha1.Application)) *Desired {
	t.Helper()
	app := fixture.App()
	change(app)
	want, err := (&Intents{Types: applyconfigurations.NewTypeConverter(scheme.Scheme)}).Build(app)
	if err != nil {
		t.Fatal(err)
	}
	return want
}

// The digests cover content, not the generation, which repeats after an etcd restore.
func TestSpecDigestsCoverContentButNotGeneration(t *testing.T) {
	before := desiredOf(t, func(*v1alpha1.Application) {})
	for name, c := range map[string]struct {
		change                      func(*v1alpha1.Application)
		newSpec, newUnscaled, large bool
	}{
		"generation": {change: func(app *v1alpha1.Application) { app.Generation++ }},
		"paused":     {change: func(app *v1alpha1.Application) { app.Spec.Paused = true }},
		"replicas":   {change: func(app *v1alpha1.Application) { app.Spec.Replicas = new(int32(7)) }, newSpec: true},
		"expose":     {change: func(app *v1alpha1.Application) { app.Spec.Expose = "" }, newSpec: true, newUnscaled: true},
		"uid":        {change: func(app *v1alpha1.Application) { app.UID = "another" }, newSpec: true, newUnscaled: true},
		"namespace":  {change: func(app *v1alpha1.Application) { app.Namespace = "elsewhere" }, newSpec: true, newUnscaled: true},
		"name":       {change: func(app *v1alpha1.Application) { app.Name = "other" }, newSpec: true, newUnscaled: true},
		"long args": {
			change:  func(app *v1alpha1.Application) { app.Spec.Args = []string{strings.Repeat("x", largeSpec)} },
			newSpec: true, newUnscaled: true, large: true,
		},
	} {
		after := desiredOf(t, c.change)
		if newSpec, newUnscaled := after.spec != before.spec, after.specWithoutReplicas != before.specWithoutReplicas; newSpec != c.newSpec ||
			newUnscaled != c.newUnscaled {
			t.Errorf("%s: spec changed: %t, specWithoutReplicas changed: %t", name, newSpec, newUnscaled)
		}
		if after.IsLarge() != c.large {
			t.Errorf("%s: large is %t", name, after.IsLarge())
		}
	}
}
