package controller

import (
	"context"
	"encoding/json"
	"fmt"
	"testing"

	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	storev1 "example.com/store-operator/api/v1"
)

// testConfigurations checks that the pod template always names a ConfigMap that exists, and that has the released contents.
func testConfigurations(t *testing.T, setUp func(*testing.T, string) *fixture) {
	inZone := func(zone string) func(*storev1.StoreSpec) {
		return func(spec *storev1.StoreSpec) { spec.Config["TZ"] = zone }
	}
	running := func(t *testing.T, name string) (*fixture, *Reconciler) {
		f := setUp(t, name)
		r := NewReconciler(f.client, f.client)
		f.release(r, inZone("UTC"))
		return f, r
	}

	t.Run("waits while a quota refuses the ConfigMap", func(t *testing.T) {
		f, r := running(t, "limited")
		quota := forbidNewConfigMaps(f)
		edit(f, &storev1.Store{}, func(store *storev1.Store) { store.Spec.Config["TZ"] = "CET" })
		f.Expect(f.reconcile(r)).To(MatchError(ContainSubstring("exceeded quota")))
		f.Expect(configOfPods(f).Data["TZ"]).To(Equal("UTC"))
		f.Expect(f.synced().Message).To(ContainSubstring("also blocks StatefulSet"))

		f.Expect(f.client.Delete(t.Context(), quota)).To(Succeed())
		f.Eventually(f.reconcile).WithArguments(r).Should(Succeed())
		f.Expect(configOfPods(f).Data["TZ"]).To(Equal("CET"))
	})

	t.Run("lets the API server refuse an edit that the release would lose", func(t *testing.T) {
		f, r := running(t, "edited")
		edited := configOfPods(f)
		edited.Data["LANG"] = "de_DE"
		f.Expect(f.client.Update(t.Context(), edited)).To(MatchError(ContainSubstring("immutable")))
		f.release(r, inZone("CET"))
		f.Expect(configOfPods(f).Data["TZ"]).To(Equal("CET"))
	})

	t.Run("keeps the old ConfigMap while kubectl rollout undo can return to it", func(t *testing.T) {
		f, r := running(t, "reverted")
		before := get(f, &appsv1.StatefulSet{})
		revision := recordRevision(f)
		f.release(r, inZone("CET"))
		finishRollout(f)
		f.Expect(f.reconcile(r)).To(Succeed())

		edit(f, &appsv1.StatefulSet{}, func(sts *appsv1.StatefulSet) { sts.Spec.Template = before.Spec.Template })
		f.Expect(f.reconcile(r)).To(Succeed())
		f.Expect(configOfPods(f).Data["TZ"]).To(Equal("UTC"))

		// Reverting the Store ends that hotfix. The old ConfigMap goes with its revision.
		f.release(r, inZone("UTC"))
		f.release(r, inZone("EST"))
		finishRollout(f)
		f.Expect(f.client.Delete(t.Context(), revision)).To(Succeed())
		f.Expect(f.reconcile(r)).To(Succeed())
		f.Expect(configOfPods(f).Data["TZ"]).To(Equal("EST"))
		f.Expect(f.configs()).To(HaveLen(1))
	})
}

// recordRevision stores the current pod template as the StatefulSet controller does, which envtest does not run.
func recordRevision(f *fixture) *appsv1.ControllerRevision {
	f.t.Helper()
	sts := get(f, &appsv1.StatefulSet{})
	template, err := json.Marshal(struct {
		corev1.PodTemplateSpec
		Directive string `json:"$patch"`
	}{sts.Spec.Template, "replace"})
	f.Expect(err).NotTo(HaveOccurred())
	revision := &appsv1.ControllerRevision{
		GenerateName: sts.Name, Namespace: sts.Namespace, Labels: sts.Spec.Template.Labels,
		Data:     runtime.RawExtension{Raw: fmt.Appendf(nil, `{"spec": {"template": %s}}`, template)},
		Revision: sts.Generation,
	}
	f.Expect(controllerutil.SetControllerReference(sts, revision, f.client.Scheme())).To(Succeed())
	f.Expect(f.client.Create(f.t.Context(), revision)).To(Succeed())
	return revision
}

// configOfPods reads the ConfigMap that the pod template names.
func configOfPods(f *fixture) *corev1.ConfigMap {
	f.t.Helper()
	config := &corev1.ConfigMap{}
	key := client.ObjectKey{Namespace: f.key.Namespace, Name: f.container().EnvFrom[0].ConfigMapRef.Name}
	f.Expect(f.client.Get(f.t.Context(), key, config)).To(Succeed())
	return config
}

// forbidNewConfigMaps creates an exhausted quota. It fills in the status, because envtest runs no quota controller.
func forbidNewConfigMaps(f *fixture) *corev1.ResourceQuota {
	f.t.Helper()
	name := metav1.ObjectMeta{Name: "none", Namespace: f.key.Namespace}
	none := corev1.ResourceList{corev1.ResourceConfigMaps: resource.MustParse("0")}
	quota := &corev1.ResourceQuota{ObjectMeta: name, Spec: corev1.ResourceQuotaSpec{Hard: none}}
	f.Expect(f.client.Create(f.t.Context(), quota)).To(Succeed())
	f.t.Cleanup(func() { f.Expect(client.IgnoreNotFound(f.client.Delete(context.Background(), quota))).To(Succeed()) })
	quota.Status = corev1.ResourceQuotaStatus{Hard: none, Used: none}
	f.Expect(f.client.Status().Update(f.t.Context(), quota)).To(Succeed())
	f.Eventually(func() error {
		return f.client.Create(f.t.Context(), &corev1.ConfigMap{ObjectMeta: name}, client.DryRunAll)
	}).
		Should(MatchError(ContainSubstring("exceeded quota")))
	return quota
}
