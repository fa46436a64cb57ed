package integration

import (
	"context"
	"fmt"
	"net/http"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

var _ = Describe("A Service update that the API server rejects", func() {
	It("blocks a Deployment update whose new pods the old Service would not reach", func(ctx SpecContext) {
		const spec = "{image: 'registry.example/web:%s', port: 8080, portName: %s, expose: LoadBalancer, service: {spec: {loadBalancerClass: example.com/%s}}}"
		given(ctx, fmt.Sprintf(spec, "1", "app", "a"))

		By("changing an immutable Service field and the port name")
		write(ctx, fmt.Sprintf(spec, "2", "http", "b"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid, And(
			ContainSubstring("Deployment web is not updated until the Service can follow"), ContainSubstring("loadBalancerClass"))))
		Consistently(ctx, deployment).Should(HaveField("Spec.Template.Spec.Containers", ConsistOf(HaveField("Image", "registry.example/web:1"))))

		By("changing only the image, which the invalid Service also blocks")
		write(ctx, fmt.Sprintf(spec, "2", "app", "b"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("Deployment web is not changed")))

		By("renaming the port again, then reverting the immutable field")
		write(ctx, fmt.Sprintf(spec, "3", "http", "b"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonInvalid,
			ContainSubstring("Deployment web is not updated")))
		given(ctx, fmt.Sprintf(spec, "3", "http", "a"))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers).To(ConsistOf(HaveField("Ports", ConsistOf(HaveField("Name", "http")))))
	})

	It("is applied after the Deployment once a quota allows it, and no conflict is reported meanwhile", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP}")
		setQuota := createQuota(ctx, "services.loadbalancers")
		Eventually(ctx, func(ctx context.Context) error {
			live := mustGet(ctx, service)
			live.Spec.Type = corev1.ServiceTypeLoadBalancer
			return env.Client.Update(ctx, live, client.DryRunAll)
		}).Should(MatchError(ContainSubstring("exceeded quota")))
		write(ctx, "{image: registry.example/web:2, port: 8080, portName: http, expose: LoadBalancer}")
		Eventually(ctx, application).Should(beForbidden("Service", "by quota few, which has too little left"))

		By("raising the quota")
		setQuota("5")
		eventuallySynced(ctx)
		sent, err := env.OperatorWrites(begin, cluster.InNamespace(namespace), cluster.WithCode(http.StatusOK), cluster.Except(cluster.Event.DryRun))
		Expect(err).NotTo(HaveOccurred())
		var changed []string
		for _, request := range sent {
			Expect(request.RequestBody()).NotTo(ContainSubstring(v1alpha1.ReasonFieldConflict))
			if request.ObjectRef.Resource != "applications" {
				changed = append(changed, request.ObjectRef.Resource)
			}
		}
		Expect(changed).To(Equal([]string{"deployments", "services"}))
	})
})
