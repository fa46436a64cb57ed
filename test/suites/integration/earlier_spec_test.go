package integration

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/test/support/cluster"
)

// structRow has the fields of a spec in which one struct or union is set, and in which it is empty or has another member.
type structRow struct{ set, empty string }

func emptied(format, fields string) structRow {
	return structRow{set: fmt.Sprintf(format, fields), empty: fmt.Sprintf(format, "")}
}

const (
	nodeTerm = "preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, preference: {matchExpressions: [{key: a, operator: Exists}]}}]"
	podTerm  = "requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: zone, labelSelector: {}}]"
)

var structRows = map[string]structRow{
	"security":      emptied("securityContext: {%s}", "runAsNonRoot: true, capabilities: {drop: [ALL]}"),
	"capabilities":  emptied("securityContext: {capabilities: {%s}}", "drop: [ALL]"),
	"selinux":       emptied("securityContext: {runAsUser: 1, seLinuxOptions: {%s}}", "level: s0"),
	"windows":       emptied("securityContext: {windowsOptions: {%s}}", "runAsUserName: web"),
	"pod-security":  emptied("podSecurityContext: {%s}", "runAsUser: 1000"),
	"pod-selinux":   emptied("podSecurityContext: {seLinuxOptions: {%s}}", "level: s0"),
	"lifecycle":     emptied("lifecycle: {%s}", "preStop: {sleep: {seconds: 5}}"),
	"resources":     emptied("resources: {%s}", "limits: {cpu: 1}, requests: {memory: 1Gi}"),
	"limits":        emptied("resources: {requests: {cpu: 1}, limits: {%s}}", "cpu: 1"),
	"affinity":      emptied("affinity: {%s}", "nodeAffinity: {"+nodeTerm+"}"),
	"node-affinity": emptied("affinity: {nodeAffinity: {%s}}", nodeTerm),
	"pod-affinity":  emptied("affinity: {podAffinity: {%s}}", podTerm),
	"anti-affinity": emptied("affinity: {podAntiAffinity: {%s}}", podTerm),
	"node-selector": emptied("nodeSelector: {%s}", "pool: web"),
	"annotations":   emptied("podAnnotations: {%[1]s}, serviceAnnotations: {%[1]s}, serviceLabels: {%[1]s}", "team: shop"),
	"strategy":      emptied("strategy: {%s}", "type: Recreate"),
	"surge":         emptied("strategy: {rollingUpdate: {%s}}", "maxSurge: 2"),
	"init":          emptied("initContainers: [{name: init, image: init, securityContext: {%s}}]", "runAsUser: 1"),
	"empty-dir":     emptied("volumes: [{name: v, emptyDir: {%s}}]", "medium: Memory"),
	"projected":     emptied("volumes: [{name: v, projected: {%s}}]", "sources: [{configMap: {name: c}}]"),
	"spread": emptied("topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, labelSelector: {%s}}]",
		"matchLabels: {a: b}"),
	"partial-dns":     emptied("deployment: {spec: {template: {spec: {dnsConfig: {%s}}}}}", "searches: [a.example]"),
	"partial-sidecar": emptied("deployment: {spec: {template: {spec: {containers: [{name: b, image: b, lifecycle: {%s}}]}}}}", "preStop: {sleep: {seconds: 1}}"),

	"account": {"serviceAccountName: shop", "automountServiceAccountToken: false"},
	"type":    {"expose: NodePort", "expose: LoadBalancer"},
	"rolling": {"strategy: {rollingUpdate: {maxSurge: 2}}", "strategy: {type: Recreate}"},
	"probe":   {"livenessProbe: {httpGet: {port: 80}}", "livenessProbe: {tcpSocket: {port: 80}}"},
	"hook":    {"lifecycle: {preStop: {httpGet: {port: 80}}}", "lifecycle: {preStop: {exec: {command: [stop]}}}"},
	"source":  {"volumes: [{name: v, configMap: {name: c}}]", "volumes: [{name: v, emptyDir: {}}]"},
	"value":   {"env: [{name: A, valueFrom: {fieldRef: {fieldPath: metadata.name}}}]", "env: [{name: A, value: a}]"},
	"seccomp": {"securityContext: {seccompProfile: {type: Localhost, localhostProfile: p}}", "securityContext: {seccompProfile: {type: RuntimeDefault}}"},
}

