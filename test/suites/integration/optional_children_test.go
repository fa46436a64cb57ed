package integration

import (
	"context"
	"fmt"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	autoscalingv2 "k8s.io/api/autoscaling/v2"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	gatewayv1 "sigs.k8s.io/gateway-api/apis/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

const autoscalerManager = "kube-controller-manager"

func autoscaler(ctx context.Context) (*autoscalingv2.HorizontalPodAutoscaler, error) {
	return get[autoscalingv2.HorizontalPodAutoscaler](ctx)
}

func route(ctx context.Context) (*gatewayv1.HTTPRoute, error) { return get[gatewayv1.HTTPRoute](ctx) }

// optionalKind describes an optional child kind for expectFullChild.
type optionalKind struct {
	object client.Object
	// first and second are two spec fragments that request the child. edit is a patch that sets the live object's field
	// to the value in second. own is the spec of an object that a user created before the Application.
	first, second, edit, field, own string
}

// expectFullChild asserts that an optional child supports adoption, re-creation, conflicts, pruning and orphaning.
func expectFullChild(ctx SpecContext, k optionalKind) {
	GinkgoHelper()
	kind, err := env.Client.GroupVersionKindFor(k.object)
	Expect(err).NotTo(HaveOccurred())
	spec := func(rest string) string {
		return "{image: registry.example/web:1, port: 8080, expose: ClusterIP, " + rest + "}"
	}
	live := func(ctx context.Context) (client.Object, error) {
		object := k.object.DeepCopyObject().(client.Object)
		return object, env.Client.Get(ctx, key(), object)
	}
	target := func() client.Object { return stub(k.object.DeepCopyObject().(client.Object)) }

	By("checking that a user's existing object is adopted only with the adopt annotation")
	Expect(env.ApplyYAML(ctx, "user", namespace, childManifest(kind.GroupVersion().String(), kind.Kind, "spec: "+k.own))).To(Succeed())
	given(ctx, spec(""))
	write(ctx, spec(k.first))
	Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonResourceExists))
	Expect(env.MergeYAML(ctx, "user", target(), "{metadata: {annotations: {"+v1alpha1.AnnotationAdopt+": web}}}")).To(Succeed())
	eventuallySynced(ctx)
	Expect(mustGet(ctx, live)).To(beControlledBy(mustGet(ctx, application)))

	By("deleting the child, and checking that it is re-created and then needs no writes, even after a restart")
	Expect(env.Client.Delete(ctx, target())).To(Succeed())
	Eventually(ctx, live).Should(beControlledBy(mustGet(ctx, application)))
	waitForQuiet()
	atRest := auditMark()
	touch(ctx, "again")
	whileOperatorIsDown(ctx, func() {})
	expectNoWrites(atRest)

	By("causing a conflict, then yielding")
	Expect(env.MergeYAML(ctx, "ops", target(), k.edit)).To(Succeed())
	conflicting := conflict(kind.Kind, kind.GroupVersion().String(), k.field, "ops", byUpdate, nil)
	Eventually(ctx, application).Should(haveConflicts(conflicting))
	write(ctx, spec("conflictPolicy: Yield, "+k.first))
	Eventually(ctx, application).Should(haveYielded(conflicting))
	given(ctx, spec(k.second))

	By("removing the child from the spec during a pause, then resuming while the operator is down")
	write(ctx, spec("paused: true"))
	Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonPaused,
		ContainSubstring(kind.Kind+" web is no longer in the spec")))
	whileOperatorIsDown(ctx, func() { write(ctx, spec("")) })
	eventuallyGone(ctx, target())
	Eventually(ctx, application).Should(And(beSynced(), HaveField("Status.OptionalChildren", BeEmpty())))

	By("deleting the Application under deletionPolicy Orphan")
	given(ctx, spec("deletionPolicy: Orphan, "+k.first))
	Expect(env.Client.Delete(ctx, applicationStub())).To(Succeed())
	eventuallyGone(ctx, applicationStub())
	Expect(mustGet(ctx, live).GetOwnerReferences()).To(BeEmpty())
}

