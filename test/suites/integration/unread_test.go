package integration

import (
	"context"
	"fmt"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"github.com/onsi/gomega/types"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/controllers/decode"
	"mycompany.io/application-operator/test/support/cluster"
)

// rawApplication returns an empty Application of the test namespace, into which any response can be decoded.
func rawApplication(name string) *unstructured.Unstructured {
	object := &unstructured.Unstructured{}
	object.SetGroupVersionKind(v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))
	object.SetNamespace(namespace)
	object.SetName(name)
	return object
}

// readable returns a function for Eventually that reads the readable fields of an Application.
func readable(name string) func(context.Context) (*v1alpha1.Application, error) {
	return func(ctx context.Context) (*v1alpha1.Application, error) {
		object := rawApplication(name)
		if err := env.Client.Get(ctx, client.ObjectKeyFromObject(object), object); err != nil {
			return nil, err
		}
		app, _, err := decode.Unstructured(object)
		return app, err
	}
}

// writeLabelled applies an Application with the label served=yes, and with fields of a spec in YAML flow style.
func writeLabelled(ctx context.Context, name, fields string) {
	GinkgoHelper()
	Expect(env.ApplyYAML(ctx, author, namespace, fmt.Sprintf(
		`{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s, labels: {served: "yes"}}, spec: {%s}}`,
		name, fields))).To(Succeed())
}

func beInvalidAt(field string) types.GomegaMatcher {
	return And(
		haveCondition(v1alpha1.ConditionSynced, metav1.ConditionFalse, v1alpha1.ReasonInvalid, ContainSubstring(field)),
		haveCondition(v1alpha1.ConditionReady, metav1.ConditionFalse, v1alpha1.ReasonInvalid),
		haveCondition(v1alpha1.ConditionStalled, metav1.ConditionTrue, v1alpha1.ReasonInvalid))
}

// startScopedOperator starts an operator that fills its caches with lists, whereas the suite's operator streams them.
func startScopedOperator(ctx context.Context) (stop func()) {
	GinkgoHelper()
	const streaming = "KUBE_FEATURE_WatchListClient"
	GinkgoT().Setenv(streaming, "false")
	defer GinkgoT().Setenv(streaming, "true")
	Expect(env.StartOperator(ctx, "--watch-namespaces=default,"+namespace, "--application-selector=served=yes")).To(Succeed())
	return func() { Expect(env.StopOperator()).To(Succeed()) }
}

// oversizedArgs make an Application too large for the operator's cache.
var oversizedArgs = ", args: [" + strings.Repeat("a,", 10_000) + "]"

