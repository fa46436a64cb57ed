package integration

import (
	"bufio"
	"context"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/suite"
)

// conflictGauge holds the values of the metric application_operator_field_conflicts, keyed by "KIND MANAGER".
type conflictGauge map[string]float64

// withMetrics restarts the operator with a metrics endpoint until the test ends. The returned function reads the gauge.
func withMetrics(ctx context.Context) func(context.Context) (conflictGauge, error) {
	GinkgoHelper()
	address, err := env.ReserveAddress()
	Expect(err).NotTo(HaveOccurred())
	DeferCleanup(func(ctx SpecContext) { Expect(env.RestartOperator(ctx, operatorFlags...)).To(Succeed()) })
	Expect(env.RestartOperator(ctx, append(operatorFlags, "--metrics-bind-address="+address)...)).To(Succeed())
	return func(ctx context.Context) (conflictGauge, error) { return readGauge(ctx, "http://"+address+"/metrics") }
}

func readGauge(ctx context.Context, url string) (conflictGauge, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return nil, err
	}
	response, err := http.DefaultClient.Do(request)
	if err != nil {
		return nil, err
	}
	defer response.Body.Close()
	gauge := conflictGauge{}
	for lines := bufio.NewScanner(response.Body); lines.Scan(); {
		var kind, manager, count string
		labels, found := strings.CutPrefix(lines.Text(), "application_operator_field_conflicts{kind=\"")
		if !found {
			continue
		}
		kind, labels, _ = strings.Cut(labels, `",manager="`)
		manager, count, _ = strings.Cut(labels, `"} `)
		if gauge[kind+" "+manager], err = strconv.ParseFloat(count, 64); err != nil {
			return nil, fmt.Errorf("%s: %w", lines.Text(), err)
		}
	}
	return gauge, nil
}

