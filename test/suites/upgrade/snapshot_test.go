package upgrade

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// workload is an Application with its children and pods. A child that does not exist is nil.
type workload struct {
	app        *v1alpha1.Application
	deployment *appsv1.Deployment
	service    *corev1.Service
	pods       []types.UID
}

func (w *workload) condition(name string) metav1.Condition {
	if c := meta.FindStatusCondition(w.app.Status.Conditions, name); c != nil && c.ObservedGeneration == w.app.Generation {
		return *c
	}
	return metav1.Condition{}
}

func (w *workload) isReady() bool {
	return w.condition(v1alpha1.ConditionReady).Status == metav1.ConditionTrue
}

// isRolledOut reports whether the Deployment, if there is one, runs exactly the pods of its template.
func (w *workload) isRolledOut() bool {
	if w.deployment == nil {
		return true
	}
	status, replicas := w.deployment.Status, *w.deployment.Spec.Replicas
	return status.ObservedGeneration == w.deployment.Generation && len(w.pods) == int(replicas) &&
		status.Replicas == replicas && status.UpdatedReplicas == replicas && status.AvailableReplicas == replicas
}

// snapshot returns the workloads of all namespaces.
func snapshot(ctx context.Context) map[client.ObjectKey]*workload {
	GinkgoHelper()
	apps, deployments, services, pods := &v1alpha1.ApplicationList{}, &appsv1.DeploymentList{}, &corev1.ServiceList{}, &corev1.PodList{}
	for _, list := range []client.ObjectList{apps, deployments, services, pods} {
		Expect(env.Client.List(ctx, list)).To(Succeed())
	}
	all := map[client.ObjectKey]*workload{}
	for i := range apps.Items {
		all[client.ObjectKeyFromObject(&apps.Items[i])] = &workload{app: &apps.Items[i]}
	}
	for i := range services.Items {
		key := client.ObjectKeyFromObject(&services.Items[i])
		if owner := metav1.GetControllerOf(&services.Items[i]); owner != nil { // spec.serviceName gives the Service another name
			key.Name = owner.Name
		}
		if w := all[key]; w != nil {
			w.service = &services.Items[i]
		}
	}
	for i := range deployments.Items {
		w := all[client.ObjectKeyFromObject(&deployments.Items[i])]
		if w == nil {
			continue
		}
		w.deployment = &deployments.Items[i]
		selector := labels.SelectorFromSet(w.deployment.Spec.Selector.MatchLabels)
		for j := range pods.Items {
			if pod := &pods.Items[j]; pod.Namespace == w.app.Namespace && selector.Matches(labels.Set(pod.Labels)) {
				w.pods = append(w.pods, pod.UID)
			}
		}
	}
	return all
}

// eventuallyAll waits until every workload meets a condition.
func eventuallyAll(ctx context.Context, description string, meets func(*workload) bool) {
	GinkgoHelper()
	Eventually(func(ctx context.Context) (pending []string) {
		for key, w := range snapshot(ctx) {
			if !meets(w) {
				pending = append(pending, key.String()+": "+w.app.Status.Message)
			}
		}
		return pending
	}).WithContext(ctx).WithPolling(quiet/6).Should(BeEmpty(), description)
}

func eventuallyRolledOut(ctx context.Context) {
	GinkgoHelper()
	eventuallyAll(ctx, "all Deployments should roll out", (*workload).isRolledOut)
}

// eventuallySettled waits until every Application's status is for its current generation, all rollouts are complete,
// and the operator is idle.
func eventuallySettled(ctx context.Context) {
	GinkgoHelper()
	eventuallyAll(ctx, "every status should be up to date", func(w *workload) bool { return w.app.Status.ObservedGeneration == w.app.Generation })
	eventuallyRolledOut(ctx)
	eventuallyAtRest(ctx)
}
