package plugin

import (
	"context"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
)

var _ = Describe("On objects of any kind,", func() {
	data := func(ctx context.Context) map[string]string { return get(ctx, &corev1.ConfigMap{}).Data }

	It("the transfer command moves only ownership, after a preview and a confirmation", func(ctx SpecContext) {
		Expect(env.CreateYAML(ctx, "kubectl-create", namespace, configMapManifest("{a: old, b: old, c: old}"))).To(Succeed())
		transfer := []string{"transfer", "configmap/web", "--from=kubectl-create", "--to=git"}
		next := configMapManifest("{a: new, c: old}")
		Expect(succeeds(ctx, append(transfer, "--dry-run=client")...)).To(And(
			ContainSubstring("  .data.a\n  .data.b\n  .data.c\n"), ContainSubstring("deletes each transferred field of configmap/web that it omits")))
		Expect(succeeds(ctx, append(transfer, "--dry-run=server", "--filename="+writeFile(next))...)).To(
			MatchRegexp(`the manifest omits these.*\n  \.data\.b\n[^ ]`))
		Expect(pluginWithInput(ctx, "n\n", transfer...).code).NotTo(BeZero())
		Expect(plugin(ctx, append(transfer, "--field=.data.x", "--yes")...).stderr).To(ContainSubstring(`"kubectl-create" does not own .data.x`))
		Expect(plugin(ctx, "transfer", "configmap/web", "--from=kubectl-creat", "--to=git", "--yes").stderr).To(
			ContainSubstring("did you mean kubectl-create?"))
		Expect(realWrites(auditStart)).To(BeEmpty())

		succeeds(ctx, append(transfer, "--field=.data.a", "--yes")...)
		Expect(listOwners(ctx, "configmap/web").ownersOf("ConfigMap")).To(And(
			HaveKeyWithValue(".data.a", []string{"git Apply"}), HaveKeyWithValue(".data.b", []string{"kubectl-create Update"})))
		Expect(eventsOf(ctx, "FieldTransferred")).To(ConsistOf(
			HaveField("Note", `admin transferred 1 field of ConfigMap web from "kubectl-create" to "git"`)))
		Expect(pluginWithInput(ctx, "y\n", transfer...).code).To(BeZero())
		Expect(succeeds(ctx, transfer...)).To(ContainSubstring("nothing left to transfer"))
		Expect(data(ctx)).To(Equal(map[string]string{"a": "old", "b": "old", "c": "old"}))
		Expect(env.ApplyYAML(ctx, "git", namespace, next)).To(Succeed())
		Expect(data(ctx)).To(Equal(map[string]string{"a": "new", "c": "old"}))
	})

})
