package upgrade

import (
	"context"
	"fmt"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	eventsv1 "k8s.io/api/events/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/harness"
)

// Once a CRD drops an API version, every apply fails for objects whose managedFields still refer to that version
// (https://github.com/kubernetes/kubernetes/issues/111937).
var _ = Describe("When the CRD drops an API version, the operator", Ordered, func() {
	const (
		older = "v1alpha0"
		newer = "v1alpha1"
	)
	var namespace string

	// applyAtVersion applies an Application as a GitOps tool, and its finalizer and status as the operator, all at one
	// API version.
	applyAtVersion := func(ctx context.Context, version, name, image string) error {
		if err := env.ApplyYAML(ctx, "gitops", namespace, manifest(version, name, image)); err != nil {
			return err
		}
		finalizer := fmt.Sprintf("{apiVersion: %s/%s, kind: %s, metadata: {name: %s, finalizers: [%s]}}",
			v1alpha1.GroupName, version, v1alpha1.Kind, name, v1alpha1.Finalizer)
		if err := env.ApplyYAML(ctx, v1alpha1.FieldManagerFinalizer, namespace, finalizer); err != nil {
			return err
		}
		status := &unstructured.Unstructured{Object: map[string]any{
			"apiVersion": v1alpha1.GroupName + "/" + version, "kind": v1alpha1.Kind,
			"metadata": map[string]any{"name": name, "namespace": namespace},
			"status":   map[string]any{"message": "written at " + version},
		}}
		return env.Client.Status().Apply(ctx, client.ApplyConfigurationFromUnstructured(status), client.FieldOwner(v1alpha1.FieldManagerStatus))
	}

	BeforeAll(func(ctx SpecContext) {
		start(ctx, harness.Options{})
		var err error
		namespace, err = env.CreateNamespace(ctx)
		Expect(err).NotTo(HaveOccurred())
		By("serving two versions, and applying Applications at the older one")
		changeVersions(ctx, func(versions []apiextensionsv1.CustomResourceDefinitionVersion) []apiextensionsv1.CustomResourceDefinitionVersion {
			added := versions[0].DeepCopy()
			added.Name, added.Storage = older, false
			return append(versions, *added)
		})
		for _, name := range []string{"moved", "forgotten", "deleted"} {
			Eventually(applyAtVersion).WithContext(ctx).WithArguments(older, name, "registry.example/web:1").Should(Succeed())
		}
	})

	It("keeps applying, because it has already moved its managedFields entries to the new version", func(ctx SpecContext) {
		Expect(env.ApplyYAML(ctx, "gitops", namespace, manifest(newer, "moved", "registry.example/web:1"))).To(Succeed())
		env.KillOperator() // in case an earlier attempt left one running
		Expect(env.StartOperator(ctx)).To(Succeed())
		for _, name := range []string{"moved", "forgotten", "deleted"} {
			Eventually(versionsOf).WithContext(ctx).WithArguments(namespace, name).Should(And(
				HaveKeyWithValue(v1alpha1.FieldManagerFinalizer, v1alpha1.GroupName+"/"+newer),
				HaveKeyWithValue(v1alpha1.FieldManagerStatus, v1alpha1.GroupName+"/"+newer)), name)
		}
		Expect(versionsOf(ctx, namespace, "forgotten")).To(HaveKeyWithValue("gitops", v1alpha1.GroupName+"/"+older),
			"the operator should not modify other managers' entries")

		By("dropping the older version")
		changeVersions(ctx, func(versions []apiextensionsv1.CustomResourceDefinitionVersion) []apiextensionsv1.CustomResourceDefinitionVersion {
			return versions[:1]
		})
		Eventually(func(ctx context.Context) error {
			// Use a dry run: while the version is still served, a real write would put it back into managedFields.
			return env.ApplyYAML(ctx, "gitops", namespace, manifest(older, "moved", "registry.example/web:1"), client.DryRunAll)
		}).WithContext(ctx).Should(MatchError(apierrors.IsNotFound, "is not served"))
		Expect(env.ApplyYAML(ctx, "gitops", namespace, manifest(newer, "moved", "registry.example/web:2"))).To(Succeed())
		Eventually(func(ctx context.Context) (unseen int64, err error) {
			app, err := read(ctx, namespace, "moved")
			return app.Generation - app.Status.ObservedGeneration, err
		}).WithContext(ctx).Should(BeZero())
	})

	It("still completes the deletion of an Application that was written at the dropped version", func(ctx SpecContext) {
		app, err := read(ctx, namespace, "deleted")
		Expect(err).NotTo(HaveOccurred())
		Expect(env.Client.Delete(ctx, app)).To(Succeed())
		Eventually(func(ctx context.Context) error { return env.Client.Get(ctx, client.ObjectKeyFromObject(app), app) }).WithContext(ctx).
			Should(MatchError(apierrors.IsNotFound, "is gone"))
		orphan := child(namespace, "deleted")
		Expect(env.Client.Get(ctx, client.ObjectKeyFromObject(orphan), orphan)).To(Succeed())
		Expect(orphan.OwnerReferences).To(BeEmpty())
	})
})

func manifest(version, name, image string) string {
	return fmt.Sprintf("{apiVersion: %s/%s, kind: %s, metadata: {name: %s}, spec: {image: %q, replicas: 1, deletionPolicy: Orphan}}",
		v1alpha1.GroupName, version, v1alpha1.Kind, name, image)
}

// changeVersions replaces spec.versions of the Application CRD with the result of change.
func changeVersions(ctx context.Context, change func([]apiextensionsv1.CustomResourceDefinitionVersion) []apiextensionsv1.CustomResourceDefinitionVersion) {
	GinkgoHelper()
	Expect(apiextensionsv1.AddToScheme(env.Client.Scheme())).To(Succeed())
	crd := &apiextensionsv1.CustomResourceDefinition{}
	Expect(env.Client.Get(ctx, client.ObjectKey{Name: v1alpha1.Resource + "." + v1alpha1.GroupName}, crd)).To(Succeed())

	// An update could conflict, because the API server keeps writing the status of a new CRD.
	patch := client.MergeFrom(crd.DeepCopy())
	crd.Spec.Versions = change(crd.Spec.Versions)
	Expect(env.Client.Patch(ctx, crd, patch)).To(Succeed())
}

func read(ctx context.Context, namespace, name string) (*v1alpha1.Application, error) {
	app := &v1alpha1.Application{}
	return app, env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, app)
}

// versionsOf returns the API version of each manager's entry in an Application's managedFields.
func versionsOf(ctx context.Context, namespace, name string) (map[string]string, error) {
	app, err := read(ctx, namespace, name)
	versions := map[string]string{}
	for _, entry := range app.ManagedFields {
		versions[entry.Manager] = entry.APIVersion
	}
	return versions, err
}

// notes returns the notes of an Application's Events that have the given reason.
func notes(ctx context.Context, namespace, name, reason string) ([]string, error) {
	events, err := eventsAbout(ctx, namespace, name, reason)
	var notes []string
	for i := range events {
		notes = append(notes, events[i].Note)
	}
	return notes, err
}

func eventsAbout(ctx context.Context, namespace, name, reason string) ([]eventsv1.Event, error) {
	list := &eventsv1.EventList{}
	err := env.Client.List(ctx, list, client.InNamespace(namespace))
	return slices.DeleteFunc(list.Items, func(e eventsv1.Event) bool { return e.Regarding.Name != name || e.Reason != reason }), err
}
