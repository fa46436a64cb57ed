package plugin

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// namedApp is one of several Applications in the spec's namespace.
type namedApp string

func (a namedApp) meta() metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: namespace, Name: string(a)}
}

func (a namedApp) key() client.ObjectKey {
	return client.ObjectKey{Namespace: namespace, Name: string(a)}
}

func (a namedApp) read(ctx context.Context) *v1alpha1.Application {
	app := &v1alpha1.Application{}
	Expect(env.Client.Get(ctx, a.key(), app)).To(Succeed())
	return app
}

func (a namedApp) conflicts(ctx context.Context) []v1alpha1.FieldConflict {
	return a.read(ctx).Status.Conflicts
}

// apply applies a spec, and waits until the operator has handled it.
func (a namedApp) apply(ctx context.Context, spec string) {
	GinkgoHelper()
	named := strings.Replace(manifest(spec), "name: web", "name: "+string(a), 1)
	Expect(env.ApplyYAML(ctx, "author", namespace, named, client.ForceOwnership)).To(Succeed())
	Eventually(ctx, a.read).Should(HaveField("Status.ObservedGeneration", a.read(ctx).Generation), string(a))
}

// release is like apply, but expects the children to follow the spec.
func (a namedApp) release(ctx context.Context, spec string) {
	GinkgoHelper()
	a.apply(ctx, spec)
	status := a.read(ctx).Status
	Expect(meta.IsStatusConditionTrue(status.Conditions, v1alpha1.ConditionSynced)).To(BeTrue(), "%s: %s", a, status.Message)
}

func (a namedApp) children(ctx context.Context) childContent {
	deployment := &appsv1.Deployment{}
	Expect(env.Client.Get(ctx, a.key(), deployment)).To(Succeed())
	if a.read(ctx).Spec.Expose == "" {
		return childContent{Deployment: deployment.Spec}
	}

	service := &corev1.Service{}
	Expect(env.Client.Get(ctx, a.key(), service)).To(Succeed())
	service.Spec.ClusterIP, service.Spec.ClusterIPs = "", nil
	service.Spec.IPFamilyPolicy, service.Spec.IPFamilies = nil, nil
	service.Spec.HealthCheckNodePort, service.Spec.Ports[0].NodePort = 0, 0
	delete(service.Annotations, v1alpha1.AnnotationAdopt)
	return childContent{Deployment: deployment.Spec, Service: &service.Spec, ServiceAnnotations: service.Annotations}
}

func (a namedApp) createChildren(ctx context.Context, children childContent) {
	const creator = client.FieldOwner("kubectl-client-side-apply")
	adoptable := a.meta()
	adoptable.Annotations = map[string]string{v1alpha1.AnnotationAdopt: string(a)}
	deployment := &appsv1.Deployment{ObjectMeta: adoptable, Spec: children.Deployment}
	Expect(env.Client.Create(ctx, deployment.DeepCopy(), creator)).To(Succeed())
	if children.Service != nil {
		service := &corev1.Service{ObjectMeta: adoptable, Spec: *children.Service}
		Expect(env.Client.Create(ctx, service.DeepCopy(), creator)).To(Succeed())
	}
}

func (a namedApp) editChildren(ctx context.Context, children childContent) {
	sendJSONPatch(ctx, "kubectl-edit", &appsv1.Deployment{ObjectMeta: a.meta()}, setAt("/spec", children.Deployment))
	if children.Service != nil {
		sendJSONPatch(ctx, "kubectl-edit", &corev1.Service{ObjectMeta: a.meta()},
			setAt("/spec", children.Service), setAt("/metadata/annotations", children.ServiceAnnotations))
	}
}

// hotfix edits the children, and waits for a conflict in each.
func (a namedApp) hotfix(ctx context.Context, children childContent) {
	a.editChildren(ctx, children)
	Eventually(ctx, a.conflicts).Should(ContainElement(HaveField("Kind", "Deployment")), string(a))
	if children.Service != nil {
		Eventually(ctx, a.conflicts).Should(ContainElement(HaveField("Kind", "Service")), string(a))
	}
}

// childContent is the content of a Deployment and its Service, without allocated values.
type childContent struct {
	Deployment         appsv1.DeploymentSpec
	Service            *corev1.ServiceSpec
	ServiceAnnotations map[string]string
}

// setAt returns an operation of a JSON patch.
func setAt[T any](path string, value T) string {
	encoded, err := json.Marshal(value)
	Expect(err).NotTo(HaveOccurred())
	return fmt.Sprintf(`{"op": "replace", "path": %q, "value": %s}`, path, encoded)
}

func sendJSONPatch(ctx context.Context, manager client.FieldOwner, object client.Object, operations ...string) {
	GinkgoHelper()
	patch := "[" + strings.Join(operations, ", ") + "]"
	Expect(env.Client.Patch(ctx, object, client.RawPatch(types.JSONPatchType, []byte(patch)), manager)).To(Succeed())
}