// applyStructRows applies one Application for each row with kubectl, and waits until all are synced.
func applyStructRows(ctx context.Context, mode, prefix string, fieldsOf func(structRow) string) {
	GinkgoHelper()
	const format = "---\n{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s}, " +
		"spec: {image: a, port: 80, selector: {matchLabels: {app: web}}, %s}}\n"
	var manifests strings.Builder
	for name, row := range structRows {
		fields := fieldsOf(row)
		if !strings.Contains(fields, "expose:") {
			fields = "expose: ClusterIP, " + fields
		}
		fmt.Fprintf(&manifests, format, prefix+name, fields)
	}
	kubectl(ctx, "apply", mode, "--validate=false", "--filename="+writeFile(manifests.String()))
	for name := range structRows {
		Eventually(ctx, applicationNamed(prefix+name)).Should(beSynced(), prefix+name)
	}
}

// comparableChildren returns the children of an Application without its name, allocated values and empty structs.
func comparableChildren(ctx context.Context, name string) []any {
	GinkgoHelper()
	service := &corev1.Service{}
	Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, service)).To(Succeed())
	service.Spec.ClusterIP, service.Spec.ClusterIPs = "", nil
	service.Spec.Ports[0].NodePort = 0
	delete(service.Labels, v1alpha1.LabelApp)
	delete(service.Labels, v1alpha1.LabelName)
	delete(service.Labels, v1alpha1.LabelInstance)

	spec, err := runtime.DefaultUnstructuredConverter.ToUnstructured(&mustGet(ctx, deploymentNamed(name)).Spec)
	Expect(err).NotTo(HaveOccurred())
	return []any{ownership.Omit(spec, isEmptyOptionalStruct), service.Spec, service.Labels, service.Annotations, volumeSources(spec)}
}

// isEmptyOptionalStruct reports whether a value is an object that contains only empty objects.
func isEmptyOptionalStruct(value any) bool {
	fields, isObject := value.(map[string]any)
	return isObject && !slices.ContainsFunc(slices.Collect(maps.Values(fields)), func(field any) bool { return !isEmptyOptionalStruct(field) })
}

// volumeSources returns the parts of a Deployment's spec in which an empty object has a meaning, as JSON.
func volumeSources(spec map[string]any) string {
	GinkgoHelper()
	var typed appsv1.DeploymentSpec
	Expect(runtime.DefaultUnstructuredConverter.FromUnstructured(spec, &typed)).To(Succeed())
	encoded, err := json.Marshal([]any{typed.Template.Spec.Volumes, typed.Template.Spec.TopologySpreadConstraints})
	Expect(err).NotTo(HaveOccurred())
	return string(encoded)
}

func structRowTemplates(ctx context.Context, prefix string) map[string]corev1.PodTemplateSpec {
	GinkgoHelper()
	templates := map[string]corev1.PodTemplateSpec{}
	for name := range structRows {
		templates[name] = mustGet(ctx, deploymentNamed(prefix+name)).Spec.Template
	}
	return templates
}

var _ = Describe("The children of an edited Application", func() {
	DescribeTable("equal those of a new one, while each struct goes from set to empty to absent and back", func(ctx SpecContext, mode string) {
		states := map[string]func(structRow) string{
			"set":    func(row structRow) string { return row.set },
			"empty":  func(row structRow) string { return row.empty },
			"absent": func(structRow) string { return "" },
		}
		for state, fieldsOf := range states {
			applyStructRows(ctx, mode, state+"-", fieldsOf)
		}

		const edited = "edited-"
		applyStructRows(ctx, mode, edited, states["set"])
		for _, state := range []string{"empty", "absent", "empty", "set"} {
			By("changing each struct to " + state)
			applyStructRows(ctx, mode, edited, states[state])
			templates := structRowTemplates(ctx, edited)

			By("repeating the apply, and scaling")
			applyStructRows(ctx, mode, edited, states[state])
			for name := range structRows {
				Expect(comparableChildren(ctx, edited+name)).To(BeComparableTo(comparableChildren(ctx, state+"-"+name)), name)
			}
			if state == "empty" {
				for _, replicas := range []string{"2", "1"} {
					applyStructRows(ctx, mode, edited, func(row structRow) string { return row.empty + ", replicas: " + replicas })
				}
			}
			Expect(structRowTemplates(ctx, edited)).To(BeComparableTo(templates))
		}
	},
		Entry("in client-side applies", "--server-side=false"),
		Entry("in server-side applies", "--server-side"),
	)
})

