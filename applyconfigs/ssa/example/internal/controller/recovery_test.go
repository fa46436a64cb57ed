package controller

import (
	"strings"
	"testing"

	"github.com/go-logr/logr"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"

	storev1 "example.com/store-operator/api/v1"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

const (
	createSecret = "kubectl create secret generic sessions --from-literal="
	andReplace   = " --dry-run=client --output yaml | kubectl replace --filename -"
)

// testReplacedChildren checks the children that have lost their owner reference, or never had one.
func testReplacedChildren(t *testing.T, setUp func(*testing.T, string) *fixture, operator *rest.Config, shell terminal) {
	restoreReference := documentedCommand(t, "After `kubectl replace`")

	t.Run("releases beside a replaced Secret, and does not adopt it", func(t *testing.T) {
		f, r := firstRelease(setUp(t, "new-password"))
		shell.run(f, createSecret+"password=new"+andReplace)
		f.expectRelease(r, "store:2")
		f.Expect(f.client.Delete(t.Context(), get(f, &appsv1.StatefulSet{}))).To(Succeed())
		f.expectRelease(r, "store:2")
		f.Expect(f.password()).To(Equal("new"))
		f.Expect(get(f, &corev1.Secret{}).OwnerReferences).To(BeEmpty())

		shell.run(f, strings.Replace(restoreReference, "service/", "secret/", 1))
		f.expectRelease(r, "store:3")
		f.Expect(f.password()).To(Equal("new"))
	})

	for name, change := range map[string]string{
		"no-password": createSecret + "token=new" + andReplace,
		"another-controller": "kubectl patch secret/sessions --type merge --patch " +
			"'metadata: {ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: vault, uid: other, controller: true}]}'",
	} {
		t.Run("holds a release back while the Secret has "+name, func(t *testing.T) {
			f, r := firstRelease(setUp(t, name))
			shell.run(f, change)
			edit(f, &storev1.Store{}, func(store *storev1.Store) { store.Spec.Image = "store:2" })
			f.Expect(f.reconcile(r)).To(MatchError(ssa.ErrNotControlled))
			f.Expect(f.container().Image).To(Equal("store:1"))

			shell.run(f, createSecret+"password=new"+andReplace)
			f.expectRelease(r, "store:2")
		})
	}

	t.Run("starts no pod of a new Store with an unrelated Secret", func(t *testing.T) {
		f := setUp(t, "unrelated")
		shell.run(f, createSecret+"password=theirs")
		before := get(f, &corev1.Secret{})
		for range 2 { // the second reconcile sees the status of the first
			f.Expect(f.reconcile(NewReconciler(f.client, f.client))).To(MatchError(ssa.ErrNotControlled))
		}
		f.Expect(f.client.Get(t.Context(), f.key, &appsv1.StatefulSet{})).To(MatchError(apierrors.IsNotFound, "IsNotFound"))
		f.Expect(get(f, &corev1.Secret{})).To(Equal(before))
		f.Expect(f.synced().Message).To(ContainSubstring("only if this resource has created the object"))
		f.Expect(f.client.Delete(t.Context(), get(f, &storev1.Store{}))).To(Succeed()) // later tests expect no failing Store
	})

	t.Run("names the owner reference of a replaced Service, and releases once it is restored", func(t *testing.T) {
		f, r := firstRelease(setUp(t, "new-service"))
		before := get(f, &corev1.Service{})
		f.Expect(shell.try(f, strings.Replace(restoreReference, "store/sessions", "store/misspelt", 1))).NotTo(Succeed())
		f.Expect(get(f, &corev1.Service{})).To(Equal(before))

		shell.run(f, `echo '{apiVersion: v1, kind: Service, metadata: {name: sessions}, spec: {clusterIP: None, ports: [{port: 6379}]}}' |
			kubectl replace --filename -`)
		adviseReference := And(ContainSubstring("ownerReferences"), Not(ContainSubstring("delete it")))
		f.Expect(f.reconcile(r)).To(MatchError(adviseReference))
		f.Expect(f.synced().Message).To(adviseReference)

		shell.run(f, restoreReference)
		f.expectRelease(r, "store:2")
		f.Expect(get(f, &corev1.Service{})).To(And(HaveField("UID", before.UID), HaveField("Spec", before.Spec)))
	})

	t.Run("notices the deletion of a replaced Secret", func(t *testing.T) {
		f, _ := firstRelease(setUp(t, "watched"))
		shell.run(f, createSecret+"password=new"+andReplace)
		mgr, _ := startManager(f, operator, logr.Discard())
		f.Expect(NewReconciler(mgr.GetClient(), mgr.GetAPIReader()).SetupWithManager(mgr)).To(Succeed())
		setReadyReplicas(f, 1)
		f.Eventually(func() int32 { return get(f, &storev1.Store{}).Status.ReadyReplicas }).Should(BeEquivalentTo(1))

		shell.run(f, "kubectl delete secret/sessions --wait=false")
		f.Eventually(func() error { return f.client.Get(t.Context(), f.key, &corev1.Secret{}) }).Should(Succeed())
	})
}

// testLastingConflicts checks the hotfixes that an undo of one field does not end.
func testLastingConflicts(t *testing.T, setUp func(*testing.T, string) *fixture, shell terminal) {
	removeManager := documentedCommand(t, "Ending a conflict by removing its manager")

	t.Run("releases after a server-side hotfix once its manager is removed", func(t *testing.T) {
		f, r := firstRelease(setUp(t, "server-side"))
		shell.run(f, "kubectl get statefulset/sessions --output yaml | sed s/store:1/store:fix/ | kubectl apply --server-side --force-conflicts -f -")
		scale(f, 5) // a second entry of the same manager
		f.release(r, withImage("store:2"))
		f.Expect(f.synced().Message).To(ContainSubstring("volumeClaimTemplates"))
		hotfixed := get(f, &appsv1.StatefulSet{})

		shell.run(f, removeManager)
		f.Expect(get(f, &appsv1.StatefulSet{}).Spec).To(Equal(hotfixed.Spec), "the command should change no value")
		f.Expect(get(f, &appsv1.StatefulSet{}).ManagedFields).To(ConsistOf(HaveField("Manager", fieldManager)))
		shell.run(f, removeManager)
		f.expectRelease(r, "store:2")
		f.expectRelease(r, "store:3")
	})

	for name, end := range map[string]func(*fixture, *Reconciler, storev1.StoreSpec){
		"earlier-manifest": func(f *fixture, r *Reconciler, earlier storev1.StoreSpec) {
			f.release(r, func(spec *storev1.StoreSpec) { *spec = earlier })
		},
		"removed-manager": func(f *fixture, _ *Reconciler, _ storev1.StoreSpec) { shell.run(f, removeManager) },
	} {
		t.Run("releases a fix after kubectl rollout undo and the "+name, func(t *testing.T) {
			inCET := func(image string) func(*storev1.StoreSpec) {
				return func(spec *storev1.StoreSpec) {
					spec.Image = image
					spec.Config = map[string]string{"TZ": "CET"}
				}
			}
			f, r := firstRelease(setUp(t, name))
			earlier := get(f, &storev1.Store{}).Spec
			recordRevision(f)
			f.release(r, inCET("store:bad"))
			recordRevision(f)
			shell.run(f, "kubectl rollout undo statefulset/sessions")
			undone := get(f, &appsv1.StatefulSet{})
			f.release(r, inCET("store:fix"))
			f.Expect(f.container().Image).To(Equal("store:1"))
			f.Expect(f.synced().Message).To(ContainSubstring("whole earlier manifest"))

			end(f, r, earlier)
			f.release(r, inCET("store:fix"))
			f.Expect(f.container().Image).To(Equal("store:fix"))
			f.Expect(configOfPods(f).Data["TZ"]).To(Equal("CET"))
			f.Expect(get(f, &appsv1.StatefulSet{}).Generation).To(Equal(undone.Generation+1), "no other pods should start in between")
			f.expectRelease(r, "store:3")
		})
	}
}

// expectRelease releases an image, and checks that it arrives.
func (f *fixture) expectRelease(r *Reconciler, image string) {
	f.t.Helper()
	f.release(r, withImage(image))
	f.Expect(f.container().Image).To(Equal(image))
	f.Expect(f.synced()).To(HaveField("Status", metav1.ConditionTrue))
}
