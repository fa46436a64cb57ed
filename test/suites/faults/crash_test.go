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

// maxRestarts is more than any flow has writes.
const maxRestarts = 12

// crashes labels the specs that kill the operator again and again. They leave one that is as shipped: it starts in a fifth of the time.
const crashes = "crashes"

var _ = Describe("An operator that is killed after each of its writes comes to the same end", Label(crashes), func() {
	for _, k := range requestKinds {
		if k.optional || k.repeats {
			continue // no flow of its own
		}
		It("as one that lives: "+k.name, func(ctx SpecContext) { crash(ctx, k) })
	}
})

// crash lets the operator finish the work for one Application, and then for another, with one write in each of its lives.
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
		Expect(count).To(BeNumerically("<", maxRestarts), "each life has to bring the work forward")
		Eventually(ctx, func(ctx context.Context) bool {
			return writes.Hits() > 1 || len(must(problemsOf(killed, pending)(ctx))) == 0
		}).Should(BeTrue(), "it goes on")
		env.KillOperator()
		proxy.Clear()
		// Before the next life begins: much is written before it counts as ready.
		if working = len(must(problemsOf(killed, pending)(ctx))) > 0; working {
			writes = oneWrite(killed)
		}
		Expect(env.Ship(ctx, true)).To(Succeed())
		start(ctx, operatorFlags...)
	}
	AddReportEntry("lives", count)
	Eventually(ctx, pending).Should(BeEmpty())
	for _, child := range []string{"Deployment", "Service"} {
		Eventually(ctx, func(ctx context.Context) string { return normalizedChild(ctx, child, killed) }).Should(MatchJSON(normalizedChild(ctx, child, reference)), child)
	}
}

// oneWrite lets the operator write once for an Application, and answers no other write. Events and dry runs do not count.
func oneWrite(name string) *faultproxy.Rule {
	proxy.Add(faultproxy.Match{Resource: "events"}, faultproxy.Pass())
	return proxy.Add(faultproxy.Match{Verbs: []string{"create", "apply", "patch", "update", "delete"}, Namespace: namespace, Name: named(name), Stored: true},
		faultproxy.InTurn(append([]faultproxy.Fault{faultproxy.Pass()}, slices.Repeat([]faultproxy.Fault{faultproxy.Hang(time.Minute)}, 20)...)...))
}

// problemsOf returns what is not done yet for one Application.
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

// normalizedChild returns what a child of any Application of the same spec has in common with it: all but its identity, its address
// and the times.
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
