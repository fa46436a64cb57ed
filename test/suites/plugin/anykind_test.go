package plugin

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

func configMapManifest(data string) string {
	return "{apiVersion: v1, kind: ConfigMap, metadata: {name: web}, data: " + data + "}"
}

var _ = Describe("On objects of any kind,", func() {
	data := func(ctx context.Context) map[string]string { return get(ctx, &corev1.ConfigMap{}).Data }

	It("the transfer command moves only ownership, after a preview and a confirmation", func(ctx SpecContext) {
		Expect(env.CreateYAML(ctx, "kubectl-create", namespace, configMapManifest("{a: old, b: old, c: old}"))).To(Succeed())
		transfer := []string{"transfer", "configmap/web", "--from=kubectl-create", "--to=git"}
		next := configMapManifest("{a: new, c: old}")
		Expect(succeeds(ctx, append(transfer, "--dry-run=client")...)).To(And(
			ContainSubstring("  .data.a\n  .data.b\n  .data.c\n"), ContainSubstring("deletes each of these fields that it omits")))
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

	It("the owners command with --type finds a manually edited object in a list of several pages", func(ctx SpecContext) {
		for i := range 120 {
			Expect(env.ApplyYAML(ctx, "git", namespace,
				fmt.Sprintf("{apiVersion: v1, kind: ConfigMap, metadata: {name: c%d, labels: {tier: a}}, data: {a: x}}", i))).To(Succeed())
		}
		Expect(env.ApplyYAML(ctx, "git", namespace, configMapManifest("{a: x}"))).To(Succeed())
		edit(ctx, "kubectl-edit", get(ctx, &corev1.ConfigMap{}), "{data: {a: edited}}")

		table := succeeds(ctx, "owners", "--type=cm", "--manager=kubectl*", "--output=table")
		Expect(table).To(MatchRegexp(`^OBJECT +MANAGER +OPERATION +AGE +FIELDS\nconfigmap/web +kubectl-edit +Update +\w+ +\.data\.a\n$`))
		Expect(succeeds(ctx, "owners", "--type=cm", "-A", "--manager=*-edit", "--output=table")).To(MatchRegexp(namespace + " +configmap/web"))
		Expect(strings.Count(succeeds(ctx, "owners", "--type=cm", "-l", "tier=a", "--output=table"), "configmap/")).To(Equal(120))
		Expect(listOwners(ctx, "--type=cm", "--manager=git").Items).To(HaveLen(120))
		Expect(listOwners(ctx, "--type=cm", "--manager=unknown").Items).To(BeEmpty())
	})
})

// A command's memory must not grow with the number of unrelated objects, so each list must be paged or have a selector.
var _ = suite.AfterEachAttempt(func() {
	lists, err := env.Audit().Since(auditStart, cluster.ByUserAgent("kubectl-application/"), cluster.Complete(), cluster.WithVerb("list"))
	Expect(err).NotTo(HaveOccurred())
	for _, e := range lists {
		query := e.Query()
		Expect(query.Get("limit")+query.Get("fieldSelector")+query.Get("labelSelector")).NotTo(BeEmpty(),
			"a list request has neither a limit nor a selector: %s", e)
	}
})
