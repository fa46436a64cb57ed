package plugin

import (
	"context"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	rbacv1 "k8s.io/api/rbac/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/podstatuses"
)

var _ = Describe("For pod statuses that a kubelet has recorded", withControllers, func() {
	It("the operator, wait and status name the same cause, and wait gives its advice once when it finds it and once in the failure", func(ctx SpecContext) {
		allow(ctx, "without-lists", rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get"}})

		// Each Application is named after its recording. They share the operator's grace period.
		specs := map[string]string{
			"wrong-command":       "command: [/nope]",
			"liveness-slow-start": "livenessProbe: {tcpSocket: {port: 80}}",
			"missing-volume-init": "initContainers: [{name: init, image: a}]",
			"sidecar-unready":     "initContainers: [{name: side, image: a, restartPolicy: Always}]",
		}
		for name, spec := range specs {
			applyNamed(ctx, name, "{image: '"+unpullableImage+"', "+spec+"}")
		}
		for name := range specs {
			givenFailingPod(ctx, name, name)
		}
		for name := range specs {
			cause := podstatuses.Cause(name)
			Eventually(ctx, func(ctx context.Context) (string, error) {
				app := &v1alpha1.Application{}
				err := env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, app)
				return app.Status.Message, err
			}).Should(HavePrefix("Pods are unavailable: " + cause))
			r := plugin(ctx, "wait", name, "--timeout=1s")
			Expect(r.stderr).To(MatchRegexp(`(?m)^pod %s-\S+: .*\Q%s\E$`, name, cause))
			_, advice, _ := strings.Cut(cause, ". ")
			Expect(strings.Count(r.stdout+r.stderr, advice)).To(Equal(2), name)
			Expect(r.stdout + r.stderr).NotTo(ContainSubstring("Pods are unavailable"))
			Expect(plugin(ctx, "wait", name, "--timeout=0", "--as=without-lists").stderr).To(ContainSubstring("Pods are unavailable: " + cause))
			Expect(plugin(ctx, "status", name, "--output=json").stdout).To(MatchRegexp(`"cause": ?"\Q%s\E"`, cause))
		}
	})
})
