package integration

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// repairStep is one action of a user or of another manager.
type repairStep func(SpecContext)

func releasing(fields string) repairStep {
	return func(ctx SpecContext) {
		write(ctx, "{env: [{name: LOG, value: info}], livenessProbe: {httpGet: {port: 80}}, "+fields+"}")
	}
}

func editing(fields string) repairStep {
	return func(ctx SpecContext) { editApp(ctx, "kubectl-edit", fields) }
}

func scalingTo(count int) repairStep {
	return func(ctx SpecContext) { kubectl(ctx, "scale", "deployment/web", fmt.Sprint("--replicas=", count)) }
}

func droppingClaimsOf(manager string) repairStep {
	return func(ctx SpecContext) { dropManager(ctx, manager, deploymentStub()) }
}

// restoredFields returns the fields that the Events with the reason Restored name.
func restoredFields(ctx context.Context) (fields []string, err error) {
	notes, err := eventNotes(ctx, v1alpha1.ReasonRestored)
	for _, note := range notes {
		_, list, _ := strings.Cut(note, "Restored: ")
		fields = append(fields, strings.Split(list, ", ")...)
	}
	return fields, err
}

var (
	probeFields    = []string{appField("livenessProbe.httpGet.port")}
	variableFields = []string{appField(`env[name="LOG"].name`), appField(`env[name="LOG"].value`)}

	removingProbe    = editing("livenessProbe: null")
	changingVariable = editing("env: [{name: LOG, value: debug}]")
	removingVariable = editing("env: [{name: LOG, $patch: delete}]")
)

var _ = Describe("When a conflict ends, the Event Restored", func() {
	const first = "image: a:1, replicas: 2"
	play := func(ctx SpecContext, steps []repairStep) {
		GinkgoHelper()
		for _, step := range append([]repairStep{releasing(first)}, steps...) {
			step(ctx)
			waitForQuiet()
		}
		Eventually(ctx, application).Should(haveNoConflicts())
	}

	DescribeTable("names", func(ctx SpecContext, want []string, steps ...repairStep) {
		play(ctx, steps)
		Eventually(ctx, restoredFields).Should(ConsistOf(want))
	},
		Entry("a probe that was removed during the conflict", probeFields, scalingTo(0), removingProbe, scalingTo(2)),
		Entry("a probe that the conflicting write has removed", probeFields, editing("image: a:fix, livenessProbe: null"), editing("image: a:1")),
		Entry("a probe that the ending write has removed", probeFields, editing("image: a:fix"), editing("image: a:1, livenessProbe: null")),
		Entry("only the probe if an edit of the spec ends the conflict", probeFields,
			scalingTo(1), removingProbe, releasing("image: a:2, replicas: 1, args: [new]")),
		Entry("a probe that was removed while a release waited", probeFields,
			scalingTo(1), releasing("image: a:2, replicas: 2, args: [new]"), removingProbe, scalingTo(2)),
		Entry("a probe that was removed during a pause", probeFields, releasing(first+", paused: true"), removingProbe, releasing(first)),
		Entry("the conflicting variable if it was removed", variableFields, changingVariable, removingVariable),
		Entry("a yielded variable if it was removed", variableFields, releasing(first+", conflictPolicy: Yield"), changingVariable, removingVariable),
		Entry("an unowned count that has changed beside another conflict", []string{replicasField},
			editing("image: a:fix"), scalingTo(0), scalingTo(2), scalingTo(6), editing("image: a:1")),
	)

	DescribeTable("does not name", func(ctx SpecContext, steps ...repairStep) {
		play(ctx, steps)

		// Events are sent in order, so one that follows shows that no earlier one is missing.
		editApp(ctx, "kubectl-edit", "livenessProbe: null")
		Eventually(ctx, restoredFields).Should(ConsistOf(probeFields))
	},
		Entry("the fields of a release that has waited", scalingTo(1), releasing("image: a:2, replicas: 2, args: [new]"), scalingTo(2)),
		Entry("a release of an unowned count that has waited",
			editing("image: a:fix"), scalingTo(0), scalingTo(2), releasing("image: a:fix, replicas: 2"), releasing("image: a:fix, replicas: 4")),
		Entry("values whose claims were dropped one by one",
			scalingTo(1), changingVariable, droppingClaimsOf("kubectl-edit"), droppingClaimsOf("kubectl")),
		Entry("a value that a controller has released",
			repairStep(func(ctx SpecContext) {
				applyDeployment(ctx, "tuner", podTemplate+"containers: [{name: app, env: [{name: LOG, value: debug}]}]", client.ForceOwnership)
			}),
			repairStep(func(ctx SpecContext) { applyDeployment(ctx, "tuner", "") })),
		Entry("an image that admission rewrites",
			repairStep(func(ctx SpecContext) { pinImages(ctx) }), releasing("image: a:2, replicas: 2"),
			scalingTo(1), releasing("image: a:3, replicas: 2"), scalingTo(2)),
	)
})
