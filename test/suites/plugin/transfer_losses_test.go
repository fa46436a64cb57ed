package plugin

import (
	"fmt"
	"regexp"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
)

// workloadManifest returns a workload of a kind, with further fields of its spec and of its container.
func workloadManifest(kind, ofSpec, ofContainer string) string {
	return fmt.Sprintf(`{apiVersion: apps/v1, kind: %s, metadata: {name: web}, spec: {selector: {matchLabels: {app: web}},
  template: {metadata: {labels: {app: web}}, spec: {containers: [{name: app, image: 'shop:1', %s}]}}, %s}}`, kind, ofContainer, ofSpec)
}

var _ = DescribeTable("The warnings of transfer --filename name only real losses, each once:",
	func(ctx SpecContext, live, next string, want ...string) {
		reference := strings.TrimSpace(kubectlInNamespace(ctx, "---\n"+live, "create", "--filename=-", "--field-manager=helm", "--output=name"))
		preview := succeeds(ctx, "transfer", reference, "--from=helm", "--to=git", "--filename="+writeFile(next), "--dry-run=server")
		_, warnings, _ := strings.Cut(preview, "Warning:")
		losses := regexp.MustCompile(`(?m)\.spec\S+$|count from \d+|remove "replicas: null"`).FindAllString(warnings, -1)
		Expect(losses).To(HaveExactElements(want))
	},
	Entry("one replica", workloadManifest("Deployment", "replicas: 1", ""), workloadManifest("Deployment", "", "")),
	Entry("zero replicas", workloadManifest("Deployment", "replicas: 0", ""), workloadManifest("Deployment", "", ""), "count from 0"),
	Entry("a null count", workloadManifest("Deployment", "replicas: 3", ""), workloadManifest("Deployment", "replicas: null", ""),
		"count from 3", `remove "replicas: null"`),
	Entry("a Deployment's pull policy", workloadManifest("Deployment", "", "imagePullPolicy: Always"), workloadManifest("Deployment", "", ""),
		containerApp+".imagePullPolicy"),
	Entry("a default pull policy that the next tag changes",
		strings.Replace(workloadManifest("Deployment", "", ""), "shop:1", "shop:latest", 1), workloadManifest("Deployment", "", ""),
		containerApp+".imagePullPolicy", containerApp+".image"),
	Entry("a StatefulSet's pull policy", workloadManifest("StatefulSet", "", "imagePullPolicy: Always"), workloadManifest("StatefulSet", "", ""),
		containerApp+".imagePullPolicy"),
	Entry("a budget's values that look like defaults",
		"{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}, spec: {maxUnavailable: 1, selector: {}}}",
		"{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: web}}",
		".spec.maxUnavailable", ".spec.selector"),
)

var _ = It("The transfer command lists the managers if --from names none of them", func(ctx SpecContext) {
	mustKubectl(ctx, "create", "configmap", "web", "--from-literal=level=debug")
	Expect(env.ApplyYAML(ctx, "helm", namespace, configMapManifest("{zone: west}"))).To(Succeed())
	Expect(succeeds(ctx, "transfer", "configmap/web", "--from=kubectl", "--to=helm")).To(ContainSubstring("managers are: helm, kubectl-create."))
})