var _ = Describe("A conflict", suite.Core, func() {
	const spec = "{image: registry.example/web:1, replicas: 8, env: [{name: A, value: ours}], conflictPolicy: %s, hotfixPolicy: Share}"

	for _, policy := range []string{"Abort", "Yield"} {
		reason := map[string]string{"Abort": v1alpha1.ReasonFieldConflict, "Yield": v1alpha1.ReasonFieldsYielded}[policy]

		It("emits one Event when the set of conflicting fields changes and one when it becomes empty, under "+policy, func(ctx SpecContext) {
			given(ctx, fmt.Sprintf(spec, policy))

			By("causing a conflict on one field")
			scale(ctx, "kubectl", 5)
			Eventually(func() ([]string, error) { return eventNotes(ctx, reason) }).Should(ConsistOf(ContainSubstring("replicas")))

			By("causing a conflict on a second field")
			editApp(ctx, "ops", "env: [{name: A, value: theirs}]")
			Eventually(func() ([]string, error) { return eventNotes(ctx, reason) }).Should(ConsistOf(
				Not(ContainSubstring("env")), And(ContainSubstring("replicas"), MatchRegexp(`env A|env\[name="A"\]`))))

			By("triggering reconciles, changing unrelated fields, and restarting the operator")
			waitForQuiet()
			mark, message := auditMark(), mustGet(ctx, application).Status.Message
			for _, value := range []string{"1", "2", "3"} {
				touch(ctx, value)
				kubectl(ctx, "annotate", "--overwrite", "deployment/web", "note="+value)
			}
			scale(ctx, "kubectl", 6)
			whileOperatorIsDown(ctx, func() {})
			Consistently(func() int { return eventWritesSince(mark) }).Should(BeZero())
			Expect(mustGet(ctx, application).Status.Message).To(Equal(message), "the message should not change")
			expectNoWrites(mark)

			By("resolving the two conflicts one after the other")
			editApp(ctx, "ops", "env: [{name: A, value: ours}]")
			Eventually(func() ([]string, error) { return eventNotes(ctx, reason) }).Should(HaveLen(3))
			scale(ctx, "kubectl", 8)
			eventuallySynced(ctx)
			Eventually(ctx, eventReasons).Should(ConsistOf("Warning "+reason, "Warning "+reason, "Warning "+reason, "Normal Synced"))
			Expect(mustGet(ctx, application).Status.Conditions).NotTo(ContainElement(HaveField("Type", v1alpha1.ConditionStalled)))
		})
	}

	It("lists each field once per manager, sorted, in a message that does not depend on the order of the writes", func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, "Abort"))
		applyDeployment(ctx, `ops "night" team`, otherImage, client.ForceOwnership)
		applyDeployment(ctx, "a, b: c", otherImage, client.ForceOwnership)
		scale(ctx, "kubectl", 5)
		want := haveConflicts(
			onDeployment(replicasField, "kubectl", byUpdate, "scale"),
			onDeployment(imageField, "a, b: c", byApply),
			onDeployment(imageField, `ops "night" team`, byApply),
		)
		Eventually(ctx, application).Should(want)
		message := mustGet(ctx, application).Status.Message
		Expect(message).To(ContainSubstring(`.spec.replicas is owned by "kubectl" (Update, subresource scale); %s is owned by "a, b: c" (Apply) and %q (Apply)`,
			imageField, `ops "night" team`))

		By("repeating the writes in a different order, with an operator restart")
		applyDeployment(ctx, `ops "night" team`, otherImage, client.ForceOwnership)
		whileOperatorIsDown(ctx, func() { scale(ctx, "kubectl", 7) })
		waitForQuiet()
		Expect(mustGet(ctx, application)).To(want)
		Expect(mustGet(ctx, application).Status.Message).To(Equal(message))
	})

	It("is counted in a metric by kind and manager, whose series disappears when the conflict ends", func(ctx SpecContext) {
		gauge := withMetrics(ctx)
		const exposed = "{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP, conflictPolicy: Yield}"
		given(ctx, exposed)
		Expect(gauge(ctx)).To(BeEmpty())

		By("causing conflicts as two well-known managers and two unknown ones")
		scale(ctx, "kubectl", 5)
		applyDeployment(ctx, "zoe", otherImage, client.ForceOwnership)
		edit(ctx, "adam", serviceStub(), "{spec: {ports: [{port: 8080, targetPort: 1}]}}")
		patchStatus(ctx, "kubectl-edit", `{"phase": "Failed"}`)
		Eventually(ctx, gauge).Should(Equal(conflictGauge{
			"Deployment kubectl": 1, "Deployment other": 1, "Service other": 1, "Application kubectl-edit": 1}))

		By("restarting the operator, which must rebuild the metric")
		gauge = withMetrics(ctx)
		Eventually(ctx, gauge).Should(HaveLen(4))

		By("resolving one conflict, then deleting the Application")
		scale(ctx, "kubectl", 2)
		Eventually(ctx, gauge).Should(Not(HaveKey("Deployment kubectl")))
		Expect(env.Client.Delete(ctx, applicationStub())).To(Succeed())
		Eventually(ctx, gauge).Should(BeEmpty())
	})

	It("is not retried, and ends as soon as the other manager restores the desired value", func(ctx SpecContext) {
		given(ctx, fmt.Sprintf(spec, "Abort"))
		scale(ctx, "kubectl", 5)
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kubectl", byUpdate, "scale")))
		By("checking that no retry is sent for longer than the maximum back-off")
		mark := auditMark()
		Consistently(func() cluster.Events { return writesSince(mark) }).WithTimeout(maxBackoff + quietPeriod).Should(BeEmpty())
		scale(ctx, "kubectl", 8)
		eventuallySynced(ctx)
	})

	It("blocks only the affected child, and causes no requests while it lasts", func(ctx SpecContext) {
		given(ctx, "{image: registry.example/web:1, replicas: 2, port: 8080, expose: ClusterIP, hotfixPolicy: Share}")
		kubectl(ctx, "scale", "deployment/web", "--replicas=1")
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kubectl", byUpdate, "scale")))
		write(ctx, "{image: registry.example/web:2, replicas: 2, port: 9090, expose: ClusterIP, serviceLabels: {team: shop}, hotfixPolicy: Share}")
		Eventually(ctx, service).Should(HaveField("Labels", HaveKeyWithValue("team", "shop")))
		Eventually(ctx, service).Should(HaveField("Spec.Ports", ConsistOf(HaveField("Port", BeEquivalentTo(9090)))))
		Eventually(ctx, application).Should(haveConflicts(onDeployment(replicasField, "kubectl", byUpdate, "scale")))
		Expect(mustGet(ctx, application).Status.Message).To(ContainSubstring("Releases are blocked"))
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:1"))
		waitForQuiet()
		mark := auditMark()
		Consistently(func() (cluster.Events, error) { return env.OperatorRequests(mark, cluster.InNamespace(namespace)) }).Should(BeEmpty())
		kubectl(ctx, "scale", "deployment/web", "--replicas=2")
		eventuallySynced(ctx)
		Expect(writesSince(mark, cluster.OnResource("deployments"))).To(HaveLen(1), "the blocked update should be applied exactly once")
		Expect(mustGet(ctx, deployment).Spec.Template.Spec.Containers[0].Image).To(Equal("registry.example/web:2"))
	})
})
