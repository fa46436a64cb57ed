package install

import (
	"context"
	"os"
	"path/filepath"
	"regexp"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/harness"
)

// existingObjectSpecs run documented commands on objects that were applied client-side. kubectl apply --server-side would
// take over all fields of such an object, and delete those that its manifest lacks.
func existingObjectSpecs(s *site) {
	applyClientSide := func(ctx context.Context, manifest string) {
		GinkgoHelper()
		Expect(s.run(ctx, "printf '%s\\n' --- '"+manifest+"' | kubectl apply --filename -")).To(Succeed())
	}

	It("keeps its keys and labels when the health script for Argo CD is added", func(ctx SpecContext) {
		applyClientSide(ctx, "{apiVersion: v1, kind: Namespace, metadata: {name: argocd}}")
		applyClientSide(ctx, `{apiVersion: v1, kind: ConfigMap, data: {url: argocd.example},
  metadata: {name: argocd-cm, namespace: argocd, labels: {app.kubernetes.io/part-of: argocd}}}`)
		sample, err := os.ReadFile(filepath.Join(deploy, "samples", "gitops", "argocd-cm.yaml"))
		Expect(err).NotTo(HaveOccurred())
		command := regexp.MustCompile(`(?m)^# +(kubectl .*)$`).FindStringSubmatch(string(sample))
		Expect(command).NotTo(BeEmpty())

		for range 2 { // an upgrade repeats the command
			Expect(s.run(ctx, command[1])).To(Succeed())
		}
		settings := &corev1.ConfigMap{}
		Expect(s.Client.Get(ctx, client.ObjectKey{Namespace: "argocd", Name: "argocd-cm"}, settings)).To(Succeed())
		Expect(settings.Data).To(And(HaveKey("url"), HaveKey("resource.customizations.health.application.mycompany.io_Application")))
		Expect(settings.Labels).To(HaveKey("app.kubernetes.io/part-of"))
	})

	It("keeps its labels if it is the namespace of the samples", func(ctx SpecContext) {
		applyClientSide(ctx, "{apiVersion: v1, kind: Namespace, metadata: {name: shop, labels: {team: sales}}}")
		Expect(s.run(ctx, "kubectl apply --server-side -k deploy/crd && kubectl wait --for=condition=Established crd --all")).To(Succeed())
		for _, mode := range []string{"--server-side=false", "--server-side"} {
			Expect(s.run(ctx, "kubectl apply -k deploy/samples "+mode)).To(Succeed())
		}
		namespace := &corev1.Namespace{}
		Expect(s.Client.Get(ctx, client.ObjectKey{Name: "shop"}, namespace)).To(Succeed())
		Expect(namespace.Labels).To(HaveKey("team"))
		Expect(s.run(ctx, "kubectl delete -k deploy/samples")).To(Succeed())
	})

	It("keeps its labels if it is the namespace that the operator is installed into", func(ctx SpecContext) {
		applyClientSide(ctx, "{apiVersion: v1, kind: Namespace, metadata: {name: "+harness.OperatorNamespace+", labels: {team: platform}}}")
		Expect(s.run(ctx, "kubectl apply --server-side -k "+documented("kind: Namespace"))).To(Succeed())
		namespace := &corev1.Namespace{}
		Expect(s.Client.Get(ctx, client.ObjectKey{Name: harness.OperatorNamespace}, namespace)).To(Succeed())
		Expect(namespace.Labels).To(HaveKey("team"))
		Expect(s.run(ctx, "kubectl delete -k deploy/default")).To(Succeed())
	})
}
