package shortpath

import (
	"context"
	"testing"

	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	storev1 "example.com/store-operator/api/v1"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

// staleClient reads an earlier version of a Secret, or none if that is nil.
type staleClient struct {
	client.Client

	secret *corev1.Secret
}

func (c staleClient) Get(_ context.Context, key client.ObjectKey, object client.Object, _ ...client.GetOption) error {
	if c.secret == nil {
		return apierrors.NewNotFound(corev1.Resource("secrets"), key.Name)
	}
	c.secret.DeepCopyInto(object.(*corev1.Secret))
	return nil
}

// storeReader confirms the Stores of these tests, which are not in the cluster. The UID of each is its name.
type storeReader struct{ client.Reader }

func (storeReader) Get(_ context.Context, key client.ObjectKey, store client.Object, _ ...client.GetOption) error {
	store.SetUID(types.UID(key.Name))
	return nil
}

// errorOf drops the result, which is not empty after a failed apply.
func errorOf(_ ssa.Result, err error) error { return err }

func TestRecipesForSecretsLoseNoPassword(t *testing.T) {
	if testing.Short() {
		t.Skip("needs the binaries in KUBEBUILDER_ASSETS")
	}
	admin, _, _ := start(t)
	applierOf := func(c client.Client) *ssa.Applier {
		return &ssa.Applier{Client: c, APIReader: storeReader{}, FieldManager: "store-operator"}
	}
	applier := applierOf(admin)
	run := func(title, name string, steps func(g *WithT, store *storev1.Store, stored func() *corev1.Secret)) {
		t.Run(title, func(t *testing.T) {
			g, store := NewWithT(t), &storev1.Store{Namespace: "default", Name: name, UID: types.UID(name)}
			steps(g, store, func() *corev1.Secret {
				secret := &corev1.Secret{}
				g.Expect(admin.Get(t.Context(), client.ObjectKeyFromObject(store), secret)).To(Succeed())
				return secret
			})
		})
	}
	ctx, isConflict := t.Context(), MatchError(apierrors.IsConflict, "IsConflict")

	run("a derived URL always has the stored password", "derived", func(g *WithT, store *storev1.Store, stored func() *corev1.Secret) {
		// settle applies the recipe, and returns the password.
		settle := func() string {
			g.Expect(ApplyCredentials(ctx, applier, store)).To(HaveField("Action", ssa.Configured))
			g.Expect(ApplyCredentials(ctx, applier, store)).To(HaveField("Action", ssa.Unchanged))
			data := stored().Data
			g.Expect(string(data["url"])).To(Equal("redis://default:" + string(data["password"]) + "@derived"))
			return string(data["password"])
		}
		edit := func(data string) {
			g.Expect(admin.Patch(ctx, stored(), client.RawPatch(types.MergePatchType, []byte(`{"data":`+data+`}`)), client.FieldOwner("user"))).To(Succeed())
		}
		released := secretFor(store) // the previous release wrote no URL
		g.Expect(controllerutil.SetControllerReference(store, released, admin.Scheme())).To(Succeed())
		g.Expect(admin.Create(ctx, released, client.FieldOwner("manager"))).To(Succeed())
		g.Expect(errorOf(ApplyCredentials(ctx, applierOf(staleClient{admin, nil}), store))).To(isConflict)
		g.Expect(settle()).To(BeEquivalentTo(released.Data["password"]))

		edit(`{"password": "cm90YXRlZA=="}`)
		g.Expect(settle()).To(Equal("rotated"))

		edit(`{"password": null}`)
		withoutPassword := stored()
		generated := settle()
		g.Expect(generated).NotTo(BeElementOf("", "rotated"))
		g.Expect(errorOf(ApplyCredentials(ctx, applierOf(staleClient{admin, withoutPassword}), store))).To(isConflict)

		prune := ssa.Options{Prune: []client.ObjectList{&corev1.SecretList{}}, Spare: SpareSecret(store)}
		_, err := applier.ApplySet(ctx, store, nil, prune)
		g.Expect(err).NotTo(HaveOccurred())
		g.Expect(stored().Data).To(HaveKeyWithValue("password", []byte(generated)))
		prune.Spare = nil
		g.Expect(applier.ApplySet(ctx, store, nil, prune)).To(HaveField("Children", ConsistOf(HaveField("Action", ssa.Deleted))))
	})

	run("a user's Secret gets no owner and no write", "supplied", func(g *WithT, store *storev1.Store, stored func() *corev1.Secret) {
		g.Expect(admin.Create(ctx, secretFor(store), client.FieldOwner("user"))).To(Succeed())
		supplied := stored()
		g.Expect(errorOf(ApplyUnlessSupplied(ctx, applierOf(staleClient{admin, nil}), store))).To(isConflict)
		g.Expect(ApplyUnlessSupplied(ctx, applier, store)).To(HaveField("Action", ssa.Unchanged))
		g.Expect(errorOf(ApplyCredentials(ctx, applier, store))).To(MatchError(ContainSubstring("an adopted object is deleted with its owner")))
		g.Expect(stored()).To(Equal(supplied))

		g.Expect(admin.Delete(ctx, supplied)).To(Succeed())
		g.Expect(ApplyUnlessSupplied(ctx, applier, store)).To(HaveField("Action", ssa.Created))
		generated := stored()
		g.Expect(metav1.IsControlledBy(generated, store)).To(BeTrue())
		g.Expect(ApplyUnlessSupplied(ctx, applier, store)).To(HaveField("Action", ssa.Unchanged))
		g.Expect(stored()).To(Equal(generated))
	})
}