var _ = Describe("An Application that cannot be read whole", Ordered, ContinueOnFailure, func() {
	const (
		first    = "image: registry.example/web:1, port: 80, expose: ClusterIP"
		second   = "image: registry.example/web:2, port: 80, expose: ClusterIP"
		almost   = ", minReadySeconds: 3.0000000000000004"
		orphaned = ", deletionPolicy: Orphan"
	)
	haveImage := func(image string) types.GomegaMatcher {
		return HaveField("Spec.Template.Spec.Containers", ConsistOf(HaveField("Image", image)))
	}

	var restoreCRD func(context.Context) error
	BeforeAll(func(ctx SpecContext) {
		whileOperatorIsDown(ctx, func() {
			var err error
			restoreCRD, err = env.LoosenCRD(ctx)
			Expect(err).NotTo(HaveOccurred())
			DeferCleanup(restoreCRD)
		})
	})

	// Before it starts an operator, the harness decodes the first Application of a list.
	BeforeEach(func(ctx SpecContext) {
		writeLabelled(ctx, "a", first+", paused: true")
		Eventually(ctx, readable("a")).Should(HaveField("Status.ObservedGeneration", BeEquivalentTo(1)))
	})

	It("is Invalid and keeps its children until the field is gone, wherever that is", func(ctx SpecContext) {
		writeLabelled(ctx, web, first)
		eventuallySynced(ctx)
		before := snapshot(mustGet(ctx, deployment))
		for fields, field := range map[string]string{
			almost:                        "cannot read the value of spec.minReadySeconds",
			", future: {a: 1}":            "does not know spec.future",
			", future: 1, paused: true":   "does not know spec.future",
			", future: 1" + oversizedArgs: "does not know spec.future",
			", tolerations: [{key: a}, {key: b, future: x}]": "does not know spec.tolerations[1].future",
		} {
			mark := auditMark()
			writeLabelled(ctx, web, second+fields)
			Eventually(ctx, readable(web)).Should(beInvalidAt(field))
			Expect(probe.CatchUp(ctx)).To(Succeed())
			Expect(writesSince(mark)).To(HaveLen(1), "only the status should be written")
			Expect(snapshot(mustGet(ctx, deployment))).To(Equal(before))
		}

		By("removing the field")
		writeLabelled(ctx, web, second)
		Eventually(ctx, application).Should(And(beSynced(), notBeStalled()))
		Expect(deployment(ctx)).To(haveImage("registry.example/web:2"))
	})

	It("is stopped by an unreadable value in the status, but not by an unknown field there", func(ctx SpecContext) {
		patchStatus := func(fields string) {
			kubectl(ctx, "patch", "appl/web", "--subresource=status", "--type=merge", `--patch={"status": {`+fields+`}}`)
		}
		writeLabelled(ctx, web, first)
		eventuallySynced(ctx)
		patchStatus(`"conflictCount": 0.5`)
		Eventually(ctx, readable(web)).Should(beInvalidAt("status.conflictCount"))

		patchStatus(`"conflictCount": null, "future": 1`)
		writeLabelled(ctx, web, second)
		eventuallySynced(ctx)
		Expect(deployment(ctx)).To(haveImage("registry.example/web:2"))
	})

	DescribeTable("stops no other Application after a restart, and its children survive it under Orphan",
		func(ctx SpecContext, start func(context.Context) func()) {
			broken := map[string]string{
				"number":    orphaned + almost,
				"oversized": orphaned + almost + oversizedArgs,
				"policy":    ", deletionPolicy: {keep: true}",
				"later":     ", deletionPolicy: Retain",
			}
			for name := range broken {
				writeLabelled(ctx, name, first+", serviceName: front-"+name)
			}
			for name := range broken {
				Eventually(ctx, readable(name)).Should(beSynced())
			}
			whileOperatorIsDown(ctx, func() {
				for name, fields := range broken {
					writeLabelled(ctx, name, second+", serviceName: front-"+name+fields)
				}
				writeLabelled(ctx, web, first)
				Expect(env.ApplyYAML(ctx, author, namespace, strings.Replace(manifest("{image: a, future: 1}"), web, "unserved", 1))).To(Succeed())
				defer start(ctx)()

				eventuallySynced(ctx)
				for name := range broken {
					By("deleting " + name)
					Eventually(ctx, readable(name)).Should(And(beInvalidAt("spec."), haveFinalizer()))
					Expect(env.Client.Delete(ctx, rawApplication(name))).To(Succeed())
					eventuallyGone(ctx, rawApplication(name))
					kept, front := &appsv1.Deployment{}, &corev1.Service{}
					Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: name}, kept)).To(Succeed())
					Expect(env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "front-" + name}, front)).To(Succeed())
					Expect(kept).To(And(haveImage("registry.example/web:1"), HaveField("OwnerReferences", BeEmpty())))
					Expect(front.OwnerReferences).To(BeEmpty())
				}
				writeLabelled(ctx, web, second)
				eventuallySynced(ctx)
				Expect(readable("unserved")(ctx)).To(HaveField("Status.Conditions", BeEmpty()))
			})
		},
		Entry("in the operator, with several namespaces and a selector", startScopedOperator),
		Entry("in the manager of another program", embedController),
	)

	It("is counted in the metrics, and causes no write at a restart", func(ctx SpecContext) {
		writeLabelled(ctx, web, first+orphaned+almost)
		Eventually(ctx, readable(web)).Should(And(beInvalidAt("spec.minReadySeconds"), haveFinalizer()))
		mark := auditMark()
		Expect(env.RestartOperator(ctx, operatorFlags...)).To(Succeed())
		Expect(probe.CatchUp(ctx)).To(Succeed())
		Expect(writesSince(mark)).To(BeEmpty())
		Expect(writesSince(begin, cluster.OnResource("deployments"))).To(BeEmpty())
		Expect(env.Metric(ctx, `application_operator_application_conditions{condition="Synced",reason="Invalid",status="False"`)).To(BeNumerically(">=", 1))

		Expect(env.Client.Delete(ctx, rawApplication(web))).To(Succeed())
		eventuallyGone(ctx, rawApplication(web))
	})

	It("is reported in an Event if the API server cannot apply its status either", func(ctx SpecContext) {
		whileOperatorIsDown(ctx, func() {
			writeLabelled(ctx, web, first+", minReadySeconds: many")
			Expect(restoreCRD(ctx)).To(Succeed())
		})
		Eventually(ctx, func(ctx context.Context) string { return kubectl(ctx, "events", "--for=appl/web") }).Should(
			MatchRegexp(`Warning +Invalid .*spec\.minReadySeconds`))
		Expect(writesSince(begin, cluster.OnResource("deployments"))).To(BeEmpty())
	})
})
