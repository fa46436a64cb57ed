package gitops

import (
	"fmt"
	"slices"
	"strings"

	"github.com/fluxcd/cli-utils/pkg/kstatus/polling"
	"github.com/fluxcd/pkg/ssa"
	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// pipeline is a tool that deploys a commit, and returns its own verdict on the rollout.
type pipeline struct {
	name   string
	commit func(j *journey, manifests string) error
	// isHelm is set if a hotfix stays shared once Git has its value.
	isHelm bool
}

var pipelines = []pipeline{
	{name: "Argo CD", commit: func(j *journey, manifests string) error {
		if j.argoSettings.healthScript == "" {
			j.addHealthCheck()
		}
		argoSync{}.run(j, manifests)
		return j.awaitHealth(j.objectsOf(manifests)[0])
	}},
	{name: "a Kustomization", commit: func(j *journey, manifests string) error {
		j.sync(manifests)
		poller := polling.NewStatusPoller(j.env.Client, j.env.Client.RESTMapper(), polling.Options{})
		return waitFor(ssa.NewResourceManager(j.env.Client, poller, ssa.Owner{}), j.objectsOf(manifests)[0])
	}},
	{name: "a HelmRelease", commit: (*journey).reconcileHelmRelease, isHelm: true},
}

// followSale adds two pods to the one in Git, and deploys with only commits until the sale ends. A second sale stays for good.
func followSale(j *journey, by pipeline) {
	commit := func(count int, fields string) error {
		return by.commit(j, strings.Replace(inWave(0, "web", fields), "replicas: 1", fmt.Sprint("replicas: ", count), 1))
	}
	expectPods := func(pods int, image, reason string) {
		j.t.Helper()
		j.expectPodsOf("web", strings.Join(slices.Repeat([]string{image}, pods), " "))
		j.Eventually(j.syncedCondition).Should(HaveField("Reason", reason))
	}
	releaseDuringSale := func(image, fields string) {
		j.t.Helper()
		j.Expect(commit(1, "image: '"+image+"', "+fields)).To(Succeed())
		expectPods(3, image, v1alpha1.ReasonFieldsYielded)
	}
	j.Expect(commit(1, "image: 'shop:1'")).To(Succeed())

	j.t.Log("scaling up, and releasing twice")
	j.kubectl("scale", "deployment/web", "--replicas=3")
	releaseDuringSale("shop:2", "")
	releaseDuringSale("shop:3", "")

	j.t.Log("releasing a failing image, and reverting it")
	j.Expect(commit(1, "image: does-not-exist, progressDeadlineSeconds: 1")).NotTo(Succeed())
	j.Expect(j.deployment().Spec.Replicas).To(HaveValue(BeEquivalentTo(3)))
	releaseDuringSale("shop:3", "")

	j.t.Log("undoing a release, and releasing its fix")
	releaseDuringSale("shop:bad", "")
	field := fmt.Sprintf("replacesHotfix: %q", j.changePods("rollout undo deployment/web"))
	j.Expect(j.web().Status.Message).NotTo(ContainSubstring("replicas"), "no advice should ask for the count")
	if by.isHelm {
		releaseDuringSale("shop:3", "")
	}
	releaseDuringSale("shop:4", field)

	j.t.Log("scaling back, and releasing")
	j.kubectl("scale", "deployment/web", "--replicas=1")
	j.Expect(commit(1, "image: 'shop:5'")).To(Succeed())
	expectPods(1, "shop:5", v1alpha1.ReasonSynced)

	j.t.Log("committing the count of a second sale, and lowering it later")
	j.kubectl("scale", "deployment/web", "--replicas=3")
	j.Expect(commit(3, "image: 'shop:5'")).To(Succeed())
	expectPods(3, "shop:5", v1alpha1.ReasonSynced)
	if by.isHelm {
		j.Expect(commit(2, "image: 'shop:6'")).To(MatchError(ContainSubstring("take web --shared")))
		j.run("take", "web", "--shared", "--yes")
	}
	j.Expect(commit(2, "image: 'shop:6'")).To(Succeed())
	expectPods(2, "shop:6", v1alpha1.ReasonSynced)
}
