package plugin

import (
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// copiedManifests is a format string. Its arguments are the annotations of the objects and those of the pods.
const copiedManifests = `---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, annotations: {%[1]s}}
spec:
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {%[2]s}}
    spec: {containers: [{name: app, image: "shop:1", env: [{name: PASSWORD, value: tulip7Harbor}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: web, annotations: {%[1]s}}
spec: {selector: {app: web}, ports: [{port: 80}]}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, annotations: {%[1]s}}
spec: {selector: {matchLabels: {app: web}}, maxUnavailable: 1}
`

var _ = Describe("An annotation with a copy of the manifest", withControllers, func() {
	const (
		password = "tulip7Harbor"
		ofPods   = "kapp.k14s.io/original: " + password
		ofObject = ofPods + ", objectset.rio.cattle.io/applied: " + password + ", kopf.zalando.org/last-handled-configuration: " + password + ", note: mine"
	)

	DescribeTable("is in no import, and is exported only to keep the pods, after", func(ctx SpecContext, command []string, exportedPasswords int) {
		manifests := fmt.Sprintf(copiedManifests, ofObject, ofPods)
		kubectlInNamespace(ctx, manifests, append(command, "--filename=-")...)
		Eventually(ctx, podUIDs).Should(HaveLen(1))
		template := theDeployment(ctx).Spec.Template.Annotations
		pods := podUIDs(ctx)

		By("importing the file and the live objects")
		for _, source := range []string{"--filename=" + writeFile(manifests), "web"} {
			r := plugin(ctx, "import", source)
			Expect(r.code).To(BeZero(), r.stderr)
			Expect(strings.Count(r.stdout+r.stderr, password)).To(Equal(1), r.stdout+r.stderr)
			Expect(r.stdout).To(ContainSubstring("note: mine"))
		}

		By("adopting and exporting")
		file, commands := adoptAndExport(ctx)
		Eventually(ctx, synced).Should(Equal(metav1.ConditionTrue))
		Expect(theDeployment(ctx).Spec.Template.Annotations).To(Equal(template))
		Expect(strings.Count(file, password)).To(Equal(exportedPasswords), file)

		By("going back")
		pasteTogether(ctx, commands)
		applyAs(ctx, command[1:], file)
		Expect(theDeployment(ctx).Spec.Template.Annotations).To(Equal(template))
		Expect(podUIDs(ctx)).To(Equal(pods))
	},
		Entry("kubectl create", []string{"create"}, 1),
		Entry("a client-side apply", []string{"apply"}, 1),
		Entry("a server-side apply", []string{"apply", "--server-side"}, 2),
	)
})
