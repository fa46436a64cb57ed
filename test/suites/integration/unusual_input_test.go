package integration

import (
	"context"
	"fmt"
	"net/http"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/cluster"
)

// newestUnusualInputs are the unusualInputs for features that are new, or enabled by default, in Kubernetes 1.37.
var newestUnusualInputs = map[string][]string{
	v1alpha1.ReasonFieldsMutated: {"pod: {schedulingGroup: {podGroupName: b}}"},
	v1alpha1.ReasonSynced: {
		"pod: {volumes: [{name: a, projected: {sources: [{clusterTrustBundle: {name: a, path: c}}]}}]}",
		"pod: {volumes: [{name: a, projected: {sources: [{podCertificate: {signerName: a.example.com/b, keyType: ED25519, credentialBundlePath: d}}]}}]}",
	},
}

var _ = Describe("A value that the API server would not store as written", func() {
	DescribeTable("gets the expected Synced reason and is not applied repeatedly",
		func(ctx SpecContext, minor string, unusualInputs map[string][]string) {
			Expect(env.SkipBefore(minor, "the API server handles these fields as expected", Skip)).To(Succeed())
			want := map[string]string{}
			for reason, list := range unusualInputs {
				for _, input := range list {
					name := fmt.Sprintf("odd-%d", len(want))
					want[name] = reason + " for " + input
					Expect(env.ApplyYAML(ctx, author, namespace, fmt.Sprintf(
						"{apiVersion: application.mycompany.io/v1alpha1, kind: Application, metadata: {name: %s}, spec: %s}", name, unusualSpec(input)))).To(Succeed(), input)
				}
			}
			reasons := func(ctx context.Context) (map[string]string, error) {
				list := &v1alpha1.ApplicationList{}
				err := env.Client.List(ctx, list, client.InNamespace(namespace))
				got := map[string]string{}
				for i := range list.Items {
					synced := meta.FindStatusCondition(list.Items[i].Status.Conditions, v1alpha1.ConditionSynced)
					_, input, _ := strings.Cut(want[list.Items[i].Name], " for ")
					if synced != nil {
						got[list.Items[i].Name] = synced.Reason + " for " + input
					}
				}
				return got, err
			}
			Eventually(ctx, reasons).Should(Equal(want))
			waitForQuiet()

			By("triggering a reconcile of each Application, which retries each mutated child at most once")
			mark := auditMark()
			wake := func(object client.Object, patch string) {
				GinkgoHelper()
				Expect(env.MergeYAML(ctx, "waker", object, patch)).To(Succeed())
			}
			wakeAll := func(round int) {
				GinkgoHelper()
				for name := range want {
					wake(&v1alpha1.Application{Namespace: namespace, Name: name},
						fmt.Sprintf("{metadata: {labels: {round: r%d}}}", round))
				}
				waitForQuiet()
			}
			wakeAll(0)
			Expect(len(acceptedApplies(mark))).To(BeNumerically("<=", len(unusualInputs[v1alpha1.ReasonFieldsMutated])))

			By("triggering more reconciles through the Applications and the Deployments' status")
			mark = auditMark()
			for round := range 2 {
				wakeAll(round + 1)
				deployments := &appsv1.DeploymentList{}
				Expect(env.Client.List(ctx, deployments, client.InNamespace(namespace))).To(Succeed())
				for i := range deployments.Items {
					deployments.Items[i].Status.Replicas++
					Expect(env.Client.Status().Update(ctx, &deployments.Items[i])).To(Succeed())
				}
				waitForQuiet()
			}
			Expect(acceptedApplies(mark)).To(BeEmpty())
			Expect(reasons(ctx)).To(Equal(want))

			By("labelling the children, which retries each mutated child once in a dry run")
			kubectl(ctx, "label", "deployments,services", "--all", "note=mine")
			waitForQuiet()
			Expect(acceptedApplies(mark)).To(BeEmpty())
			Expect(env.OperatorRequests(mark, cluster.Event.DryRun, cluster.InNamespace(namespace))).
				To(HaveLen(len(unusualInputs[v1alpha1.ReasonFieldsMutated])))
			Expect(reasons(ctx)).To(Equal(want))
		},
		Entry("on every supported Kubernetes version", "1.34", unusualInputs),
		Entry("on Kubernetes 1.37 and later", "1.37", newestUnusualInputs),
	)
})

// acceptedApplies returns the operator's successful writes of Deployments and Services since mark.
func acceptedApplies(mark cluster.Mark) cluster.Events {
	GinkgoHelper()
	return writesSince(mark, cluster.Any(cluster.OnResource("deployments"), cluster.OnResource("services")),
		cluster.WithCode(http.StatusOK, http.StatusCreated))
}
