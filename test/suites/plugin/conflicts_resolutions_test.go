package plugin

import (
	"context"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// A kindOfConflict is an initial spec, and a write by another manager that leads to a conflict.
type kindOfConflict struct {
	spec    string
	provoke func(ctx context.Context)
	// nextSpec, if set, is applied after the other manager's write, and only then does the conflict arise.
	nextSpec string
	// onlyTake means that no spec can express the live value, so keep cannot end the conflict.
	onlyTake bool
}

func appliedBlank(fields string) func(context.Context) {
	return func(ctx context.Context) {
		GinkgoHelper()
		Expect(env.ApplyYAML(ctx, "blank", namespace, "{apiVersion: apps/v1, kind: Deployment, metadata: {name: web"+fields+"}")).To(Succeed())
	}
}

var kindsOfConflict = map[string]kindOfConflict{
	"the Service's selector, a generated atomic map": {spec: exposed, provoke: patched("merge", "service/web", `{"spec":{"selector":{"owner":null}}}`)},
	"a Service's targetPort":                         {spec: exposed, provoke: patched("json", "service/web", `[{"op": "replace", "path": "/spec/ports/0/targetPort", "value": 8080}]`)},
	"a Service type that the spec does not support":  {spec: exposed, provoke: patched("merge", "service/web", `{"spec":{"type":"ExternalName","externalName":"db.example"}}`), onlyTake: true},
	"an atomic map in the spec": {
		spec:    `{image: "registry.example/web:ours", deployment: {spec: {template: {spec: {nodeSelector: {disk: ssd}}}}}}`,
		provoke: patched("merge", "deployment/web", `{"spec":{"template":{"spec":{"nodeSelector":{"zone":"a"}}}}}`),
	},
	"a value that replaced a valueFrom": {
		spec: `{image: "registry.example/web:ours", env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]}`,
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-edit", theDeployment(ctx),
				`{spec: {template: {spec: {containers: [{name: app, env: [{name: A, value: theirs, valueFrom: null}]}]}}}}`)
		},
	},
	"an atomic list": {
		spec: `{image: "registry.example/web:ours", args: [--quiet]}`,
		provoke: func(ctx context.Context) {
			edit(ctx, "kubectl-edit", theDeployment(ctx), `{spec: {template: {spec: {containers: [{name: app, args: [--loud, --louder]}]}}}}`)
		},
	},
	"a keyed list that another manager applied as null": {
		spec: `{image: "registry.example/web:ours"}`, provoke: appliedBlank("}, spec: {template: {spec: {containers: [{name: app, env: }]}}}"),
		nextSpec: `{image: "registry.example/web:ours", env: [{name: A, value: ours}]}`,
	},
	"a map that another manager applied as null": {
		spec: `{image: "registry.example/web:ours"}`, provoke: appliedBlank("}, spec: {template: {metadata: {annotations: }}}"),
		nextSpec: `{image: "registry.example/web:ours", deployment: {spec: {template: {metadata: {annotations: {example.com/a: b}}}}}}`,
	},
}

var _ = Describe("A resolution printed by kubectl application conflicts", func() {
	for name, kind := range kindsOfConflict {
		for _, verb := range []string{"keep", "take"} {
			It("ends a conflict on "+name+" with the "+verb+" command", func(ctx SpecContext) {
				givenSynced(ctx, kind.spec)
				kind.provoke(ctx)
				if kind.nextSpec != "" {
					applySpec(ctx, kind.nextSpec)
				}
				awaitConflicts(ctx)
				printed := commandsIn(plugin(ctx, "conflicts", "web").stdout)
				printed = slices.DeleteFunc(printed, func(command string) bool { return strings.Contains(command, "Yield") })
				Expect(printed).To(HaveLen(map[bool]int{false: 2, true: 1}[kind.onlyTake]))
				if kind.onlyTake && verb == "keep" {
					kept := plugin(ctx, "keep", "web", "--all", "--yes")
					Expect(kept.code).To(Equal(1))
					instead := commandsIn(kept.stdout)
					Expect(instead).To(HaveLen(1))
					Expect(paste(ctx, instead[0]).code).To(BeZero())
				}
				for _, command := range printed {
					if strings.HasPrefix(command, "kubectl application "+verb+" ") {
						Expect(paste(ctx, command).code).To(BeZero(), command)
					}
				}
				Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
				Expect(listConflicts(ctx, "web")).To(BeEmpty())
			})
		}
	}
})
