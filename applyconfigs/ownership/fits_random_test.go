package ownership_test

import (
	"math/rand/v2"
	"testing"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/managedfields/managedfieldstest"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// TestFitsMethodAgreesWithCompareAndConflictsOnRandomObjects checks the fast path, Fits, against Compare and Conflicts.
// An object that fits must have no difference, no conflict and no foreign list item. Use -seed to generate other
// objects.
func TestFitsMethodAgreesWithCompareAndConflictsOnRandomObjects(t *testing.T) {
	const objects = 400
	fitting, changed := 0, 0
	for n := range objects {
		random := rand.New(rand.NewPCG(*seed, uint64(n)))
		live, config := randomDeployment(t, random)
		intent, err := ownership.NewIntent(builtInTypes, managedfields.Applier(us), deploymentOf(t, config))
		if err != nil {
			t.Fatal(err)
		}
		if !intent.Fits(live) {
			continue
		}
		fitting++
		examine(t, intent, live) // checks Fits against Compare and Conflicts
		for _, change := range changes {
			edited := live.DeepCopy()
			change(edited)
			examine(t, intent, edited)
			if differing, fits := intent.FitsBut(edited); fits && !differing.Empty() {
				changed++
			}
		}
		if hasItemsOfOthers(t, intent, live) {
			t.Errorf("the object fits, although other managers own further list items")
		}
		if t.Failed() {
			t.Fatalf("object %d, with the desired configuration:\n%s", n, config)
		}
	}
	if fitting < objects/10 || changed < objects/10 {
		t.Errorf("too few cases: %d of %d objects fit, and %d fit except for a value", fitting, objects, changed)
	}
}

// randomDeployment returns a Deployment after a random series of writes, and a desired configuration, which is usually
// the one that the operator applied last.
func randomDeployment(t *testing.T, random *rand.Rand) (*appsv1.Deployment, string) {
	t.Helper()
	fm := managedfieldstest.NewTestFieldManager(builtInTypes, appsv1.SchemeGroupVersion.WithKind("Deployment"))
	desired := randomConfig(random)
	apply := func(manager, config string) {
		if err := fm.Apply(deploymentOf(t, config), manager, true); err != nil {
			t.Fatal(err)
		}
	}
	for range random.IntN(3) {
		apply(pick(random, us, "gitops", "mesh"), randomConfig(random))
	}
	apply(us, desired)
	for range random.IntN(3) {
		if random.IntN(3) == 0 {
			apply(pick(random, "gitops", "mesh"), pick(random, desired, randomConfig(random)))
			continue
		}
		changed := typedOf(t, fm.Live())
		pick(random, changes...)(changed)
		content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(changed)
		if err != nil {
			t.Fatal(err)
		}
		if err := fm.Update(&unstructured.Unstructured{Object: content}, "kubectl"); err != nil {
			t.Fatal(err)
		}
	}
	live := typedOf(t, fm.Live())
	if random.IntN(3) == 0 {
		pick(random, changes...)(live) // a change that managedFields do not record, like a scale to zero
	}
	if random.IntN(5) == 0 {
		desired = randomConfig(random)
	}
	return live, desired
}

// changes are edits of a Deployment that the tests make without an apply.
var changes = []func(d *appsv1.Deployment){
	func(d *appsv1.Deployment) { d.Spec.Replicas = new(int32(0)) },
	func(d *appsv1.Deployment) { metav1.SetMetaDataLabel(&d.ObjectMeta, "note", "mine") },
	func(d *appsv1.Deployment) { delete(d.Labels, "app") },
	func(d *appsv1.Deployment) { d.Spec.Template.Spec.RestartPolicy = corev1.RestartPolicyAlways },
	func(d *appsv1.Deployment) { d.Spec.Template.Spec.Tolerations = nil },
	func(d *appsv1.Deployment) { d.Spec.Template.Spec.Volumes = []corev1.Volume{{Name: "more"}} },
	func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers = append(d.Spec.Template.Spec.Containers, corev1.Container{Name: "proxy", Image: "proxy"})
	},
	func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Image = "web:3" },
	func(d *appsv1.Deployment) { d.Spec.Template.Spec.Containers[0].Args = []string{"b", "a"} },
	func(d *appsv1.Deployment) {
		d.Spec.Template.Spec.Containers[0].Resources = corev1.ResourceRequirements{}
	},
	func(d *appsv1.Deployment) {
		env := d.Spec.Template.Spec.Containers[0].Env
		for i := range env {
			env[i], env[0] = env[0], env[i]
		}
	},
	func(d *appsv1.Deployment) {
		for i := range d.Spec.Template.Spec.Containers[0].Ports {
			d.Spec.Template.Spec.Containers[0].Ports[i].Protocol = corev1.ProtocolTCP
		}
	},
}

func typedOf(t *testing.T, object runtime.Object) *appsv1.Deployment {
	t.Helper()
	typed := &appsv1.Deployment{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.(*unstructured.Unstructured).Object, typed); err != nil {
		t.Fatal(err)
	}
	return typed
}

func deploymentOf(t *testing.T, config string) *unstructured.Unstructured {
	t.Helper()
	object := &unstructured.Unstructured{}
	if err := yaml.Unmarshal([]byte(config), &object.Object); err != nil {
		t.Fatal(err)
	}
	object.SetGroupVersionKind(appsv1.SchemeGroupVersion.WithKind("Deployment"))
	object.SetName("web")
	return object
}

// hasItemsOfOthers reports whether another manager owns a list item in the spec that the intent does not have.
func hasItemsOfOthers(t *testing.T, intent *ownership.Intent, live ownership.Object) (has bool) {
	t.Helper()
	foreign, err := intent.Foreign(live, nil)
	if err != nil {
		t.Fatal(err)
	}
	for _, entry := range foreign {
		entry.Fields.Iterate(func(path fieldpath.Path) {
			for n := range path {
				has = has || path[n].Key != nil && *path[0].FieldName == "spec" && !managedfields.Holds(intent.Fields(), path[:n+1])
			}
		})
	}
	return has
}
