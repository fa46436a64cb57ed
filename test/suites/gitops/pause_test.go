package gitops

import (
	"strings"

	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

const stopPage = "deploy/docs/stop.md"

// pauseBesideSyncs follows the manual's commands to pause and to resume, while a tool keeps applying the file.
func pauseBesideSyncs(j *journey, by tool) {
	const heading = "## Pausing an Application"
	t := j.newTerminal("kubectl ", "kubectl --namespace="+j.namespace+" ")
	by.deploy(j, inWave(0, "web", "image: 'shop:1'"))
	j.run("wait", "web")

	t.run(t.block(stopPage, heading, "true"))
	for _, image := range []string{"shop:1", "shop:2"} {
		by.deploy(j, inWave(0, "web", "image: '"+image+"'"))
		j.Expect(j.web().Spec.Paused).To(BeTrue(), "after the sync of %s", image)
	}
	j.expectSynced(v1alpha1.ReasonPaused, "shop:1")

	t.run(t.block(stopPage, heading, "null"))
	j.run("wait", "web")
	j.expectPodsOf("web", "shop:2")
	by.deploy(j, inWave(0, "web", "image: 'shop:3'"))
	j.run("wait", "web")
	j.expectPodsOf("web", "shop:3")
}

// awaitCommitAtZero checks that the manual's wait does not pass before the sync of a stopped service.
func awaitCommitAtZero(j *journey, by tool) {
	t := j.newTerminal("kubectl ", "kubectl --namespace="+j.namespace+" ")
	wait := t.block(stopPage, "## After scaling to zero", "jsonpath")
	by.deploy(j, inWave(0, "web", "image: 'shop:1', replicas: 2"))
	j.run("wait", "web")
	t.refuses(strings.ReplaceAll(wait, "10m", "1s"), "timed out")

	j.kubectl("scale", "deployment/web", "--replicas=0")
	by.deploy(j, inWave(0, "web", "image: 'shop:2', replicas: 0"))
	t.run(wait)
	j.Expect(j.image()).To(Equal("shop:2"))
}
