package plugin

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// manifest returns the Application web with this spec, as YAML.
func manifest(spec string) string {
	return fmt.Sprintf(`{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: web, namespace: %s}, spec: %s}`, namespace, spec)
}

// applySpec applies the Application web with this spec, as the manager "author".
func applySpec(ctx context.Context, spec string) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, "author", namespace, manifest(spec))).To(Succeed())
}

// givenSynced applies the Application web with this spec, and waits until it is Synced.
func givenSynced(ctx context.Context, spec string) {
	GinkgoHelper()
	applySpec(ctx, spec)
	Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
}

// awaitConflicts waits until the operator has reported conflicts for the Application's current generation.
func awaitConflicts(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		app := theApplication(ctx)
		g.Expect(app.Status.ObservedGeneration).To(Equal(app.Generation))
		g.Expect(app.Status.Conflicts).NotTo(BeEmpty())
	}).Should(Succeed())
}

// synced returns the status of the Synced condition, or Unknown if it is not for the current generation.
func synced(ctx context.Context) metav1.ConditionStatus {
	app := theApplication(ctx)
	condition := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
	if condition == nil || condition.ObservedGeneration != app.Generation {
		return metav1.ConditionUnknown
	}
	return condition.Status
}

func theApplication(ctx context.Context) *v1alpha1.Application {
	GinkgoHelper()
	return get(ctx, &v1alpha1.Application{})
}

func theDeployment(ctx context.Context) *appsv1.Deployment {
	GinkgoHelper()
	return get(ctx, &appsv1.Deployment{})
}

func theService(ctx context.Context) *corev1.Service {
	GinkgoHelper()
	return get(ctx, &corev1.Service{})
}

// get reads the object named web, in the spec's namespace, into object and returns it.
func get[T client.Object](ctx context.Context, object T) T {
	GinkgoHelper()
	Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "web"}, object)).To(Succeed())
	return object
}

// edit sends a strategic merge patch as manager, as kubectl edit does.
func edit(ctx context.Context, manager string, object client.Object, patch string) {
	GinkgoHelper()
	Expect(env.StrategicMergeYAML(ctx, manager, object, patch)).To(Succeed())
}

// scale scales the Deployment through its subresource, as kubectl scale and autoscalers do.
func scale(ctx context.Context, manager string, replicas int32) {
	GinkgoHelper()
	scale := &autoscalingv1.Scale{Spec: autoscalingv1.ScaleSpec{Replicas: replicas}}
	Expect(env.Client.SubResource("scale").Update(ctx, theDeployment(ctx), client.WithSubResourceBody(scale),
		client.FieldOwner(manager))).To(Succeed())
}

// writeFile writes content to a temporary file that is removed after the spec, and returns its path.
func writeFile(content string) string {
	GinkgoHelper()
	path := filepath.Join(GinkgoT().TempDir(), "object.yaml")
	Expect(os.WriteFile(path, []byte(content), 0o600)).To(Succeed())
	return path
}
