package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// everyKind is a format string for one object of each kind that an import adopts. Its argument is further metadata of each.
const everyKind = workload + `---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web%[1]s}
spec: {maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web%[1]s}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
`

var _ = Describe("If a server-side apply has claimed an empty map of labels or annotations", withControllers, func() {
	applyEveryKind := func(ctx context.Context, manager, metadata string) {
		GinkgoHelper()
		applyAs(ctx, []string{serverSide, "--field-manager=" + manager}, fmt.Sprintf(everyKind, metadata))
		awaitTwoReplicas(ctx)
	}

	DescribeTable("an import adopts each kind as it does without that map, and replaces no pod", func(ctx SpecContext, manager, metadata string) {
		applyEveryKind(ctx, manager, "")
		usual := plugin(ctx, "import", "web")
		applyEveryKind(ctx, manager, metadata)
		pods := podUIDs(ctx)
		claims := theService(ctx).ManagedFields

		preview := plugin(ctx, "import", "web")
		Expect(preview.stdout).To(Equal(usual.stdout))
		Expect(preview.stderr).To(Equal(usual.stderr))
		Expect(pluginWithInput(ctx, "n\n", "import", "web", "--adopt", asKubectl).stderr).To(ContainSubstring("Proceed?"))
		Expect(theService(ctx).ManagedFields).To(Equal(claims), "nothing may change before the confirmation")

		file := succeeds(ctx, "import", "web", "--adopt", "--yes", asKubectl)
		awaitRollout(ctx)
		Expect(theApplication(ctx).Status.Conflicts).To(BeEmpty())
		Expect(podUIDs(ctx)).To(ConsistOf(pods))
		releaseFile(ctx, file, 2, 2)
	},
		Entry("labels from kubectl", "kubectl", ", labels: {}"),
		Entry("annotations from Argo CD, whose objects get keep annotations", "argocd-controller", ", annotations: {}"),
		Entry("both maps from Argo CD", "argocd-controller", ", labels: {}, annotations: {}"),
	)

	DescribeTable("an adoption that has stopped at that claim is finished by", func(ctx SpecContext, args ...string) {
		applyEveryKind(ctx, "kubectl", "")
		file := succeeds(ctx, "import", "web")
		applyEveryKind(ctx, "kubectl", ", labels: {}")
		pods := podUIDs(ctx)
		kubectlSucceedsHere(ctx, "annotate", "deployment,service,hpa,pdb", "web", "application.mycompany.io/adopt=web")
		applyAs(ctx, nil, file)
		Eventually(ctx, theApplication).Should(HaveField("Status.Conflicts", ContainElement(HaveField("Field", ".metadata.labels"))))

		succeeds(ctx, args...)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(podUIDs(ctx)).To(ConsistOf(pods))
		releaseFile(ctx, file, 2, 2)
	},
		Entry("import", "import", "web", "--adopt", "--yes"),
		Entry("adopt", "adopt", "web", "--yes"),
	)

	It("a repeated import takes the fields of an adopted object back, without a second consent", func(ctx SpecContext) {
		applyEveryKind(ctx, "kubectl", ", annotations: {}")
		succeeds(ctx, "import", "web", "--adopt", "--yes")
		applyEveryKind(ctx, "kubectl", ", annotations: {}")

		repeated := plugin(ctx, "import", "web", "--adopt", "--yes")
		Expect(repeated.code).To(BeZero(), repeated.stderr)
		Expect(repeated.stderr).To(And(ContainSubstring("Take the fields from kubectl"), Not(ContainSubstring("Annotate"))))
	})

	It("an import still stops at a value that differs", func(ctx SpecContext) {
		applyEveryKind(ctx, "kubectl", ", labels: {}")
		edited := strings.Replace(fmt.Sprintf(workload, ""), "image: a:1", "image: a:2", 1)

		refused := plugin(ctx, "import", "--filename="+writeFile(edited), "--adopt", "--yes")
		Expect(refused.code).To(Equal(1))
		Expect(refused.stderr).To(And(ContainSubstring(".image has another value"), Not(ContainSubstring(".metadata.labels"))))
		Expect(theContainer(ctx).Image).To(Equal("a:1"))
	})
})