var _ = DescribeTable("An optional child supports adoption, re-creation, conflicts, pruning and orphaning:", expectFullChild,
	Entry("the autoscaler", optionalKind{
		object: &autoscalingv2.HorizontalPodAutoscaler{},
		first:  "autoscaling: {maxReplicas: 4, behavior: {scaleDown: {stabilizationWindowSeconds: 0}}, metrics: [{type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1024Mi}}}]}",
		second: "autoscaling: {maxReplicas: 9, targetCPUUtilizationPercentage: 50}",
		edit:   "{spec: {maxReplicas: 9}}", field: ".spec.maxReplicas",
		own: "{maxReplicas: 4, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}}",
	}),
	Entry("the disruption budget", optionalKind{
		object: &policyv1.PodDisruptionBudget{}, first: "disruptionBudget: {}", second: "disruptionBudget: {maxUnavailable: 2}",
		edit: "{spec: {maxUnavailable: 2}}", field: ".spec.maxUnavailable", own: "{maxUnavailable: 1}",
	}),
)

var _ = DescribeTable("A switch from autoscaling to replicas drops only the claim of the autoscaler's controller:",
	func(ctx SpecContext, manager string, isDropped bool) {
		given(ctx, "{image: 'a:1', autoscaling: {minReplicas: 2, maxReplicas: 6}}")
		scale(ctx, manager, 4)
		Expect(mustGet(ctx, deployment).ManagedFields).To(ContainElement(HaveField("Manager", manager)))
		write(ctx, "{image: 'a:2', replicas: 3}")
		if !isDropped {
			Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, manager, byUpdate, "scale")))
			return
		}
		Eventually(ctx, deployment).Should(HaveField("Spec.Replicas", HaveValue(BeEquivalentTo(3))))
		Expect(containerOf(web)(ctx).Image).To(Equal("a:2"))
	},
	Entry("on GKE", "vpa-recommender", true),
	Entry("on k3s", "k3s", true),
	Entry("on MicroK8s", "kubelite", true),
	Entry("not that of a downscaler", "kube-downscaler", false),
)

