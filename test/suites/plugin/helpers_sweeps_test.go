package plugin

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/test/support/suite"
)

// seededSample returns all cases in a seeded order, or under FULL=0 only the first ones.
func seededSample[T any](cases []T, size int) []T {
	rand.New(rand.NewPCG(1, 0)).Shuffle(len(cases), func(i, j int) { cases[i], cases[j] = cases[j], cases[i] })
	if suite.Full() {
		return cases
	}
	return cases[:size]
}

// expectNoWrongCase fails with all wrong cases of a batch, so that one run shows their pattern.
func expectNoWrongCase(wrong []string, total int) {
	GinkgoHelper()
	if len(wrong) > 0 {
		Fail(fmt.Sprintf("%d of %d cases are wrong:\n%s", len(wrong), total, strings.Join(wrong, "\n")))
	}
}

// workloadValues are the values of a Deployment that a sweep changes.
type workloadValues struct {
	Image    string
	Replicas int32
	// Argument is the only one, or empty.
	Argument string
	// Variable is the value of the only one, MODE, or empty.
	Variable string
}

// pods returns the values without the count.
func (w workloadValues) pods() workloadValues {
	w.Replicas = 0
	return w
}

// inContainer returns the values as fields of a container, or of an Application's spec.
func (w workloadValues) inContainer() string {
	fields := fmt.Sprintf("image: '%s', args: [%s]", w.Image, w.Argument)
	if w.Variable != "" {
		fields += ", env: [{name: MODE, value: " + w.Variable + "}]"
	}
	return fields
}

// with returns the values after a change, whose empty fields change nothing.
func (w workloadValues) with(change workloadValues) workloadValues {
	return workloadValues{
		Image: cmp.Or(change.Image, w.Image), Replicas: cmp.Or(change.Replicas, w.Replicas),
		Argument: cmp.Or(change.Argument, w.Argument), Variable: cmp.Or(change.Variable, w.Variable),
	}
}

func (a namedApp) deployment(ctx context.Context) *appsv1.Deployment {
	live := &appsv1.Deployment{}
	Expect(env.Client.Get(ctx, a.key(), live)).To(Succeed())
	return live
}

func (a namedApp) workload(ctx context.Context) workloadValues {
	live := a.deployment(ctx)
	values := podValuesOf(&live.Spec.Template.Spec)
	values.Replicas = *live.Spec.Replicas
	return values
}

func podValuesOf(pod *corev1.PodSpec) workloadValues {
	container := pod.Containers[0]
	values := workloadValues{Image: container.Image, Argument: strings.Join(container.Args, " ")}
	for _, variable := range container.Env {
		values.Variable += variable.Value
	}
	return values
}

// revisions returns the ReplicaSets of an Application, the oldest revision first.
func (a namedApp) revisions(ctx context.Context) []appsv1.ReplicaSet {
	list := &appsv1.ReplicaSetList{}
	Expect(env.Client.List(ctx, list, client.InNamespace(namespace), client.MatchingLabels{"app": string(a)})).To(Succeed())
	slices.SortFunc(list.Items, func(a, b appsv1.ReplicaSet) int { return cmp.Compare(revisionNumber(&a), revisionNumber(&b)) })
	return list.Items
}

// awaitObserved waits until the operator and the Deployment controller have seen the current generations.
func (a namedApp) awaitObserved(ctx context.Context) {
	GinkgoHelper()
	Eventually(ctx, a.read).Should(HaveField("Status.ObservedGeneration", a.read(ctx).Generation), string(a))
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		live := a.deployment(ctx)
		g.Expect(live.Status.ObservedGeneration).To(Equal(live.Generation))
	}).Should(Succeed(), string(a))
}

// newBarrier returns a function that waits until the operator has handled all earlier writes. The queue is ordered, so those
// reconciles have begun when a probe catches up, and have ended when it has caught up again.
func newBarrier(ctx context.Context) func(context.Context) {
	GinkgoHelper()
	probe, err := env.NewProbe(ctx)
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(suite.DeleteWorkloads, env, probe.Namespace())
	return func(ctx context.Context) {
		GinkgoHelper()
		Expect(probe.CatchUp(ctx)).To(Succeed())
		Expect(probe.CatchUp(ctx)).To(Succeed())
	}
}
