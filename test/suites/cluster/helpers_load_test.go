package cluster

import (
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// sample is a number of requests that takes longer to send than an earlier request takes to time out.
	sample = 80
	// minRate is half of the requests that the load should send in a second.
	minRate = 10
)

// load is a pod that sends requests to the address of a Service, and logs each answer.
type load struct {
	pod string
	// skipped is the number of requests before began. They can fail, because a new Service takes a moment to reach the node.
	skipped int
	began   time.Time
}

func startLoad(ctx context.Context, w workload) *load {
	GinkgoHelper()
	service, err := clientset.CoreV1().Services(namespace).Get(ctx, w.name, metav1.GetOptions{})
	Expect(err).NotTo(HaveOccurred())
	l := &load{pod: "load-" + w.name}
	create(ctx, &corev1.Pod{
		Namespace: namespace, Name: l.pod,
		Spec: corev1.PodSpec{
			RestartPolicy: corev1.RestartPolicyNever,
			Containers:    []corev1.Container{containerWith("--load=http://" + net.JoinHostPort(service.Spec.ClusterIP, "80"))},
		},
	})
	l.await(ctx, sample)
	Eventually(ctx, func(g Gomega) {
		answers := l.await(ctx, sample)
		g.Expect(summarize(without("v1", answers[len(answers)-sample:]))).To(BeEmpty())
		l.skipped = len(answers)
	}).WithTimeout(time.Minute).Should(Succeed(),
		"pod %s does not reach Service %s: check that no network policy blocks requests within namespace %s", l.pod, w.name, namespace)
	l.began = time.Now()
	return l
}

// await returns the results of all requests, once there are at least count.
func (l *load) await(ctx context.Context, count int) (answers []answer) {
	GinkgoHelper()
	Eventually(ctx, func() (int, error) {
		log, err := clientset.CoreV1().Pods(namespace).GetLogs(l.pod, &corev1.PodLogOptions{Container: "app", Timestamps: true}).DoRaw(ctx)
		answers = parseAnswers(string(log))
		return len(answers) - l.skipped, err
	}).Should(BeNumerically(">=", count), "pod %s has sent too few requests", l.pod)
	return answers[l.skipped:]
}

// expectVersion checks that only one version answers the next requests.
func (l *load) expectVersion(ctx context.Context, version string) {
	GinkgoHelper()
	before := len(l.await(ctx, 0))
	if others := without(version, l.await(ctx, before+sample)[before:]); len(others) > 0 {
		Fail(fmt.Sprintf("only %s should answer, but the requests got:\n%s", version, summarize(others)))
	}
}

// report prints the counts, and returns the failed requests. It fails the spec if too few requests were sent.
func (l *load) report(ctx context.Context, subject string) []answer {
	GinkgoHelper()
	expected := minRate * time.Since(l.began).Seconds()
	sent := len(l.await(ctx, sample))
	failures := l.failures(ctx)
	AddReportEntry(fmt.Sprintf("%s: %d of %d requests failed", subject, len(failures), sent), Offset(1))
	Expect(sent).To(BeNumerically(">=", expected), "the load has sent too few requests")
	return failures
}

func (l *load) failures(ctx context.Context) []answer {
	return slices.DeleteFunc(l.await(ctx, 0), func(a answer) bool { return !strings.HasPrefix(a.text, "failed:") })
}

// expectNoFailure checks which version answers now, and that no request has failed since the load began.
func (l *load) expectNoFailure(ctx context.Context, version string) {
	GinkgoHelper()
	l.expectVersion(ctx, version)
	if failures := l.report(ctx, "Application"); len(failures) > 0 {
		Fail(fmt.Sprintf("%d requests have failed:\n%s", len(failures), summarize(failures)))
	}
}

// awaitEndOf waits until the latest request got another answer than a version, or has failed.
func (l *load) awaitEndOf(ctx context.Context, version string) {
	GinkgoHelper()
	Eventually(ctx, func() string {
		answers := l.await(ctx, 1)
		return answers[len(answers)-1].text
	}).ShouldNot(Equal(version), "the release has not reached the Service's clients")
}