var _ = Describe("spec.route", func() {
	const routeCRD = "crd/httproutes.gateway.networking.k8s.io"
	const routed = "{image: registry.example/web:1, port: 8080, servicePort: 80, expose: ClusterIP, serviceName: front, " +
		"route: {parentRefs: [{name: public}], hostnames: ['*.example', shop.example], pathPrefix: /cart}}"
	grantRoutes := func(ctx context.Context) {
		kubectl(ctx, "patch", "clusterrole/application-operator", "--type=json", "--patch-file=../../../deploy/components/routes/rule.yaml")
		DeferCleanup(func(ctx context.Context) {
			whileOperatorIsDown(ctx, func() {
				kubectl(ctx, "delete", "--ignore-not-found", routeCRD)
				kubectl(ctx, "apply", "--server-side", "--force-conflicts", "--filename=../../../deploy/rbac/role.yaml")
			})
		})
	}
	setRouteStatus := func(ctx context.Context, accepted, reason string) {
		GinkgoHelper()
		condition := fmt.Sprintf(`{"type": "%%s", "status": "%%s", "reason": "%%s", "message": "", "observedGeneration": %d, "lastTransitionTime": "2026-01-01T00:00:00Z"}`, mustGet(ctx, route).Generation)
		kubectl(ctx, "patch", "httproute/web", "--subresource=status", "--type=merge", fmt.Sprintf(
			`--patch={"status": {"parents": [{"controllerName": "example.com/gateway", "parentRef": {"name": "public", "namespace": %q}, "conditions": [%s, %s]}]}}`,
			namespace, fmt.Sprintf(condition, "Accepted", accepted, reason), fmt.Sprintf(condition, "ResolvedRefs", "True", "ResolvedRefs")))
	}

	It("publishes no pods of a blocked Deployment on a new Gateway, but restores a deleted route", func(ctx SpecContext) {
		through := func(gateways string) string { return "expose: ClusterIP, route: {parentRefs: [" + gateways + "]}" }
		Expect(env.InstallRouteCRD(ctx)).To(Succeed())
		whileOperatorIsDown(ctx, func() { grantRoutes(ctx) })
		given(ctx, released(1, 6, "expose: ClusterIP"))
		blockByScaling(ctx)
		write(ctx, released(2, 6, through("{name: internal}")))
		Eventually(ctx, application).Should(waitToPublish("HTTPRoute"))
		Expect(kubectl(ctx, "get", "httproutes", "--output=name")).To(BeEmpty())
		given(ctx, released(2, 5, through("{name: internal}")))

		By("deleting the route during the next conflict")
		scale(ctx, "kubectl", 4)
		write(ctx, released(3, 5, through("{name: internal}")))
		Eventually(ctx, application).Should(HaveField("Status.Message", ContainSubstring("also deploys")))
		deleted := mustGet(ctx, route)
		Expect(env.Client.Delete(ctx, deleted)).To(Succeed())
		Eventually(ctx, route).Should(HaveField("UID", Not(Equal(deleted.UID))))

		By("adding a Gateway")
		write(ctx, released(3, 5, through("{name: internal}, {name: public}")))
		Eventually(ctx, application).Should(waitToPublish("HTTPRoute"))
		Expect(mustGet(ctx, route).Spec.ParentRefs).To(HaveLen(1))
		given(ctx, released(3, 4, through("{name: internal}, {name: public}")))
		Expect(mustGet(ctx, route).Spec.ParentRefs).To(HaveLen(2))

		By("changing only the path")
		scale(ctx, "kubectl", 3)
		before := snapshot(mustGet(ctx, route))
		write(ctx, released(4, 4, "expose: ClusterIP, route: {parentRefs: [{name: internal}, {name: public}], pathPrefix: /admin}"))
		Eventually(ctx, application).Should(waitToPublish("HTTPRoute"))
		Expect(snapshot(mustGet(ctx, route))).To(Equal(before))
	})

	It("reports a missing CRD or permission, recovers without a restart, and reflects the route's status in Reachable", func(ctx SpecContext) {
		mayBeDenied = true
		write(ctx, routed)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonKindMissing,
			ContainSubstring("remove spec.route")))
		Expect(mustGet(ctx, deployment)).To(beControlledBy(mustGet(ctx, application)))
		Expect(env.InstallRouteCRD(ctx)).To(Succeed())
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonForbidden,
			ContainSubstring("the component routes")))
		grantRoutes(ctx)
		Eventually(ctx, application).Should(And(beSynced(), HaveField("Status.Address", "shop.example"),
			haveCondition(v1alpha1.ConditionReachable, "False", v1alpha1.ReasonRoutePending, ContainSubstring("Gateway public yet: check that it exists in namespace "+namespace))))
		rule := mustGet(ctx, route).Spec.Rules[0]
		Expect(rule.Matches[0].Path.Value).To(HaveValue(Equal("/cart")))
		Expect(rule.BackendRefs).
			To(HaveExactElements(And(HaveField("Name", BeEquivalentTo("front")), HaveField("Port", HaveValue(BeEquivalentTo(80))))))

		rollOut(ctx)
		Eventually(ctx, eventReasons).Should(ContainElement("Normal RolledOut"))
		setRouteStatus(ctx, "False", "NotAllowedByListeners")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReachable, "False", v1alpha1.ReasonRouteRejected,
			ContainSubstring("NotAllowedByListeners")))
		setRouteStatus(ctx, "True", "Accepted")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionReachable, "True", v1alpha1.ReasonReachable))
		Eventually(ctx, eventNotes).WithArguments(v1alpha1.ReasonRouteRejected).Should(ConsistOf(ContainSubstring("NotAllowedByListeners")))
		Expect(eventReasons(ctx)).To(And(ContainElement("Warning RouteRejected"), Not(ContainElement("Warning RoutePending"))))

		By("removing the CRD, then removing the route from the spec")
		kubectl(ctx, "delete", routeCRD)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonKindMissing))
		given(ctx, "{image: registry.example/web:1}")
		Eventually(ctx, eventNotes).WithArguments(v1alpha1.ReasonFieldsRemoved).Should(ConsistOf(HavePrefix("The operator deleted Service front,")))
	})

	It("gets spec.labels like every other child, while the pods do not, and orphaned children keep them", func(ctx SpecContext) {
		mayBeDenied = true
		Expect(env.InstallRouteCRD(ctx)).To(Succeed())
		grantRoutes(ctx)
		const all = "image: a, port: 8080, expose: ClusterIP, autoscaling: {maxReplicas: 2}, disruptionBudget: {}, " +
			"route: {parentRefs: [{name: public}]}, deletionPolicy: Orphan"
		// One label replaces a label of the operator, and one repeats its value.
		const labelled = "{" + all + ", labels: {team: shop, app.kubernetes.io/name: shop, app.kubernetes.io/instance: web}, " +
			"serviceLabels: {team: edge, app.kubernetes.io/managed-by: application-operator}}"
		expectLabels := func(common, ofService map[string]string) {
			GinkgoHelper()
			for _, child := range []client.Object{
				mustGet(ctx, deployment), mustGet(ctx, autoscaler), mustGet(ctx, get[policyv1.PodDisruptionBudget]), mustGet(ctx, route),
			} {
				Expect(child.GetLabels()).To(Equal(common), "%T", child)
			}
			Expect(mustGet(ctx, service).Labels).To(Equal(map[string]string(labels.Merge(common, ofService))))
		}
		given(ctx, "{"+all+"}")
		bare := mustGet(ctx, deployment)
		ofUser := map[string]string{"team": "shop", v1alpha1.LabelName: "shop", v1alpha1.LabelInstance: web}
		ofService := map[string]string{"team": "edge", v1alpha1.LabelManagedBy: v1alpha1.LabelOwnerValue}

		given(ctx, labelled)
		expectLabels(labels.Merge(bare.Labels, ofUser), ofService)
		Expect(mustGet(ctx, deployment).Spec).To(Equal(bare.Spec))

		By("removing the labels")
		given(ctx, "{"+all+"}")
		expectLabels(bare.Labels, nil)

		By("deleting the Application")
		given(ctx, labelled)
		kubectl(ctx, "delete", "appl/web", "--timeout=3m")
		expectLabels(labels.Merge(v1alpha1.SelectorLabels(web), ofUser), ofService)
	})

	It("changes the route's backend port only together with the Service's port", func(ctx SpecContext) {
		mayBeDenied = true
		Expect(env.InstallRouteCRD(ctx)).To(Succeed())
		grantRoutes(ctx)
		spec := func(port int, hostname, expose string) string {
			return fmt.Sprintf("{image: a, port: 8080, servicePort: %d, expose: %s, route: {parentRefs: [{name: public}], hostnames: [%s]}}",
				port, expose, hostname)
		}
		expectPort := func(port int) {
			GinkgoHelper()
			Expect(mustGet(ctx, service).Spec.Ports).To(HaveExactElements(HaveField("Port", BeEquivalentTo(port))))
			Expect(mustGet(ctx, route).Spec.Rules[0].BackendRefs[0].Port).To(HaveValue(BeEquivalentTo(port)))
		}
		given(ctx, spec(80, "a.example", "ClusterIP"))
		edit(ctx, "ops", serviceStub(), "{spec: {type: NodePort}}")
		write(ctx, spec(81, "a.example", "ClusterIP"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict,
			ContainSubstring("HTTPRoute web is not applied")))
		expectPort(80)
		given(ctx, spec(81, "a.example", "NodePort"))

		Expect(env.MergeYAML(ctx, "ops", stub(&gatewayv1.HTTPRoute{}), "{spec: {hostnames: [b.example]}}")).To(Succeed())
		Eventually(ctx, application).Should(HaveField("Status.Conflicts", HaveLen(1)))
		write(ctx, spec(82, "a.example", "NodePort"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonFieldConflict,
			ContainSubstring("until HTTPRoute web can be updated too")))
		expectPort(81)
		given(ctx, spec(82, "b.example", "NodePort"))
		expectPort(82)
	})

	It("supports adoption, re-creation, conflicts, pruning and orphaning of the HTTPRoute", func(ctx SpecContext) {
		mayBeDenied = true // the authorizer sees the new permission with a delay
		Expect(env.InstallRouteCRD(ctx)).To(Succeed())
		grantRoutes(ctx)
		expectFullChild(ctx, optionalKind{
			object: &gatewayv1.HTTPRoute{},
			first:  "route: {parentRefs: [{name: public}], hostnames: [a.example]}",
			second: "route: {parentRefs: [{name: other, sectionName: https}], hostnames: [b.example]}",
			edit:   "{spec: {hostnames: [b.example]}}", field: ".spec.hostnames", own: "{hostnames: [a.example]}",
		})
	})
})

