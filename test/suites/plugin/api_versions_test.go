package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
)

var _ = Describe("A conflict with a manager that has patched the autoscaler as autoscaling/v1", withControllers, func() {
	const (
		maximum = "maxReplicas"
		// Only autoscaling/v1 has this field, so the operator cannot yield it.
		target = "targetCPUUtilizationPercentage"
	)
	spec := func(policy string, maxReplicas, percentage int) string {
		return fmt.Sprintf("conflictPolicy: %s, autoscaling: {%s: %d, %s: %d}", policy, maximum, maxReplicas, target, percentage)
	}
	values := func(ctx context.Context) []int32 {
		live := get(ctx, &autoscalingv1.HorizontalPodAutoscaler{}).Spec
		return []int32{live.MaxReplicas, *live.TargetCPUUtilizationPercentage}
	}
	keep := func(ctx context.Context) { succeeds(ctx, "keep", "web", "--all", "--yes") }
	take := func(ctx context.Context) { succeeds(ctx, "take", "web", "--all", "--yes") }
	followKeep := func(ctx context.Context) {
		r := plugin(ctx, "keep", "web", "--all", "--yes")
		Expect(r.code).To(Equal(1))
		pasteOnlyCommand(ctx, r.stdout)
	}

	DescribeTable("is named by each command, and the remedy lets the next release roll out:",
		func(ctx SpecContext, policy, field string, remedy func(context.Context), want []int32) {
			givenSynced(ctx, `{image: "a:1", `+spec(policy, 6, 70)+`}`)
			mustKubectl(ctx, "patch", "horizontalpodautoscalers.v1.autoscaling", "web", "--patch=spec: {"+field+": 12}")
			awaitConflicts(ctx)

			Expect(listConflicts(ctx, "web")).To(ConsistOf(HaveField("Field", ".spec."+field)))
			edited := writeFile(manifest(`{image: "a:2", ` + spec(policy, 6, 70) + `}`))
			isBlocked := policy == "Abort" || field == target
			codes := map[string]int{"web": 1, "--filename=" + edited: 1}
			if isBlocked {
				codes["--filename="+edited] = 2
			}
			for argument, code := range codes {
				r := plugin(ctx, "diff", argument)
				Expect(r.code).To(Equal(code), r.stderr)
				Expect(r.stdout).To(ContainSubstring(".spec." + field))
			}
			Expect(strings.Contains(plugin(ctx, "conflicts", "web").stdout, "updates are blocked")).To(Equal(isBlocked))
			wantCode := 0
			if isBlocked {
				wantCode = 1
			}
			for _, command := range [][]string{{"status", "web"}, {"wait", "web", "--stable-for=0", "--rollback-on-failure", "--timeout=1m"}} {
				r := plugin(ctx, command...)
				Expect(r.code).To(Equal(wantCode), command[0])
				Expect(r.stdout + r.stderr).To(ContainSubstring(".spec." + field))
			}

			remedy(ctx)
			Eventually(ctx, theApplication).Should(HaveField("Status.Conflicts", BeEmpty()))
			Expect(values(ctx)).To(Equal(want))
			Expect(listConflicts(ctx, "web")).To(BeEmpty())
			expectNextRelease(ctx, spec(policy, 5, 60))
			Expect(values(ctx)).To(Equal([]int32{5, 60}))
		},
		Entry("keep under Abort", "Abort", maximum, keep, []int32{12, 70}),
		Entry("take under Yield", "Yield", maximum, take, []int32{6, 70}),
		Entry("take under Abort, for a field that only autoscaling/v1 has", "Abort", target, take, []int32{6, 70}),
		Entry("the command that keep prints under Yield, for a field that only autoscaling/v1 has", "Yield", target, followKeep, []int32{6, 70}),
	)

	It("ends for the plugin as soon as the values are equal or the claim is gone, even while the operator is down", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "a:1", `+spec("Abort", 6, 70)+`}`)
		mustKubectl(ctx, "patch", "horizontalpodautoscalers.v1.autoscaling", "web", "--patch=spec: {maxReplicas: 12}")
		awaitConflicts(ctx)
		Expect(env.StopOperator()).To(Succeed())
		DeferCleanup(func(ctx SpecContext) { Expect(env.StartOperator(ctx)).To(Succeed()) })

		applySpec(ctx, `{image: "a:1", `+spec("Abort", 12, 70)+`}`)
		Expect(listConflicts(ctx, "web")).To(BeEmpty())
		applySpec(ctx, `{image: "a:1", `+spec("Abort", 7, 70)+`}`)
		Expect(listConflicts(ctx, "web")).To(HaveLen(1))
		take(ctx)
		Expect(listConflicts(ctx, "web")).To(BeEmpty())
	})
})
