package faults

import (
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	admissionv1 "k8s.io/api/admission/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

var _ = Describe("When a webhook denies Deployments with a different message each time, the operator", func() {
	DescribeTable("writes the status once, and retries with back-off until the webhook is removed",
		func(ctx SpecContext, before string, code int32, reason string) {
			names := numbered(5)
			if before != "" {
				givenSynced(ctx, names, before)
			}
			denying := serveDenier(ctx, code)
			mark, begun := now(), time.Now()
			applyAll(ctx, names, newImage)

			By("waiting for several attempts for each Application")
			const tries = 5 // the last attempts are seconds apart
			Eventually(func() []string { return denying.reviewedLessThan(names, tries) }).Should(BeEmpty())
			Eventually(ctx, syncedStates).Should(HaveExactElements("False/" + reason))
			// On a slow machine, a request can time out. The status then reports ApplyFailed, and afterwards the denial
			// again.
			late := func(names ...string) int {
				return len(requests(mark, statusWrites, func(e cluster.Event) bool {
					return slices.Contains(names, e.ObjectRef.Name) && strings.Contains(e.RequestBody(), v1alpha1.ReasonApplyFailed)
				}))
			}
			for _, name := range names {
				named := cluster.Named(name)
				Expect(len(requests(mark, named, statusWrites, cluster.WithCode(http.StatusOK)))).To(
					BeNumerically("<=", 1+2*late(name)), "writes of the status")
				Expect(len(requests(mark, named, cluster.OnResource("deployments"), cluster.Writes()))).To(
					BeNumerically("<=", maxAttempts(begun)), "writes of the Deployment")
			}
			Expect(len(requests(mark, cluster.OnResource("events"), cluster.Writes()))).To(
				BeNumerically("<=", 2*(len(names)+late(names...))), "Events")

			By("removing the webhook")
			Expect(denying.webhook.Unregister(ctx)).To(Succeed())
			Eventually(ctx, unsettledProblems).Should(BeEmpty())
		},
		Entry("for new Applications", "", int32(0), v1alpha1.ReasonForbidden),
		Entry("for edited Applications", exposed, int32(0), v1alpha1.ReasonForbidden),
		Entry("if the denial has the status code 422", exposed, int32(http.StatusUnprocessableEntity), v1alpha1.ReasonForbidden),
	)
})

// denier is a validating webhook that denies every request with a random message, and counts the requests.
type denier struct {
	code    int32
	webhook *harness.Webhook

	mu      sync.Mutex
	reviews map[string]int // by the name of the object
}

func (b *denier) review(request *admissionv1.AdmissionRequest) *admissionv1.AdmissionResponse {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.reviews[request.Name]++
	return &admissionv1.AdmissionResponse{Result: &metav1.Status{Code: b.code, Message: randomMessage()}}
}

// randomMessage returns a random number and a few words in random order.
func randomMessage() string {
	words := []string{"not", "on", "a", "Friday"}
	rand.Shuffle(len(words), func(i, j int) { words[i], words[j] = words[j], words[i] })
	return fmt.Sprint("ticket ", rand.Uint64(), ": ", words)
}

// reviewedLessThan returns the named Applications whose Deployment the webhook has reviewed fewer than the given times.
func (b *denier) reviewedLessThan(names []string, times int) (rest []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, name := range names {
		if b.reviews[name] < times {
			rest = append(rest, name)
		}
	}
	return rest
}

// serveDenier registers a denier for the Deployments in the spec's namespace, until the end of the spec.
func serveDenier(ctx context.Context, code int32) *denier {
	GinkgoHelper()
	b := &denier{code: code, reviews: map[string]int{}}
	var err error
	b.webhook, err = env.ServeValidating(ctx, namespace, b.review)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(b.webhook.Close)
	eventuallyDryRun(ctx, MatchError(ContainSubstring("ticket")))
	return b
}

// eventuallyDryRun waits until the error from a dry-run creation of a Deployment satisfies the matcher, because quotas
// and webhooks take effect after a delay.
func eventuallyDryRun(ctx context.Context, matcher types.GomegaMatcher) {
	GinkgoHelper()
	labels := map[string]string{"probe": "probe"}
	probe := &appsv1.Deployment{
		Namespace: namespace, Name: "probe",
		Spec: appsv1.DeploymentSpec{
			Selector: &metav1.LabelSelector{MatchLabels: labels},
			Template: corev1.PodTemplateSpec{
				ObjectMeta: metav1.ObjectMeta{Labels: labels},
				Spec:       corev1.PodSpec{Containers: []corev1.Container{{Name: "probe", Image: "registry.example/probe:1"}}},
			},
		},
	}
	Eventually(ctx, func(ctx context.Context) error {
		return env.Client.Create(ctx, probe.DeepCopy(), client.DryRunAll)
	}).Should(matcher)
}
