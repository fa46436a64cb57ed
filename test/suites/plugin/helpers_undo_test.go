package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/util/sets"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// In the specs on kubectl rollout undo, the good release has the image a:1, and a bad release only adds fields to it.
const badArguments = "args: [--bad]"

// withFields returns the spec of the good release with further fields.
func withFields(fields ...string) string {
	return "{" + strings.Join(append([]string{"image: 'a:1'", "port: 8080", "expose: ClusterIP"}, fields...), ", ") + "}"
}

// givenBadRelease rolls out the good release, and then one with further fields. Both have the common fields.
func givenBadRelease(ctx context.Context, bad string, common ...string) {
	GinkgoHelper()
	releaseWorkingRevision(ctx, withFields(common...))
	releaseRevision(ctx, withFields(append(common, bad)...))
}

// givenUndo also undoes the bad release.
func givenUndo(ctx context.Context, bad string, common ...string) {
	GinkgoHelper()
	givenBadRelease(ctx, bad, common...)
	undoRollout(ctx)
	expectPods(ctx, v1alpha1.ReasonReleaseUndone, "a:1")
}

func undoRollout(ctx context.Context, flags ...string) {
	GinkgoHelper()
	mustKubectl(ctx, append([]string{"rollout", "undo", "deployment/web"}, flags...)...)
}

// syncedReason returns the reason of Synced, or "" if it is not for the current generation.
func syncedReason(ctx context.Context) string { return namedApp("web").syncedReason(ctx) }

func (a namedApp) syncedReason(ctx context.Context) string {
	app := a.read(ctx)
	condition := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced)
	if condition == nil || condition.ObservedGeneration != app.Generation {
		return ""
	}
	return condition.Reason
}

// expectPods waits until the rollout has ended with a reason of Synced, and all pods have the same summary.
func expectPods(ctx context.Context, reason, summary string) {
	GinkgoHelper()
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		deployment := theDeployment(ctx)
		g.Expect(deployment.Status.ObservedGeneration).To(Equal(deployment.Generation))
		g.Expect(deployment.Status.UpdatedReplicas).To(Equal(deployment.Status.Replicas))
		g.Expect(summarizePod(&deployment.Spec.Template.Spec)).To(Equal(summary), "the Deployment's template")
		g.Expect(podSummaries(ctx)).To(ConsistOf(summary))
		g.Expect(syncedReason(ctx)).To(Equal(reason))
	}).Should(Succeed())
}

func podSummaries(ctx context.Context) []string {
	pods := &corev1.PodList{}
	Expect(env.Client.List(ctx, pods, client.InNamespace(namespace))).To(Succeed())
	summaries := sets.New[string]()
	for i := range pods.Items {
		summaries.Insert(summarizePod(&pods.Items[i].Spec))
	}
	return sets.List(summaries)
}

// summarizePod lists the images of a pod, and the fields that the bad releases add, as in "a:1 --bad DEBUG probe".
func summarizePod(pod *corev1.PodSpec) string {
	var parts []string
	for _, container := range append(pod.Containers, pod.InitContainers...) {
		parts = append(parts, container.Image)
		parts = append(parts, container.Args...)
		for _, variable := range container.Env {
			parts = append(parts, variable.Name)
		}
		if container.LivenessProbe != nil {
			parts = append(parts, "probe")
		}
	}
	return strings.Join(parts, " ")
}

// sidecar returns the field of a spec for a sidecar with a port.
func sidecar(image string) string {
	return fmt.Sprintf("initContainers: [{name: proxy, image: '%s', restartPolicy: Always, ports: [{name: proxy, containerPort: 9000}]}]", image)
}

// whileOperatorIsStopped stops the operator, calls do, and starts the operator again.
func whileOperatorIsStopped(ctx context.Context, do func()) {
	GinkgoHelper()
	Expect(env.StopOperator()).To(Succeed())
	defer func() { Expect(env.StartOperator(context.WithoutCancel(ctx))).To(Succeed()) }() // later specs need it, also after a failure
	do()
}
