package gitops

import (
	"os"
	"path/filepath"
	"strings"

	. "github.com/onsi/gomega"

	"mycompany.io/application-operator/test/support/manual"
)

// migrateWhileStopped follows "With the service stopped" with two commits.
func migrateWhileStopped(j *journey, by tool) {
	const page, heading = "deploy/docs/migration.md", "## With the service stopped"
	edits, err := manual.Manifests(page, heading)
	j.Expect(err).NotTo(HaveOccurred())
	migrate, err := manual.Script(page, heading)
	j.Expect(err).NotTo(HaveOccurred())
	job, err := manual.Manifest(page, "# Running a migration")
	j.Expect(err).NotTo(HaveOccurred())
	t := j.newTerminal("kubectl ", "kubectl --namespace="+j.namespace+" ")
	j.Expect(os.WriteFile(filepath.Join(t.folder, "migrate.yaml"), []byte(job), 0o600)).To(Succeed())
	commit := func(spec string) {
		by.deploy(j, "apiVersion: application.mycompany.io/v1alpha1\nkind: Application\nmetadata: {name: web}\n"+spec)
	}
	oldGeneration := func() string {
		return j.kubectl("get", "replicasets", `--output=jsonpath={.items[?(@.spec.template.spec.containers[0].image=="shop:1.0")].metadata.generation}`)
	}

	commit("spec: {image: 'shop:1.0', replicas: 2}")
	j.expectPodsOf("web", "shop:1.0 shop:1.0")
	commit(strings.Replace(edits[0], "spec:\n", "spec:\n  image: shop:1.0\n", 1))
	output, err := t.try(migrate)
	j.Expect(err).NotTo(HaveOccurred(), output)
	stopped := oldGeneration()

	commit(edits[1])
	j.run("wait", "web")
	j.expectPodsOf("web", "shop:1.1 shop:1.1")
	j.Expect(oldGeneration()).To(Equal(stopped), "no old pod should start")

	commit("spec: {image: 'shop:1.2', replicas: 1}")
	j.expectPodsOf("web", "shop:1.2")
}
