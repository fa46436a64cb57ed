package integration

import (
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

var _ = Describe("Without a hotfixPolicy, a hotfix of the Service's port", func() {
	const spec = "{image: registry.example/web:1, port: 8080, expose: ClusterIP, servicePort: %d}"

	BeforeEach(func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, 80))
		kubectl(ctx, "patch", "service/web", "--type=json", `--patch=[{"op": "replace", "path": "/spec/ports/0/port", "value": 81}]`)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict))
	})

	It("ends with the file, although somebody has edited another field of the Application", func(ctx SpecContext) {
		patchSpec(ctx, web, `"paused": false`)
		given(ctx, fmt.Sprintf(spec, 81))

		given(ctx, fmt.Sprintf(spec, 82))
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("Port", BeEquivalentTo(82))))
	})

	It("outlasts an edit of the Application, and the file's value after it", func(ctx SpecContext) {
		patchSpec(ctx, web, `"servicePort": 81`)
		eventuallySynced(ctx)

		patchSpec(ctx, web, `"servicePort": 80`)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict))
		Expect(mustGet(ctx, service).Spec.Ports).To(ConsistOf(HaveField("Port", BeEquivalentTo(81))))
	})
})
