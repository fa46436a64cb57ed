package plugin

import (
	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apitypes "k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

var _ = Describe("The manager that applies an Application", func() {
	It("can change a field without a conflict after the keep command wrote that field", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:ours"}`)
		Expect(kubectl(ctx, "", "set", "image", "deployment/web", "app=registry.example/web:theirs", "--namespace="+namespace).code).To(BeZero())
		awaitConflicts(ctx)
		Expect(plugin(ctx, "keep", "web", "--all", "--yes").code).To(BeZero())
		givenSynced(ctx, `{image: "registry.example/web:theirs"}`)
		applySpec(ctx, `{image: "registry.example/web:newer"}`)
	})

	It("can change a field after an interrupted keep command is run again", func(ctx SpecContext) {
		givenSynced(ctx, `{image: "registry.example/web:ours"}`)
		cutOff := client.RawPatch(apitypes.MergePatchType, []byte(`{"spec": {"image": "registry.example/web:theirs"}}`))
		Expect(env.Client.Patch(ctx, theApplication(ctx), cutOff, client.FieldOwner("kubectl-application"))).To(Succeed())
		again := plugin(ctx, "keep", "web", "--all", "--yes")
		Expect(again.code).To(BeZero(), again.stderr)
		applySpec(ctx, `{image: "registry.example/web:newer"}`)
	})

	It("can replace a valueFrom that the keep command wrote with a plain value", func(ctx SpecContext) {
		givenSynced(ctx, sourceForValue.spec)
		sourceForValue.provoke(ctx)
		awaitConflicts(ctx)
		Expect(plugin(ctx, "keep", "web", "--all", "--yes").code).To(BeZero())
		Expect(theApplication(ctx).Spec.Env[1].ValueFrom).NotTo(BeNil())
		applySpec(ctx, sourceForValue.spec)
		Expect(theApplication(ctx).Spec.Env[1].ValueFrom).To(BeNil())
	})
})

var _ = It("The keep command says that an added variable has no conflict and is not copied", func(ctx SpecContext) {
	const container = `--field=.spec.template.spec.containers[name="app"]`
	givenSynced(ctx, "{image: a:1, env: [{name: A, value: a}]}")
	mustKubectl(ctx, "set", "env", "deployment/web", "DEBUG=1")
	for _, field := range []string{".env", `.env[name="DEBUG"]`, `.env[name="DEBUG"].value`} {
		Expect(succeeds(ctx, "keep", "web", container+field, "--yes")).To(MatchRegexp("DEBUG.* has no conflict.*add it to your manifest"))
	}
	Expect(succeeds(ctx, "keep", "web", container+".image", "--yes")).To(ContainSubstring("Nothing needs to be changed"))
})

var _ = It("The keep command refuses a repeated variable, and copies its value once the duplicate is gone", func(ctx SpecContext) {
	const variables = "/spec/template/spec/containers/0/env/"
	givenSynced(ctx, "{image: a:1, env: [{name: LEVEL, value: info}]}")
	mustKubectl(ctx, "patch", "deployment/web", "--type=json", `--patch=[{"op":"add","path":"`+variables+`-","value":{"name":"LEVEL","value":"debug"}}]`)
	awaitConflicts(ctx)

	refused := plugin(ctx, "keep", "web", "--all", "--yes")
	Expect(theApplication(ctx).Spec.Env).To(ConsistOf(HaveField("Value", HaveValue(Equal("info")))))
	Expect(refused.code).To(Equal(1))
	Expect(refused.stdout + refused.stderr).To(MatchRegexp(`env\[name="LEVEL"\] more than once`))

	mustKubectl(ctx, "patch", "deployment/web", "--type=json", `--patch=[{"op":"remove","path":"`+variables+`0"}]`)
	succeeds(ctx, "keep", "web", "--all", "--yes")
	givenSynced(ctx, "{image: a:1, env: [{name: LEVEL, value: debug}]}")
	expectNextRelease(ctx, "env: [{name: LEVEL, value: warn}]")
	Expect(assignments(theContainer(ctx))).To(Equal([]string{"LEVEL=warn"}))
})
