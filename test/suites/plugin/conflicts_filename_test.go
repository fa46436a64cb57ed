package plugin

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"
)

const widgets = `{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: widgets.example.com}, spec: {
	group: example.com, scope: Namespaced, names: {kind: Widget, plural: widgets}, versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {
	type: object, properties: {spec: {type: object, properties: {
		size: {type: integer},
		atomic: {type: array, items: {type: integer}},
		tags: {type: array, items: {type: string}, x-kubernetes-list-type: set},
		free: {type: object, x-kubernetes-preserve-unknown-fields: true},
		parts: {type: array, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [id],
			items: {type: object, required: [id], properties: {id: {type: string}, weight: {type: integer}}}}}}}}}}]}}`

// shapes are manifests in which each text in <> is optional, and each # is a random digit.
var shapes = []string{
	`{apiVersion: v1, kind: ConfigMap, metadata: {name: NAME, labels: {fixed: x, <a: "#",>}}, data: {fixed: x, <a: "#",> <b: "#",> <c.d: "#",>}}`,
	`{apiVersion: v1, kind: Service, metadata: {name: NAME}, spec: {<selector: {app: a#},> ports: [{name: a, port: 80, <targetPort: 8#,>},
		<{name: b, port: 81, targetPort: 9#},>]}}`,
	`{apiVersion: apps/v1, kind: Deployment, metadata: {name: NAME}, spec: {<minReadySeconds: #,> selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}},
		spec: {containers: [{name: app, image: a#, <args: [a#],> env: [{name: FIXED, value: x}, <{name: A, value: "#"},> <{name: B, value: "#"},>]}, <{name: side, image: b#},>]}}}}`,
	`{apiVersion: example.com/v1, kind: Widget, metadata: {name: NAME}, spec: {<size: #,> <atomic: [#, #],> tags: [fixed, <t#,>], free: {fixed: x, <a: #,>},
		parts: [{id: fixed}, <{id: a, weight: #},>]}}`,
}

// fillShape returns a manifest made from one of the shapes, with random optional parts and digits.
func fillShape(random *rand.Rand, shape, name string) string {
	var b strings.Builder
	skip := false
	for _, c := range strings.ReplaceAll(shape, "NAME", name) {
		switch {
		case c == '<' || c == '>':
			skip = c == '<' && random.IntN(5) < 2
		case skip:
		case c == '#':
			fmt.Fprint(&b, 1+random.IntN(2))
		default:
			b.WriteRune(c)
		}
	}
	return strings.ReplaceAll(b.String(), "\t", " ")
}

// fieldsOf returns the predicted conflicts that fail the apply, or the leftovers, each as NAME FIELD.
func fieldsOf(predictions []prediction, leftover bool) (fields []string) {
	for _, p := range predictions {
		if p.Leftover == leftover && p.Effect != "Overwritten" {
			fields = append(fields, p.Name+" "+p.Field)
		}
	}
	return fields
}

// ownersByField returns the managers of each field of all objects made from the shapes, keyed by "NAME FIELD".
func ownersByField(ctx context.Context) map[string][]string {
	GinkgoHelper()
	owners := map[string][]string{}
	for _, item := range listOwners(ctx, "--type=configmaps,services,deployments,widgets").Items {
		for _, field := range item.Fields {
			for _, owner := range field.Owners {
				owners[item.Name+" "+field.Path] = append(owners[item.Name+" "+field.Path], owner.Manager)
			}
		}
	}
	return owners
}

