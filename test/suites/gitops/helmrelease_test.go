package gitops

import (
	"errors"
	"strings"
	"time"

	"github.com/fluxcd/pkg/ssa/utils"
	. "github.com/onsi/gomega"
	"helm.sh/helm/v4/pkg/action"
	"helm.sh/helm/v4/pkg/kube"
	"helm.sh/helm/v4/pkg/storage/driver"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/test/support/harness"
)

// These journeys follow the manual under a Flux HelmRelease with remediation. Helm's library stands in for helm-controller, with
// the label by which the operator recognizes that controller.

// reconcileHelmRelease installs or upgrades a chart with the manifests, waits, and rolls a failed upgrade back.
func (j *journey) reconcileHelmRelease(manifests string) error {
	return j.reconcileHelmReleaseWithin(harness.Timeout, manifests)
}

func (j *journey) reconcileHelmReleaseWithin(timeout time.Duration, manifests string) error {
	objects := j.objectsOf(manifests)
	for _, object := range objects {
		object.SetLabels(map[string]string{fieldmanager.FluxHelmReleaseLabel: j.release.name})
	}
	template, err := utils.ObjectsToYAML(objects)
	if err != nil {
		return err
	}
	if _, err := j.release.config.Releases.History(j.release.name); errors.Is(err, driver.ErrReleaseNotFound) {
		if err := j.release.install(j.t.Context(), true, template); err != nil {
			return err
		}
	}
	return j.upgradeWith(chartOf([]string{template}), nil, func(upgrade *action.Upgrade) {
		upgrade.WaitStrategy, upgrade.Timeout = kube.StatusWatcherStrategy, timeout
		upgrade.ServerSideApply, upgrade.RollbackOnFailure = "true", true
	})
}

func (j *journey) setWebImage(image, reason string) {
	j.t.Helper()
	j.kubectl("set", "image", "deployment/web", "app="+image)
	j.Eventually(j.syncedCondition).Should(HaveField("Reason", reason))
}

func releaseAfterDiscardedHotfix(j *journey) {
	j.Expect(j.reconcileHelmRelease(inWave(0, "web", "image: 'shop:1'"))).To(Succeed())
	j.setWebImage("shop:hot", v1alpha1.ReasonFieldConflict)
	j.setWebImage("shop:1", v1alpha1.ReasonSynced)
	j.Expect(j.reconcileHelmRelease(inWave(0, "web", "image: 'shop:2'"))).To(MatchError(ContainSubstring("Releases are blocked")))

	j.Expect(j.reconcileHelmRelease(inWave(0, "web", "image: 'shop:2', "+j.printedField()))).To(Succeed())
	j.Expect(j.reconcileHelmRelease(inWave(0, "web", "image: 'shop:3'"))).To(Succeed())
	j.expectPodsOf("web", "shop:3")
}

func retireHelmReleaseBesideHotfix(j *journey) {
	t := j.newTerminal("kubectl ", "kubectl --namespace="+j.namespace+" ")
	const page = "deploy/docs/retire.md"
	checkPolicy := t.block(page, "## With Argo CD or Flux", "deletionPolicy")
	j.Expect(j.reconcileHelmRelease(inWave(0, "web", "image: 'shop:1', deletionPolicy: Orphan"))).To(Succeed())
	j.setWebImage("shop:hot", v1alpha1.ReasonFieldConflict)

	j.t.Log("skipping the first step")
	j.Expect(j.reconcileHelmRelease(inWave(0, "web", "image: 'shop:1', deletionPolicy: Delete"))).NotTo(Succeed())
	t.refuses(strings.Replace(checkPolicy, "2m", "0", 1), "condition not met")

	j.t.Log("keeping the hotfix first")
	j.Expect(j.reconcileHelmRelease(inWave(0, "web", "image: 'shop:hot', deletionPolicy: Orphan"))).To(Succeed())
	j.Expect(j.reconcileHelmRelease(inWave(0, "web", "image: 'shop:hot', deletionPolicy: Delete"))).To(Succeed())
	t.run(checkPolicy)
	j.Expect(j.release.uninstall()).To(Succeed())
	t.run(t.block(page, "## Check that the pods have ended", "kubectl wait"))
}

func fixPausedHelmRelease(j *journey) {
	t := j.newTerminal("kubectl ", "kubectl --namespace="+j.namespace+" ")
	fix := inWave(0, "web", "image: 'shop:1.2'")
	j.Expect(j.reconcileHelmRelease(inWave(0, "web", "image: 'shop:bad'"))).To(Succeed())
	t.run(t.block(stopPage, "## Pausing an Application", "true"))

	j.t.Log("letting the upgrade time out")
	j.Expect(j.reconcileHelmReleaseWithin(time.Second, fix)).NotTo(Succeed())
	j.Expect(j.web().Spec.Image).To(Equal("shop:bad"))

	j.t.Log("resuming while the next upgrade waits")
	upgraded := make(chan error, 1)
	go func() { upgraded <- j.reconcileHelmRelease(fix) }()
	t.run(t.block(stopPage, "### Release a fix during a pause", "kubectl wait"))
	j.Eventually(upgraded).Should(Receive(BeNil()))
	j.expectPodsOf("web", "shop:1.2")

	j.Expect(j.reconcileHelmRelease(inWave(0, "web", "image: 'shop:1.3'"))).To(Succeed())
	j.expectPodsOf("web", "shop:1.3")
}
