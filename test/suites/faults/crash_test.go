package faults

import (
	"context"
	"encoding/json"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/faultproxy"
)

// maxRestarts exceeds the number of writes that the operator needs for any one edit.
const maxRestarts = 12

// crashes labels the specs that kill the operator repeatedly. They restart it without the race detector, because it
// then starts in a fifth of the time.
const crashes = "crashes"

var _ = Describe("A restarted operator produces the same children, whichever write it was killed after,", Label(crashes), func() {
	for _, k := range halfOfKinds(1) {
		if k.optional || k.repeats {
			continue // this kind has no edit of its own
		}
		It("for an edit that causes "+k.name, func(ctx SpecContext) { crash(ctx, k) })
	}
})

// crash makes the same edit to two Applications, and compares their children. For the second Application, the operator
// is killed and restarted after each write.
func crash(ctx context.Context, k requestKind) {
	pending := k.pending
	if pending == nil {
		pending = unsettledProblems
	}
	const reference, killed = "app-lives", "app-dies"
	k.before(ctx, []string{reference, killed})
	k.cause(ctx, reference)
	Eventually(ctx, problemsOf(reference, pending)).Should(BeEmpty())

	writes := oneWrite(killed)
	k.cause(ctx, killed)
	count := 0
	for working := true; working; count++ {
		Expect(count).To(BeNumerically("<", maxRestarts), "the operator must make progress after each restart")
		Eventually(ctx, func(ctx context.Context) bool {
			return writes.Hits() > 1 || len(must(problemsOf(killed, pending)(ctx))) == 0
		}).Should(BeTrue(), "the operator must finish or attempt its next write")
		env.KillOperator()
		proxy.Clear()
		// Add the rule before the restart, because the operator starts writing before it reports ready.
		if working = len(must(problemsOf(killed, pending)(ctx))) > 0; working {
			writes = oneWrite(killed)
		}
		Expect(env.UseReleaseBuild(ctx, true)).To(Succeed())
		start(ctx, operatorFlags...)
	}
	AddReportEntry("restarts", count)
	Eventually(ctx, pending).Should(BeEmpty())
	for _, child := range []string{"Deployment", "Service"} {
		Eventually(ctx, func(ctx context.Context) string { return normalizedChild(ctx, child, killed) }).Should(MatchJSON(normalizedChild(ctx, child, reference)), child)
	}
}

// oneWrite lets one of the operator's writes for an Application pass, and makes the following writes hang. Events and
// dry runs do not count.
func oneWrite(name string) *faultproxy.Rule {
	proxy.Add(faultproxy.Match{Resource: "events"}, faultproxy.Pass())
	return proxy.Add(faultproxy.Match{Verbs: []string{"create", "apply", "patch", "update", "delete"},
		Namespace: namespace, Name: named(name), ExcludeDryRuns: true},
		faultproxy.InTurn(append([]faultproxy.Fault{faultproxy.Pass()}, slices.Repeat([]faultproxy.Fault{faultproxy.Hang(time.Minute)}, 20)...)...))
}

// problemsOf filters the result of pending down to the problems of the named Application.
func problemsOf(name string, pending func(context.Context) ([]string, error)) func(context.Context) ([]string, error) {
	return func(ctx context.Context) ([]string, error) {
		problems, err := pending(ctx)
		return slices.DeleteFunc(problems, func(problem string) bool { return !strings.HasPrefix(problem, name+":") }), err
	}
}

func must[T any](value T, err error) T {
	GinkgoHelper()
	Expect(err).NotTo(HaveOccurred())
	return value
}

// normalizedChild returns a child as JSON without its name, UIDs, versions, cluster IPs and timestamps, so that the
// children of Applications with the same spec are equal. It returns "null" if the child does not exist.
func normalizedChild(ctx context.Context, kind, name string) string {
	GinkgoHelper()
	w := must(takeSnapshot(ctx))
	var child client.Object
	if deployment, ok := w.deployments[name]; ok && kind == "Deployment" {
		child = deployment
	}
	if service, ok := w.services[name]; ok && kind == "Service" {
		service.Spec.ClusterIP, service.Spec.ClusterIPs = "", nil
		child = service
	}
	if child == nil {
		return "null"
	}
	child.SetUID("")
	child.SetResourceVersion("")
	child.SetGeneration(0)
	child.SetCreationTimestamp(metav1.Time{})
	managers := child.GetManagedFields()
	for i := range managers {
		managers[i].Time = nil
	}
	slices.SortFunc(managers, func(a, b metav1.ManagedFieldsEntry) int {
		return strings.Compare(a.Manager+a.Subresource, b.Manager+b.Subresource)
	})
	content := must(runtime.DefaultUnstructuredConverter.ToUnstructured(child))
	text := strings.ReplaceAll(string(must(json.Marshal(content))), name, "NAME")
	for _, owner := range child.GetOwnerReferences() {
		text = strings.ReplaceAll(text, string(owner.UID), "UID") // in managedFields, too
	}
	return text
}
