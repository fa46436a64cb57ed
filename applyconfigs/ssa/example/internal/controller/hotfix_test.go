package controller

import (
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	storev1 "example.com/store-operator/api/v1"
)

// testHotfixes checks that a change by hand stays until it has ended, and then blocks no release.
func testHotfixes(t *testing.T, setUp func(*testing.T, string) *fixture, operator *rest.Config) {
	for name, end := range map[string]func(*fixture, *Reconciler){
		"undone": func(f *fixture, _ *Reconciler) { setImage(f, "store:1") },
		"copied": func(f *fixture, r *Reconciler) { f.release(r, withImage("store:fix")) },
		"replaced": func(f *fixture, r *Reconciler) {
			f.release(r, withImage("store:2"))
			f.Expect(f.container().Image).To(Equal("store:fix"))
			setImage(f, "store:2")
		},
	} {
		t.Run("keeps an image, and releases again once it is "+name, func(t *testing.T) {
			f, r := firstRelease(setUp(t, name))
			setImage(f, "store:fix")
			f.Expect(f.reconcile(r)).To(Succeed())
			f.Expect(f.container().Image).To(Equal("store:fix"))
			f.Expect(f.synced().Message).To(ContainSubstring("To keep a value"))

			end(f, r)
			f.Expect(f.reconcile(r)).To(Succeed())
			f.release(r, withImage("store:3"))
			f.Expect(f.container().Image).To(Equal("store:3"))
		})
	}

	for name, count := range map[string]int32{"up": 5, "to-zero": 0} {
		t.Run("keeps a scale "+name+", and releases again once it is undone", func(t *testing.T) {
			f, r := firstRelease(setUp(t, "scaled-"+name))
			scale(f, count)
			f.Expect(f.reconcile(r)).To(Succeed())
			f.Expect(*get(f, &appsv1.StatefulSet{}).Spec.Replicas).To(Equal(count))

			scale(f, 3)
			f.Expect(f.reconcile(r)).To(Succeed())
			f.release(r, func(spec *storev1.StoreSpec) { spec.Replicas = 4 })
			f.Expect(*get(f, &appsv1.StatefulSet{}).Spec.Replicas).To(BeEquivalentTo(4))
		})
	}

	t.Run("releases beside a rotated password and an edited Service, and keeps both", func(t *testing.T) {
		f, r := firstRelease(setUp(t, "rotated"))
		edit(f, &corev1.Secret{}, func(secret *corev1.Secret) { secret.Data[passwordKey] = []byte("rotated") })
		edit(f, &corev1.Service{}, func(service *corev1.Service) { service.Spec.Selector["role"] = "primary" })
		f.Expect(f.reconcile(r)).To(Succeed())
		f.release(r, withImage("store:2"))
		f.Expect(f.container().Image).To(Equal("store:2"))
		f.Expect(f.password()).To(Equal("rotated"))
		f.Expect(get(f, &corev1.Service{}).Spec.Selector).To(HaveKey("role"))
	})

	t.Run("keeps a return to the image of an outdated Store in the cache", func(t *testing.T) {
		f, r := firstRelease(setUp(t, "outdated"))
		f.Expect(r.SetupWithManager(newManager(f, operator, logr.Discard()))).To(Succeed())
		cached := get(f, &storev1.Store{})
		f.release(r, withImage("store:bad"))
		setImage(f, "store:1")

		f.Expect(r.Reconcile(t.Context(), cached)).To(HaveField("RequeueAfter", Not(BeZero())))
		f.Expect(f.reconcile(r)).To(Succeed())
		f.Expect(f.container().Image).To(Equal("store:1"))
	})
}

// firstRelease releases the image store:1.
func firstRelease(f *fixture) (*fixture, *Reconciler) {
	f.t.Helper()
	r := NewReconciler(f.client, f.client)
	f.release(r, withImage("store:1"))
	return f, r
}

func withImage(image string) func(*storev1.StoreSpec) {
	return func(spec *storev1.StoreSpec) { spec.Image = image }
}

func setImage(f *fixture, image string) {
	f.t.Helper()
	edit(f, &appsv1.StatefulSet{}, func(sts *appsv1.StatefulSet) { sts.Spec.Template.Spec.Containers[0].Image = image })
}

// scale changes the replica count as kubectl scale does.
func scale(f *fixture, count int32) {
	f.t.Helper()
	body := client.WithSubResourceBody(&autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: count}})
	f.Expect(f.client.SubResource("scale").Update(f.t.Context(), get(f, &appsv1.StatefulSet{}), body, client.FieldOwner("kubectl"))).To(Succeed())
}
