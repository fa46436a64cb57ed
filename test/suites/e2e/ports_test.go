package e2e

import (
	"context"
	"fmt"
	"slices"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/watch"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/portedits"
)

var _ = DescribeTable("The Service keeps its endpoints", func(ctx context.Context, history []portedits.State) {
	s := newTestNamespace(ctx)
	s.apply(ctx, "web", history[0].Spec())
	s.expectReady(ctx, "web")
	gaps := s.watchEndpoints(ctx, func(name string) bool { return name != portedits.Foreign && name != portedits.Second })
	if history[0].Second.Number != 0 {
		main, second := gaps, s.watchEndpoints(ctx, func(name string) bool { return name == portedits.Second })
		gaps = func() []string { return append(main(), second()...) }
	}
	for _, state := range history {
		By(fmt.Sprintf("%+v", state))
		foreign := "{}"
		if state.ForeignTarget != "" {
			foreign = fmt.Sprintf("{ports: [{name: %s, port: 81, targetPort: %s}]}", portedits.Foreign, state.ForeignTarget)
		}
		Expect(env.ApplyYAML(ctx, "other", s.name, "{apiVersion: v1, kind: Service, metadata: {name: web}, spec: "+foreign+"}")).To(Succeed())
		s.applyAsPlatform(ctx, "web", fmt.Sprint("paused: ", state.Paused))
		s.apply(ctx, "web", state.Spec())
		Eventually(func() bool {
			app, deployment := s.application(ctx, "web"), s.deployment(ctx, "web")
			isStuck := state.Paused || state.Image == portedits.Broken || conditionOf(app, v1alpha1.ConditionStalled) == "True FieldConflict"
			return app.Status.ObservedGeneration == app.Generation && app.Status.DeploymentStatus.ObservedGeneration == deployment.Generation &&
				(isStuck || conditionOf(app, v1alpha1.ConditionReady) == rolledOut)
		}).WithContext(ctx).Should(BeTrue())
		s.expectCondition(ctx, "web", v1alpha1.ConditionReachable, "True Reachable")
	}
	s.expectReady(ctx, "web")
	Expect(gaps()).To(BeEmpty())
	Expect(s.events(ctx, "web")).NotTo(ContainElement(ContainSubstring("Drift")))
},
	Entry("while a port is renamed during a pause", []portedits.State{
		{Image: portedits.Good, Replicas: 2, Port: 8080, PortName: "app"},
		{Image: portedits.Good, Replicas: 2, Port: 8080, PortName: "http", Paused: true},
		{Image: portedits.Good, Replicas: 2, Port: 8080, PortName: "http"},
	}),
	Entry("while a release that fails changes the port's number and name", []portedits.State{
		{Image: portedits.Good, Replicas: 2, Port: 8080, PortName: "app", NoServicePort: true},
		{Image: portedits.Broken, Replicas: 2, Port: 9090, PortName: "http", NoServicePort: true},
		{Image: portedits.Good, Replicas: 2, Port: 9090, PortName: "http", NoServicePort: true},
	}),
	Entry("while a second port changes its name, and then its number in a release that fails", []portedits.State{
		{Image: portedits.Good, Replicas: 2, Port: 8080, PortName: "app", Second: portedits.Port{Number: 8080, Name: "dns", Protocol: "UDP"}},
		{Image: portedits.Broken, Replicas: 2, Port: 8080, PortName: "app", Second: portedits.Port{Number: 8080, Name: "quic", Protocol: "UDP"}},
		{Image: portedits.Broken, Replicas: 2, Port: 8080, PortName: "app", Second: portedits.Port{Number: 8443, Name: "quic", Protocol: "UDP"}},
		{Image: portedits.Good, Replicas: 2, Port: 8080, PortName: "app", Second: portedits.Port{Number: 8443, Name: "quic", Protocol: "UDP"}},
	}),
	Entry("during the generated sequence of port edits with seed 1", portedits.History(1, 3, 2)),
	Entry("during the generated sequence of port edits with seed 2", portedits.History(2, 3, 2)),
	Entry("during the generated sequence of edits of two ports with seed 3", portedits.TwoPorts(3, 3, 2)),
)

var _ = It("The Service still targets the new pods if its apply is rejected after a successful dry run", func(ctx context.Context) {
	s := newTestNamespace(ctx)
	s.apply(ctx, "web", "image: registry.example/web:1, replicas: 3, port: 8080, expose: NodePort")
	s.expectReady(ctx, "web")
	const renamed = "image: registry.example/web:2, replicas: 3, port: 9090, portName: http, expose: NodePort"
	// A dry run accepts a node port outside the range.
	s.apply(ctx, "web", renamed+", service: {spec: {ports: [{port: 9090, protocol: TCP, nodePort: 80}]}}")
	s.expectCondition(ctx, "web", v1alpha1.ConditionSynced, "False Invalid")
	Eventually(func(g Gomega) {
		service := &corev1.Service{}
		g.Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: s.name, Name: "web"}, service)).To(Succeed())
		g.Expect(service.Spec.Ports).To(HaveExactElements(And(HaveField("Port", int32(8080)), HaveField("TargetPort.StrVal", "http"))))
		g.Expect(service.Spec.Selector).To(HaveLen(2))
		g.Expect(service.OwnerReferences).To(HaveLen(1))
	}).WithContext(ctx).Should(Succeed())
	s.expectCondition(ctx, "web", v1alpha1.ConditionReachable, "True Reachable")
	s.expectCondition(ctx, "web", v1alpha1.ConditionSynced, "False Invalid")
	s.apply(ctx, "web", renamed)
	s.expectReady(ctx, "web")
})

// watchEndpoints watches the EndpointSlices in the namespace. The returned function stops the watch, and returns the
// resource versions at which the port whose name matches had no ready endpoint.
func (s *testNamespace) watchEndpoints(ctx context.Context, matches func(name string) bool) func() []string {
	GinkgoHelper()
	w, err := watcher.Watch(ctx, &discoveryv1.EndpointSliceList{}, client.InNamespace(s.name))
	Expect(err).NotTo(HaveOccurred())
	result := make(chan []string, 1)
	go func() {
		var gaps []string
		serving, started := map[string]bool{}, false
		for event := range w.ResultChan() {
			slice, isSlice := event.Object.(*discoveryv1.EndpointSlice)
			if !isSlice {
				continue
			}
			delete(serving, slice.Name)
			if event.Type != watch.Deleted && slices.ContainsFunc(slice.Endpoints,
				func(e discoveryv1.Endpoint) bool { return *e.Conditions.Ready }) &&
				slices.ContainsFunc(slice.Ports, func(p discoveryv1.EndpointPort) bool { return matches(*p.Name) }) {
				serving[slice.Name], started = true, true
			}
			if started && len(serving) == 0 {
				gaps = append(gaps, slice.ResourceVersion)
			}
		}
		if !started {
			gaps = append(gaps, "all")
		}
		result <- gaps
	}()
	return func() []string {
		w.Stop()
		return <-result
	}
}