var _ = Describe("spec.autoscaling", func() {
	const autoscaled = "{image: registry.example/web:1, autoscaling: {minReplicas: 2, maxReplicas: 6}}"
	replicas := func(count int) OmegaMatcher { return HaveField("Spec.Replicas", HaveValue(BeEquivalentTo(count))) }

	It("starts the Deployment at minReplicas, and reports when the autoscaler cannot scale", func(ctx SpecContext) {
		given(ctx, autoscaled)
		Expect(mustGet(ctx, deployment)).To(replicas(2))
		Expect(ownedByOperator(mustGet(ctx, deployment))).NotTo(ContainElement(replicasField))
		rollOut(ctx)
		kubectl(ctx, "patch", "hpa/web", "--subresource=status", "--type=merge",
			`--patch={"status": {"desiredReplicas": 0, "conditions": [{"type": "ScalingActive", "status": "False", "reason": "FailedGetResourceMetric"}]}}`)
		Eventually(ctx, application).Should(HaveField("Status.Message",
			ContainSubstring("HorizontalPodAutoscaler web cannot scale (FailedGetResourceMetric)")))
	})

	DescribeTable("starts the Deployment at minReplicas if it replaces", func(ctx SpecContext, zero, minimum string, want int) {
		given(ctx, "{image: registry.example/web:1, "+zero+"}")
		whileOperatorIsDown(ctx, func() { write(ctx, "{image: registry.example/web:2, autoscaling: {"+minimum+"maxReplicas: 4}}") })
		eventuallySynced(ctx)
		started := mustGet(ctx, deployment)
		Expect(started).To(replicas(want))
		Expect(started.Generation).To(BeEquivalentTo(2), "one write must change both the count and the image")
		Expect(ownedByOperator(started)).NotTo(ContainElement(replicasField))
	},
		Entry("a zero in spec.replicas", "replicas: 0", "minReplicas: 2, ", 2),
		Entry("a zero in spec.deployment, and minReplicas is absent", "deployment: {spec: {replicas: 0}}", "", 1),
	)

	DescribeTable("leaves the Deployment at a zero that", func(ctx SpecContext, first string, stop func(SpecContext)) {
		given(ctx, "{image: registry.example/web:1, "+first+"}")
		stop(ctx)
		given(ctx, autoscaled)
		Expect(mustGet(ctx, deployment)).To(replicas(0))
	},
		Entry("was handed over earlier", "replicas: 0", func(ctx SpecContext) { given(ctx, "{image: registry.example/web:1}") }),
		Entry("another manager has scaled to", "replicas: 3", func(ctx SpecContext) { scale(ctx, "kubectl", 0) }),
		Entry("another manager also owns", "replicas: 0", func(ctx SpecContext) { applyDeployment(ctx, "other", "spec: {replicas: 0}") }),
	)

	It("creates no autoscaler for a Deployment that does not belong to the Application", func(ctx SpecContext) {
		applyDeployment(ctx, "somebody", adoptableSpec)
		write(ctx, autoscaled)
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonResourceExists))
		eventuallyGone(ctx, stub(&autoscalingv2.HorizontalPodAutoscaler{}))
	})

	DescribeTable("can be switched to spec.replicas and back, even if the operator stops", func(ctx SpecContext, verb, group, resource string) {
		given(ctx, autoscaled)
		scale(ctx, autoscalerManager, 5)
		grant := revoke(ctx, verb, group, resource)
		write(ctx, "{image: registry.example/web:1, replicas: 3}")
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonForbidden))
		Expect(*mustGet(ctx, deployment).Spec.Replicas).To(BeNumerically(">=", 3))
		whileOperatorIsDown(ctx, func() {
			scale(ctx, autoscalerManager, mustGet(ctx, autoscaler).Spec.MaxReplicas)
			grant()
		})
		eventuallySynced(ctx)
		eventuallyGone(ctx, stub(&autoscalingv2.HorizontalPodAutoscaler{}))
		Expect(mustGet(ctx, deployment)).To(replicas(3))

		given(ctx, "{image: registry.example/web:2, replicas: 4}")
		given(ctx, autoscaled)
		Expect(mustGet(ctx, deployment)).To(replicas(4))
	},
		Entry("before it removes the autoscaler's ownership of the count", "patch", "apps", "deployments"),
		Entry("before it limits the autoscaler to the desired count", "patch", "autoscaling", "horizontalpodautoscalers"),
		Entry("before it deletes the autoscaler", "delete", "autoscaling", "horizontalpodautoscalers"),
	)

	It("delays pruning and orphaning while the operator cannot read the autoscaler", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, port: 8080, expose: ClusterIP, deletionPolicy: Orphan, autoscaling: {maxReplicas: 2}}")
		grantList, grantGet := revoke(ctx, "list", "autoscaling", "horizontalpodautoscalers"),
			revoke(ctx, "get", "autoscaling", "horizontalpodautoscalers")
		whileOperatorIsDown(ctx, func() { write(ctx, "{image: registry.example/web:2, deletionPolicy: Orphan}") })
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonForbidden,
			ContainSubstring("Service web is not deleted")))
		Expect(podSpec(ctx).Containers[0].Image).To(Equal("registry.example/web:2"))
		Expect(env.Client.Delete(ctx, applicationStub())).To(Succeed())
		Eventually(ctx, application).Should(HaveField("Status.Message",
			ContainSubstring("waits for the operator to orphan HorizontalPodAutoscaler web")))
		grantGet()
		grantList()
		eventuallyGone(ctx, applicationStub())
		Expect(mustGet(ctx, autoscaler).OwnerReferences).To(BeEmpty())
	})
})