var _ = Describe("An empty struct of the pod", func() {
	const (
		plain  = "{image: registry.example/web:1}"
		empty  = "{image: registry.example/web:1, securityContext: {}}"
		filled = "{image: registry.example/web:2, securityContext: {runAsNonRoot: true}}"
	)
	template := func(ctx context.Context) corev1.PodTemplateSpec { return mustGet(ctx, deployment).Spec.Template }
	apply := func(ctx context.Context, spec string) {
		GinkgoHelper()
		kubectl(ctx, "apply", "--filename="+writeFile(manifest(spec)))
		eventuallySynced(ctx)
	}

	It("returns in one change of the pod template, with or without the struct's former fields before", func(ctx SpecContext) {
		apply(ctx, empty)
		first := template(ctx)
		for _, between := range []string{filled, "{image: registry.example/web:2}"} {
			apply(ctx, between)
			before := mustGet(ctx, deployment).Generation
			apply(ctx, empty)
			waitForQuiet()
			Expect(template(ctx)).To(BeComparableTo(first))
			Expect(mustGet(ctx, deployment).Generation).To(Equal(before + 1))
		}
	})

	It("is left out if it is the only change, and arrives with the next release", func(ctx SpecContext) {
		apply(ctx, plain)
		first := template(ctx)
		apply(ctx, empty)
		Expect(template(ctx)).To(BeComparableTo(first))
		expectQuietRestart(ctx)

		apply(ctx, strings.Replace(empty, "web:1", "web:2", 1))
		Expect(template(ctx).Spec.Containers[0].SecurityContext).NotTo(BeNil())
	})

	It("is applied if it is a selector, although it is the only change", func(ctx SpecContext) {
		const spread = "{image: a, topologySpreadConstraints: [{topologyKey: zone, maxSkew: 1, whenUnsatisfiable: DoNotSchedule, %s}]}"
		apply(ctx, fmt.Sprintf(spread, ""))
		apply(ctx, fmt.Sprintf(spread, "labelSelector: {}"))
		Expect(template(ctx).Spec.TopologySpreadConstraints[0].LabelSelector).NotTo(BeNil())
	})

	It("stays absent if an earlier operator has lost it, and the status blames no webhook", func(ctx SpecContext) {
		apply(ctx, filled)
		whileOperatorIsDown(ctx, func() {
			kubectl(ctx, "apply", "--filename="+writeFile(manifest(empty)))
			// The earlier operator sent this apply, in which the API server drops the struct.
			var last map[string]any
			applies := writesSince(begin, cluster.OnResource("deployments"))
			Expect(json.Unmarshal([]byte(applies[len(applies)-1].RequestBody()), &last)).To(Succeed())
			delete(last["metadata"].(map[string]any), "resourceVersion")
			encoded, err := json.Marshal(last)
			Expect(err).NotTo(HaveOccurred())
			emptied := strings.NewReplacer(`{"runAsNonRoot":true}`, "{}", "web:2", "web:1").Replace(string(encoded))
			Expect(env.ApplyYAML(ctx, v1alpha1.FieldManager, namespace, emptied)).To(Succeed())
			Expect(template(ctx).Spec.Containers[0].SecurityContext).To(BeNil())
		})
		eventuallySynced(ctx)
		patchSpec(ctx, web, "replicas: 2")
		eventuallySynced(ctx)
		Expect(template(ctx).Spec.Containers[0].SecurityContext).To(BeNil())
	})
})
