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
		ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: l.pod},
		Spec: corev1.PodSpec{
			RestartPolicy: corev1.RestartPolicyNever,
			Containers:    []corev1.Container{containerWith("--load=http://" + net.JoinHostPort(service.Spec.ClusterIP, "80"))},
		},
	})
	Eventually(ctx, func(g Gomega) {
		answers := l.await(ctx, sample)
		g.Expect(answers[len(answers)-sample:]).To(HaveEach("v1"))
		l.skipped = len(answers)
	}).Should(Succeed(), "pod %s does not reach the Service", l.pod)
	l.began = time.Now()
	return l
}

// await returns the results of all requests, once there are at least count.
func (l *load) await(ctx context.Context, count int) (answers []string) {
	GinkgoHelper()
	Eventually(ctx, func() (int, error) {
		log, err := clientset.CoreV1().Pods(namespace).GetLogs(l.pod, &corev1.PodLogOptions{Container: "app"}).DoRaw(ctx)
		lines := strings.Split(string(log), "\n")
		answers = lines[:len(lines)-1]
		return len(answers) - l.skipped, err
	}).Should(BeNumerically(">=", count), "pod %s has sent too few requests", l.pod)
	return answers[l.skipped:]
}

// expectVersion checks that only one version answers the next requests.
func (l *load) expectVersion(ctx context.Context, version string) {
	GinkgoHelper()
	before := len(l.await(ctx, 0))
	Expect(l.await(ctx, before+sample)[before:]).To(HaveEach(version))
}

// report prints the counts, and returns the causes of the failed requests. It fails the spec if too few requests were sent.
func (l *load) report(ctx context.Context, subject string) []string {
	GinkgoHelper()
	expected := minRate * time.Since(l.began).Seconds()
	sent := len(l.await(ctx, sample))
	failures := l.failures(ctx)
	AddReportEntry(fmt.Sprintf("%s: %d of %d requests failed", subject, len(failures), sent), Offset(1))
	Expect(sent).To(BeNumerically(">=", expected), "the load has sent too few requests")
	return failures
}

func (l *load) failures(ctx context.Context) []string {
	return slices.DeleteFunc(l.await(ctx, 0), func(answer string) bool { return !strings.HasPrefix(answer, "failed:") })
}

// expectNoFailure checks which version answers now, and that no request has failed since the load began.
func (l *load) expectNoFailure(ctx context.Context, version string) {
	GinkgoHelper()
	l.expectVersion(ctx, version)
	Expect(l.report(ctx, "Application")).To(BeEmpty())
}
