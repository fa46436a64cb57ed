package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/test/support/suite"
)

var _ = Describe("kubectl application conflicts", suite.Core, func() {
	It("prints that there are no conflicts, and exits with 0, if the Application has none", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		Expect(listConflicts(ctx)).To(BeEmpty())
		r := plugin(ctx, "conflicts", "web")
		Expect(r.code).To(BeZero())
		Expect(r.stdout).To(BeEmpty())
		Expect(r.stderr).To(Equal("No conflicts.\n"))
	})

	It("prints a notice and exits with 0 if the namespace has no Applications", func(ctx SpecContext) {
		r := plugin(ctx, "conflicts")
		Expect(r.code).To(BeZero())
		Expect(r.stderr).To(Equal("No Applications found in " + namespace + " namespace.\n"))
	})

	DescribeTable("reports a conflict and prints a command that ends it by",
		func(ctx SpecContext, q conflictCause, description, outcome string) {
			q.setUp(ctx, ourSpec)
			found := listConflicts(ctx, "web")
			Expect(found).To(HaveLen(1))
			c := found[0]
			Expect(c.Kind + "/" + c.Name).To(Equal("Deployment/web"))
			Expect(c.Field).To(Equal(q.field))
			Expect(c.Wanted).To(Equal(q.desired))
			Expect(c.Live).To(Equal(q.live))
			Expect(c.Owners).To(HaveLen(1))
			Expect(fmt.Sprintf("%s %s %s", c.Owners[0].Manager, c.Owners[0].Operation, c.Owners[0].Subresource)).To(Equal(q.owner))

			By("running only the printed commands of one resolution")
			chosen := findResolution(c.Resolutions, description)
			Expect(chosen.Outcome).To(Equal(outcome))
			Expect(chosen.Commands).NotTo(BeEmpty())
			for _, command := range chosen.Commands {
				Expect(paste(ctx, command).code).To(BeZero(), command)
			}

			Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
			Expect(listConflicts(ctx, "web")).To(BeEmpty())
			value := map[string]any{"KeepLive": q.live, "GetWanted": q.desired}[outcome]
			Eventually(ctx, liveValue).WithArguments(q.field).Should(BeEquivalentTo(value))
			Expect(theApplication(ctx).Status.Conflicts).To(BeEmpty())
		},
		Entry("keeping the count of kubectl scale", scaled, "Set the spec to the live value", "KeepLive"),
		Entry("removing replicas from the spec after kubectl scale", scaled, "Remove the field from the spec", "KeepLive"),
		Entry("taking the count back from kubectl scale", scaled, "Take the field", "GetWanted"),
		Entry("keeping the image of kubectl set image", imageSet, "Set the spec to the live value", "KeepLive"),
		Entry("keeping a variable's value from kubectl edit", variableEdited, "Set the spec to the live value", "KeepLive"),
		Entry("removing a variable from the spec after kubectl edit", variableEdited, "Remove the field from the spec", "KeepLive"),
		Entry("taking a variable back from kubectl edit", variableEdited, "Take the field", "GetWanted"),
		Entry("keeping another manager's value for an empty variable", emptyValueFilled, "Set the spec to the live value", "KeepLive"),
		Entry("taking an empty variable back from another manager", emptyValueFilled, "Take the field", "GetWanted"),
		Entry("taking the count back from Helm", helmApplied, "Take the field", "GetWanted"),
	)

	It("prints a table with the field, both values and the owner by default", func(ctx SpecContext) {
		imageSet.setUp(ctx, ourSpec)
		printed := plugin(ctx, "conflicts", "web")
		Expect(printed.code).To(Equal(1))
		Expect(printed.stdout).To(MatchRegexp(`(?m)^web +deployment/web +\.spec\.template\.spec\.containers\[name="app"\]\.image +registry\.example/web:ours +registry\.example/web:theirs +kubectl-set \(Update\) +\d+\w+$`))
	})

	It("finds conflicts while the operator is stopped, also with --all-namespaces", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		Expect(env.StopOperator()).To(Succeed())
		DeferCleanup(func(ctx SpecContext) { Expect(env.StartOperator(ctx)).To(Succeed()) })
		scaled.provoke(ctx)
		imageSet.provoke(ctx)
		Expect(theApplication(ctx).Status.Conflicts).To(BeEmpty(), "the status is stale")
		Expect(listConflicts(ctx)).To(HaveExactElements(HaveField("Field", scaled.field), HaveField("Field", imageSet.field)))

		r := plugin(ctx, "conflicts", "--all-namespaces", "--output=table")
		Expect(r.code).To(Equal(1))
		Expect(r.stdout).To(MatchRegexp(`(?m)^NAMESPACE +APPLICATION +OBJECT +FIELD +WANTED +LIVE +OWNER +SINCE$`))
		Expect(r.stdout).To(MatchRegexp(`(?m)^` + namespace + ` +web +deployment/web +\.spec\.replicas +2 +1 +kubectl \(Update, scale\) +<unknown>$`))
	})

	It("reports a yielded field, and prints a command that takes it back", func(ctx SpecContext) {
		scaled.setUp(ctx, strings.Replace(ourSpec, "replicas", "conflictPolicy: Yield, replicas", 1))
		Expect(plugin(ctx, "conflicts", "web").stdout).To(
			ContainSubstring("deployment/web: the operator yields 1 field, and applies the rest (conflictPolicy Yield)"))
		Expect(paste(ctx, findResolution(listConflicts(ctx, "web")[0].Resolutions, "Take the field").Commands[0]).code).To(BeZero())
		Eventually(ctx, liveValue).WithArguments(".spec.replicas").Should(BeEquivalentTo(2))
		Eventually(ctx, func(ctx context.Context) []string { return ownersOf(theDeployment(ctx), ".spec.replicas") }).Should(ConsistOf("application-operator Apply"))
	})

	It("prints a command that ends the conflict after a client has cleared managedFields", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		DeferCleanup(func(ctx SpecContext) {
			if env.OperatorPid() == 0 { // later specs need a running operator
				Expect(env.StartOperator(ctx)).To(Succeed())
			}
		})
		Expect(env.StopOperator()).To(Succeed())
		imageSet.provoke(ctx)
		edit(ctx, "janitor", theDeployment(ctx), `{metadata: {managedFields: [{}]}}`)
		Expect(env.StartOperator(ctx)).To(Succeed())

		c := listConflicts(ctx, "web")
		Expect(c).To(HaveLen(1))
		Expect(c[0].Owners).To(ConsistOf(HaveField("Manager", "before-first-apply")))
		Expect(paste(ctx, findResolution(c[0].Resolutions, "Take the field").Commands[0]).code).To(BeZero())
		Eventually(ctx, liveValue).WithArguments(imageField).Should(Equal(imageSet.desired))
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(listConflicts(ctx, "web")).To(BeEmpty())
	})

	It("hides the values of variables with --redact, also in the printed commands", func(ctx SpecContext) {
		variableEdited.setUp(ctx, ourSpec)
		for _, format := range []string{"wide", "table", "json", "yaml"} {
			r := plugin(ctx, "conflicts", "web", "--redact", "--output="+format)
			Expect(r.code).To(Equal(1))
			Expect(r.stdout).To(ContainSubstring("***"))
			Expect(r.stdout).NotTo(Or(ContainSubstring("theirs"), ContainSubstring("ours")))
		}
	})

	It("reports conflicts on the Application's status fields, and prints one command that ends all of them", func(ctx SpecContext) {
		givenSynced(ctx, ourSpec)
		kubectl(ctx, "", "patch", "applications.application.mycompany.io/web", "--subresource=status", "--type=merge", "--field-manager=liar",
			`--patch={"status":{"message":"all is well","phase":"Failed"}}`, "--namespace="+namespace)
		Eventually(ctx, func(ctx context.Context) []conflict { return listConflicts(ctx, "web") }).Should(HaveLen(2))
		for _, c := range listConflicts(ctx, "web") {
			Expect(c.Owners).To(ConsistOf(And(HaveField("Manager", "liar"), HaveField("Subresource", "status"))))
		}
		printed := commandsIn(plugin(ctx, "conflicts", "web").stdout)
		Expect(printed[0]).To(ContainSubstring("application take web --all"))
		Expect(paste(ctx, printed[0]).code).To(BeZero())
		Eventually(ctx, func(ctx context.Context) []conflict { return listConflicts(ctx, "web") }).Should(BeEmpty())
		Eventually(ctx, func(ctx context.Context) string { return theApplication(ctx).Status.Message }).ShouldNot(Equal("all is well"))
	})

	It("exits with 2 for a missing Application, invalid flags or a missing permission", func(ctx SpecContext) {
		r := plugin(ctx, "conflicts", "nobody")
		Expect(r.code).To(Equal(2))
		Expect(r.stderr).To(And(ContainSubstring(`"nobody" not found`), ContainSubstring("kubectl get applications.application.mycompany.io")))
		Expect(plugin(ctx, "conflicts", "--output=table2").code).To(Equal(2))
		Expect(plugin(ctx, "conflicts", "web", "--all-namespaces").code).To(Equal(2))
		r = plugin(ctx, "conflicts", "--as=stranger")
		Expect(r.code).To(Equal(2))
		Expect(r.stderr).To(ContainSubstring(`you may not list applications.application.mycompany.io in namespace "` + namespace + `"`))
	})
})
