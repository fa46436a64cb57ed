package childplan

import (
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/applyconfigurations"
	"k8s.io/client-go/kubernetes/scheme"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
)

func TestOnlyAStoppedDeploymentGetsAReleaseWhileItsCountConflicts(t *testing.T) {
	withArgument := func(argument string) release {
		return releaseOf(t, func(s *v1alpha1.ApplicationSpec) { s.Args, s.Replicas = []string{argument}, new(int32(2)) })
	}
	first, running, next := withArgument("first"), withArgument("running"), withArgument("next")
	patched := func(count int32, fields string) *appsv1.Deployment {
		live := running.live.DeepCopy()
		live.Spec.Replicas = &count
		live.ManagedFields = append(live.ManagedFields, owner("downscaler", metav1.ManagedFieldsOperationUpdate, fields))
		return live
	}
	const (
		count        = `{"f:spec":{"f:replicas":{}}}`
		countAndArgs = `{"f:spec":{"f:replicas":{},"f:template":{"f:spec":{"f:containers":{"k:{\"name\":\"app\"}":{"f:args":{}}}}}}}`
	)
	withoutArgs := patched(0, count)
	withoutArgs.Spec.Template.Spec.Containers[0].Args = nil
	unadopted := patched(0, count)
	unadopted.OwnerReferences = nil
	metav1.SetMetaDataAnnotation(&unadopted.ObjectMeta, v1alpha1.AnnotationAdopt, running.app.Name)

	for name, row := range map[string]struct {
		spec        release
		live        *appsv1.Deployment
		suffix      string
		wantApplied bool
	}{
		"a release at zero":           {spec: next, live: patched(0, count), wantApplied: true},
		"a release while a pod runs":  {spec: next, live: patched(1, count)},
		"a conflict on the pods":      {spec: next, live: patched(0, countAndArgs)},
		"a removal without a release": {spec: running, live: withoutArgs},
		"a release after a held undo": {spec: next, live: patched(0, count), suffix: undoneSuffix},
		"an adoption":                 {spec: next, live: unadopted},
	} {
		app := row.spec.app.DeepCopy()
		app.Status.ReleaseDigest = recorded(first, running) + row.suffix
		types := applyconfigurations.NewTypeConverter(scheme.Scheme)
		action, err := Decide(Input{App: app, Row: desired.Table[0], Types: types, Intent: row.spec.intent, Live: row.live})
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		if isApplied := len(action.Apply.Steps) > 0; isApplied != row.wantApplied {
			t.Errorf("%s: got applied %t, want %t", name, isApplied, row.wantApplied)
		}
		if len(action.Apply.Conflicts) == 0 {
			t.Errorf("%s: got no conflict, want one on the count", name)
		}
		for _, step := range action.Apply.Steps {
			if replicas, isSet := step.Value(desired.ReplicasPath); isSet {
				t.Errorf("%s: got an apply of %v replicas, want none", name, replicas)
			}
		}
	}
}
