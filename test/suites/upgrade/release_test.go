package upgrade

import (
	"bytes"
	"context"
	"maps"
	"os"
	"os/exec"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// repository is the root of the source tree.
var repository = filepath.Join("..", "..", "..")

var replicaSetKind = appsv1.SchemeGroupVersion.WithKind("ReplicaSet")

// storedKinds are the recorded kinds, owners first. ReplicaSets are the exception: a Deployment must find its earlier revisions when it
// is created, or it gives the current one the number 1.
var storedKinds = []schema.GroupVersionKind{
	corev1.SchemeGroupVersion.WithKind("ServiceAccount"),
	corev1.SchemeGroupVersion.WithKind("ConfigMap"),
	replicaSetKind,
	v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind),
	appsv1.SchemeGroupVersion.WithKind("Deployment"),
	corev1.SchemeGroupVersion.WithKind("Service"),
	autoscalingv2.SchemeGroupVersion.WithKind("HorizontalPodAutoscaler"),
	policyv1.SchemeGroupVersion.WithKind("PodDisruptionBudget"),
}

// restore creates the recorded objects with their status and managedFields, and waits until their pods run.
func (r release) restore(ctx context.Context) {
	GinkgoHelper()
	content, err := os.ReadFile(r.objects())
	Expect(err).NotTo(HaveOccurred())
	var recorded []*unstructured.Unstructured
	uids := map[types.UID]types.UID{}
	for line := range bytes.Lines(content) {
		for was, is := range uids { // in owner references and their managedFields
			line = bytes.ReplaceAll(line, []byte(was), []byte(is))
		}
		object := &unstructured.Unstructured{}
		Expect(object.UnmarshalJSON(line)).To(Succeed())
		if object.GroupVersionKind() == replicaSetKind {
			object.SetOwnerReferences(nil) // the Deployment adopts it
			create(ctx, object)
			continue
		}
		uids[object.GetUID()] = create(ctx, object.DeepCopy())
		recorded = append(recorded, object)
	}
	eventuallyRolledOut(ctx)
	for _, object := range recorded {
		if object.GetKind() == v1alpha1.Kind {
			restoreStatus(ctx, object)
		}
		patch := `[{"op": "replace", "path": "/metadata/managedFields", "value": ` + string(encode(object.GetManagedFields())) + `}]`
		Expect(env.Client.Patch(ctx, object, client.RawPatch(types.JSONPatchType, []byte(patch)))).To(Succeed())
	}
}

// create creates a recorded object and returns its new UID. Its generation starts again at 1.
func create(ctx context.Context, object *unstructured.Unstructured) types.UID {
	GinkgoHelper()
	createNamespace(ctx, object.GetNamespace())
	object.SetUID("")
	object.SetResourceVersion("")
	object.SetManagedFields(nil)
	Eventually(func(ctx context.Context) error { return env.Client.Create(ctx, object) }).WithContext(ctx).
		Should(Succeed(), "%s: a new CRD is served a moment after it is installed", object.GetName())
	return object.GetUID()
}

// restoreStatus writes the recorded status of an Application for generation 1. The history gets the current time, because the operator
// drops revisions that are older than the Deployment.
func restoreStatus(ctx context.Context, app *unstructured.Unstructured) {
	GinkgoHelper()
	status, _, err := unstructured.NestedMap(app.Object, "status")
	Expect(err).NotTo(HaveOccurred())
	status["observedGeneration"] = int64(1)
	conditions, _ := status["conditions"].([]any)
	for _, condition := range conditions {
		condition.(map[string]any)["observedGeneration"] = int64(1)
	}
	history, _ := status["history"].([]any)
	for _, revision := range history {
		maps.Copy(revision.(map[string]any), map[string]any{"generation": int64(1), "time": metav1.Now().ToUnstructured()})
	}
	patch := `[{"op": "add", "path": "/status", "value": ` + string(encode(status)) + `}]`
	Expect(env.Client.Status().Patch(ctx, app.DeepCopy(), client.RawPatch(types.JSONPatchType, []byte(patch)))).To(Succeed())
}

func createNamespace(ctx context.Context, name string) {
	GinkgoHelper()
	Expect(client.IgnoreAlreadyExists(env.Client.Create(ctx, &corev1.Namespace{Name: name}))).To(Succeed())
}

// kustomize builds a kustomization. It needs no cluster.
func kustomize(ctx context.Context, folder string) []byte {
	GinkgoHelper()
	kubectl, err := cluster.KubectlPath()
	Expect(err).NotTo(HaveOccurred())
	manifests, err := exec.CommandContext(ctx, kubectl, "kustomize", folder).Output()
	Expect(err).NotTo(HaveOccurred())
	return manifests
}
