package plugin

import (
	"context"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/suite"
)

// restoreLabel is on every object that Velero has restored.
const restoreLabel = "velero.io/restore-name"

// veleroOrder has the kinds of a workload in the order in which Velero 1.18 restores them.
var veleroOrder = []string{"Pod", "ReplicaSet", "Service", "Application", "Deployment", "HorizontalPodAutoscaler", "PodDisruptionBudget"}

// veleroBackup restores objects with the requests that Velero 1.18 sends.
type veleroBackup struct {
	objects []unstructured.Unstructured
	// includesStatus stands for --status-include-resources=applications.
	includesStatus bool
}

// backUpAndMove saves the workloads of the spec's namespace, deletes them, and gives the spec an empty namespace.
func backUpAndMove(ctx context.Context) *veleroBackup {
	GinkgoHelper()
	dump := kubectlInNamespace(ctx, "", "get", strings.Join(veleroOrder, ","), "--show-managed-fields", "--output=json")
	list := &unstructured.UnstructuredList{}
	Expect(list.UnmarshalJSON([]byte(dump))).To(Succeed())
	removeEverything(ctx)
	namespace = suite.CreateNamespace(ctx, env)
	mustKubectl(ctx, "wait", "serviceaccount/default", "--for=create")
	return &veleroBackup{objects: list.Items}
}

// restore restores the objects of some kinds. The operator gets the time to act on an Application before the next object arrives.
func (b *veleroBackup) restore(ctx context.Context, kinds ...string) {
	GinkgoHelper()
	for _, saved := range b.objects {
		if !slices.Contains(kinds, saved.GetKind()) || saved.GetDeletionTimestamp() != nil {
			continue
		}
		b.restoreObject(ctx, &saved)
		if saved.GetKind() == "Application" {
			Eventually(ctx, hasHandledRestoredApplication).Should(BeTrue())
		}
	}
}

// hasHandledRestoredApplication reports whether the operator has created the Deployment, or has reported that there is none.
func hasHandledRestoredApplication(ctx context.Context) bool {
	if env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "web"}, &appsv1.Deployment{}) == nil {
		return true
	}
	return synced(ctx) == metav1.ConditionFalse && theApplication(ctx).Status.DeploymentStatus == nil
}

func (b *veleroBackup) restoreObject(ctx context.Context, saved *unstructured.Unstructured) {
	GinkgoHelper()
	const velero = client.FieldOwner("velero-server")

	// Create the object, unless it exists.
	object := saved.DeepCopy()
	for _, path := range []string{
		"metadata.uid", "metadata.resourceVersion", "metadata.ownerReferences", "spec.clusterIP", "spec.clusterIPs", "status",
	} {
		unstructured.RemoveNestedField(object.Object, strings.Split(path, ".")...)
	}
	object.SetNamespace(namespace)
	object.SetLabels(labels.Merge(object.GetLabels(), labels.Set{"velero.io/backup-name": "nightly", restoreLabel: "nightly-1"}))
	err := env.Client.Create(ctx, object, velero)
	if apierrors.IsAlreadyExists(err) {
		return
	}
	Expect(err).NotTo(HaveOccurred())

	if b.includesStatus && saved.GetKind() == "Application" {
		Eventually(ctx, func() error {
			get(ctx, object).Object["status"] = saved.Object["status"]
			return env.Client.Status().Update(ctx, object, velero)
		}).Should(Succeed())
	}

	// The creation has made Velero the owner of all fields, so a later patch restores the former owners.
	created := object.DeepCopy()
	object.SetManagedFields(saved.GetManagedFields())
	Expect(env.Client.Patch(ctx, object, client.MergeFrom(created), velero)).To(Succeed())
}