var _ = Describe("kubectl application conflicts --filename", func() {
	It("predicts the conflicts of real applies after random edits, and prints commands that end them", func(ctx SpecContext) {
		Expect(env.ApplyYAML(ctx, "admin", "", strings.ReplaceAll(widgets, "\t", " "))).To(Succeed())
		Eventually(ctx, func() string { return kubectl(ctx, "", "get", "--raw=/openapi/v3").stdout }).Should(ContainSubstring("example.com/v1"))
		allowReading(ctx)
		var manifests, rejected []string
		for seed := range 7 * len(shapes) {
			random, shape, name := rand.New(rand.NewPCG(38, uint64(seed))), shapes[seed%len(shapes)], fmt.Sprint("seed-", seed)
			Eventually(ctx, func() error { return env.ApplyYAML(ctx, "git", namespace, fillShape(random, shape, name)) }).Should(Succeed())
			for range 1 + random.IntN(2) {
				edited, object := fillShape(random, shape, name), &unstructured.Unstructured{}
				Expect(yaml.Unmarshal([]byte(edited), object)).To(Succeed())
				if object.SetNamespace(namespace); random.IntN(2) == 0 {
					Expect(env.MergeYAML(ctx, "kubectl-edit", object, edited)).To(Succeed())
				} else {
					Expect(env.ApplyYAML(ctx, "former", namespace, edited, client.ForceOwnership)).To(Succeed())
				}
			}
			next := fillShape(random, shape, name)
			manifests = append(manifests, next)
			var status *apierrors.StatusError
			if err := env.ApplyYAML(ctx, "git", namespace, next, client.DryRunAll); errors.As(err, &status) {
				Expect(err).To(MatchError(apierrors.IsConflict, "a conflict"))
				for _, cause := range status.ErrStatus.Details.Causes {
					rejected = append(rejected, name+" "+cause.Field)
				}
			}
		}
		file := writeFile(strings.Join(manifests, "\n---\n"))

		By("predicting, with and without the permission to patch")
		exact, estimate := predict(ctx, file), predict(ctx, file, "--as=viewer")
		slices.Sort(rejected)
		Expect(len(rejected)).To(BeNumerically(">", 10))
		Expect(fieldsOf(exact, false)).To(ConsistOf(slices.Compact(rejected)))
		Expect(fieldsOf(estimate, false)).To(Equal(fieldsOf(exact, false)))
		Expect(fieldsOf(estimate, true)).To(And(Equal(fieldsOf(exact, true)), Not(BeEmpty())))
		Expect(exact).To(HaveEach(HaveField("Estimate", false)))
		Expect(estimate).To(HaveEach(HaveField("Estimate", true)))
		Expect(realWrites(auditStart)).To(BeEmpty())

		By("running the printed commands, and applying without force")
		before := ownersByField(ctx)
		for _, command := range commandsIn(plugin(ctx, "conflicts", "--filename="+file, "--field-manager=git").stdout) {
			Expect(paste(ctx, command).code).To(BeZero(), command)
		}
		Expect(predict(ctx, file)).To(BeEmpty())
		for _, next := range manifests {
			Expect(env.ApplyYAML(ctx, "git", namespace, next)).To(Succeed())
		}
		for field, owners := range ownersByField(ctx) {
			if slices.Contains(before[field], "git") {
				Expect(owners).To(ContainElement("git"), "%s has left the manifest, but is still in the live object", field)
			}
		}
	})

	It("adapts its report to the field manager: kubectl, Flux or an autoscaler", func(ctx SpecContext) {
		deployment := func(spec string) string {
			return "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {" + spec +
				"selector: {matchLabels: {app: a}}, template: {metadata: {labels: {app: a}}, spec: {containers: [{name: app, image: a}]}}}}"
		}
		check := func(manager, spec string) result {
			return pluginWithInput(ctx, deployment(spec), "conflicts", "-f", "-", "--field-manager="+manager)
		}
		Expect(check("kubectl", "").stderr).To(ContainSubstring("none of the objects exists"))
		Expect(kubectl(ctx, deployment(""), "apply", "-f", "-", "--namespace="+namespace).code).To(BeZero())
		const changed = "revisionHistoryLimit: 3, replicas: 2, "
		Expect(kubectl(ctx, deployment(changed), "apply", "--server-side", "-f", "-", "--namespace="+namespace).stderr).To(
			ContainSubstring(".spec.revisionHistoryLimit"))
		for _, command := range commandsIn(check("kubectl", changed).stdout) {
			Expect(paste(ctx, command).code).To(BeZero())
		}
		Expect(kubectl(ctx, deployment(changed), "apply", "--server-side", "-f", "-", "--namespace="+namespace).code).To(BeZero())

		scale(ctx, "kube-controller-manager", 20)
		Expect(check("kubectl", changed).stdout).To(And(ContainSubstring("leave them out of the manifest"), Not(ContainSubstring("transfer"))))
		Expect(check("kustomize-controller", changed).stdout).To(ContainSubstring("would overwrite 1 field"))
		Expect(check("kubectl", "revisionHistoryLimit: 3, ").code).To(BeZero())
	})

	It("hides the values of Secrets, skips Helm hooks and Helm 3 entries, and continues after a rejected object", func(ctx SpecContext) {
		secret := func(name, rest string) string {
			return fmt.Sprintf("{apiVersion: v1, kind: Secret, metadata: {name: %s}\n---\n", name+rest)
		}
		for name, manager := range map[string]string{"edited": "kubectl-edit", "hook": "kubectl-edit", "helm3": "helm", "broken": "ops"} {
			Expect(env.CreateYAML(ctx, manager, namespace, secret(name, "}, data: {key: bGl2ZQ==}"))).To(Succeed())
		}
		const wanted = "}, data: {key: d2FudGVk}"
		manifests := secret("edited", wanted) + secret("hook", ", annotations: {helm.sh/hook: pre-upgrade}"+wanted) +
			secret("helm3", wanted) + secret("new", wanted)
		for _, format := range []string{"wide", "json"} {
			r := pluginWithInput(ctx, manifests, "conflicts", "-f", "-", "--field-manager=helm", "--output="+format)
			Expect(r.code).To(Equal(1))
			Expect(r.stdout).To(And(ContainSubstring("secret/edited"), ContainSubstring(".data.key")))
			Expect(r.stdout + r.stderr).NotTo(MatchRegexp("bGl2ZQ|d2FudGVk|hook|helm3|secret/new"))
		}
		r := pluginWithInput(ctx, secret("broken", "}, data: {key: [d2FudGVk]}")+manifests, "conflicts", "-f", "-", "--field-manager=helm")
		Expect(r.code).To(Equal(2))
		Expect(r.stdout).To(ContainSubstring("secret/edited"))
		Expect(r.stderr).To(And(ContainSubstring(`Secret "broken"`), Not(ContainSubstring("d2FudGVk"))))
	})
})