var _ = Describe("spec.serviceName", func() {
	named := func(name string) string {
		return "{image: registry.example/web:1, port: 8080, expose: ClusterIP, serviceName: " + name + "}"
	}
	serviceNames := func(ctx context.Context) (names []string, err error) {
		list := &corev1.ServiceList{}
		err = env.Client.List(ctx, list, client.InNamespace(namespace))
		for i := range list.Items {
			names = append(names, list.Items[i].Name+" of "+list.Items[i].OwnerReferences[0].Name)
		}
		return names, err
	}

	It("sets the Service's name, and a Service of a previous name is pruned after a restart", func(ctx SpecContext) {
		given(ctx, exposedSpec)
		Expect(env.ApplyYAML(ctx, author, namespace, manifest(named("front")))).To(MatchError(ContainSubstring("spec.serviceName cannot be changed")))
		for _, name := range []string{"front", "back"} {
			whileOperatorIsDown(ctx, func() {
				write(ctx, "{image: registry.example/web:1}")
				write(ctx, named(name))
			})
			Eventually(ctx, serviceNames).Should(ConsistOf(name + " of web"))
			Eventually(ctx, application).Should(And(beSynced(), haveCondition(v1alpha1.ConditionReachable, "True", v1alpha1.ReasonReachable)))
		}
		given(ctx, "{image: registry.example/web:1}")
		Expect(serviceNames(ctx)).To(BeEmpty())
	})

	It("can be used by a second Application once the first one no longer has that Service", func(ctx SpecContext) {
		first := "{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: first}, spec: %s}"
		Expect(env.ApplyYAML(ctx, author, namespace, fmt.Sprintf(first, named("front")))).To(Succeed())
		Eventually(ctx, serviceNames).Should(ConsistOf("front of first"))
		write(ctx, named("front"))
		Eventually(ctx, application).Should(haveCondition(v1alpha1.ConditionSynced, "False", v1alpha1.ReasonResourceExists,
			ContainSubstring("controlled by Application first")))
		expectQuietRestart(ctx)
		Expect(env.ApplyYAML(ctx, author, namespace, fmt.Sprintf(first, "{image: a}"))).To(Succeed())
		Eventually(ctx, serviceNames).Should(ConsistOf("front of web"))
	})

	It("does not make the operator delete a user's Service that has the Application as its owner", func(ctx SpecContext) {
		given(ctx, exposedSpec)
		tied := mustGet(ctx, service)
		tied.Name, tied.ResourceVersion, tied.UID, tied.ManagedFields, tied.Spec.ClusterIP, tied.Spec.ClusterIPs = "copy", "", "", nil, "", nil
		Expect(env.Client.Create(ctx, tied, client.FieldOwner("user"))).To(Succeed())
		catchUp()
		given(ctx, "{image: registry.example/web:1}")
		Expect(serviceNames(ctx)).To(ConsistOf("copy of web"))
	})
})

var _ = DescribeTable("The CRD rejects", func(ctx SpecContext, rest, message string) {
	Expect(env.ApplyYAML(ctx, author, namespace, manifest("{image: a, "+rest+"}"))).To(MatchError(ContainSubstring(message)))
},
	Entry("autoscaling together with replicas", "replicas: 1, autoscaling: {maxReplicas: 2}", "both decide the number of pods"),
	Entry("minReplicas above maxReplicas", "autoscaling: {minReplicas: 3, maxReplicas: 2}", "minReplicas is above maxReplicas"),
	Entry("a disruption budget with both minAvailable and maxUnavailable", "disruptionBudget: {minAvailable: 1, maxUnavailable: 1}", "both minAvailable and maxUnavailable"),
	Entry("a disruption budget above 100%", "disruptionBudget: {minAvailable: 101%}", "from 0% to 100%"),
	Entry("a route without a Service", "route: {parentRefs: [{name: a}]}", "spec.route needs spec.expose"),
)
