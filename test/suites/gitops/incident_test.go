package gitops

import (
	"fmt"
	"strings"

	. "github.com/onsi/gomega"
)

// denyLatest is a policy against the tag latest, with a placeholder for the namespace whose Deployments it checks.
const denyLatest = `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: NAMESPACE}
spec:
  matchConstraints:
    namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: NAMESPACE}}
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], resources: [deployments], operations: [CREATE, UPDATE]}]
  validations:
  - {expression: "object.spec.template.spec.containers.all(c, !c.image.endsWith(':latest'))", reason: Forbidden}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: NAMESPACE}
spec: {policyName: NAMESPACE, validationActions: [Deny]}
`

// inWave returns the manifest of an Application with one pod, whose spec also has the given fields.
func inWave(wave int, name, fields string) string {
	return fmt.Sprintf(`
---
apiVersion: application.mycompany.io/v1alpha1
kind: Application
metadata: {name: %s, annotations: {%s: "%d"}}
spec: {replicas: 1, %s}
`, name, syncWave, wave, fields)
}

// expectPodsOf waits until all pods of an Application run an image.
func (j *journey) expectPodsOf(name, image string) {
	j.t.Helper()
	j.Eventually(func() string {
		return j.kubectl("get", "pods", "--selector=app="+name, "--output=jsonpath={.items[*].spec.containers[0].image}")
	}).Should(Equal(image))
}

// expectRejectedCreation waits until a policy or a quota has taken effect.
func (j *journey) expectRejectedCreation(message string, object ...string) {
	j.t.Helper()
	j.Eventually(func() error {
		_, err := j.env.Kubectl(j.t.Context(), append([]string{"create", "--dry-run=server", "--namespace=" + j.namespace}, object...)...)
		return err
	}).Should(MatchError(ContainSubstring(message)))
}

// correctRejectedWrites syncs commits whose children the API server rejects, each with a later wave and followed by its correction.
func correctRejectedWrites(j *journey) {
	j.addHealthCheck()
	j.apply(strings.ReplaceAll(denyLatest, "NAMESPACE", j.namespace))
	j.kubectl("create", "quota", "few", "--hard=services.nodeports=0")
	j.expectRejectedCreation("denied request", "deployment", "probe", "--image=shop:latest")
	j.expectRejectedCreation("exceeded quota", "service", "nodeport", "probe", "--tcp=80")
	const exposed = "port: 8080, expose: ClusterIP"
	argoSync{}.run(j, inWave(0, "web", "image: 'shop:1', "+exposed))

	for i, commit := range []struct{ fields, reason string }{
		{fields: "image: 'shop:latest', " + exposed, reason: "Forbidden"},
		{fields: "image: 'shop:2', port: 8080, expose: NodePort", reason: "Forbidden"},
		{fields: "image: 'shop:3', route: {parentRefs: [{name: public}]}, " + exposed, reason: "KindMissing"},
	} {
		j.t.Log("committing " + commit.fields)
		j.Expect(argoSync{}.sync(j, inWave(0, "web", commit.fields)+laterJob)).To(MatchError("Application web is Degraded"))
		j.Expect(j.kubectl("get", "appl/web", `--output=jsonpath={.status.conditions[?(@.type=="Synced")].reason}`)).To(Equal(commit.reason))
		j.Expect(j.uids("jobs")).To(BeEmpty())

		corrected := fmt.Sprint("shop:", i+2)
		argoSync{}.run(j, inWave(0, "web", "image: '"+corrected+"', "+exposed)+laterJob)
		j.expectPodsOf("web", corrected)
		j.kubectl("delete", "job/drop-column")
	}
}

// passHealthyChanges syncs changes that must not fail a sync with a later wave.
func passHealthyChanges(j *journey) {
	j.addHealthCheck()
	for _, fields := range []string{
		"port: 8080, expose: ClusterIP",
		"port: 9090, expose: ClusterIP",
		"port: 9090, portName: http, expose: ClusterIP",
		"port: 9090",
	} {
		j.t.Log("committing " + fields)
		argoSync{}.run(j, inWave(0, "web", "image: 'shop:1', "+fields)+laterJob)
		j.kubectl("delete", "job/drop-column")
	}
	j.Expect(j.uids("services")).To(BeEmpty())
}

// revertBehindConflict follows the page on conflicts, after a hotfix in an earlier wave has held back the revert of a bad release.
func revertBehindConflict(j *journey) {
	j.addHealthCheck()
	source := func(worker, web string) string {
		return inWave(0, "worker", "image: "+worker) + inWave(1, "web", "image: "+web)
	}
	argoSync{}.run(j, source("worker:1", "shop:bad"))
	j.expectPodsOf("web", "shop:bad")
	j.kubectl("set", "image", "deployment/worker", "app=worker:hotfix")
	j.kubectl("wait", "appl/worker", "--for=condition=Stalled")

	j.t.Log("reverting the release of web")
	j.Expect(argoSync{}.sync(j, source("worker:1", "shop:1"))).To(MatchError("Application worker is Degraded"))
	j.expectPodsOf("web", "shop:bad")

	j.t.Log("replacing the hotfix with a release, whose own sync fails")
	j.Expect(argoSync{}.sync(j, source("worker:2", "shop:1"))).To(MatchError("Application worker is Degraded"))
	j.Expect(j.kubectl("get", "appl/worker", "--output=jsonpath={.spec.image}")).To(Equal("worker:2"))
	j.kubectl("set", "image", "deployment/worker", "app=worker:2")
	j.kubectl("wait", "appl/worker", "--for=condition=Ready")
	j.expectPodsOf("web", "shop:bad")

	j.t.Log("syncing by hand, and releasing")
	argoSync{}.run(j, source("worker:2", "shop:1"))
	j.expectPodsOf("web", "shop:1")
	argoSync{}.run(j, source("worker:3", "shop:2"))
	j.expectPodsOf("worker", "worker:3")
	j.expectPodsOf("web", "shop:2")
}

// keepHotfixAndRelease commits the value of a hotfix, and then releases. Only the hotfix uses kubectl to write.
func keepHotfixAndRelease(j *journey, by tool) {
	commit := func(fields string) {
		j.t.Helper()
		by.deploy(j, inWave(0, "web", fields))
		j.kubectl("wait", "appl/web", "--for=condition=Ready")
	}
	commit("image: 'shop:1.0'")
	j.kubectl("set", "image", "deployment/web", "app=shop:1.0.1")
	j.kubectl("wait", "appl/web", "--for=condition=Stalled")
	j.expectPodsOf("web", "shop:1.0.1")
	pods := j.uids("pods")

	commit("image: 'shop:1.0.1'")
	j.Expect(j.uids("pods")).To(Equal(pods))
	for _, image := range []string{"shop:1.1", "shop:1.2"} {
		commit("image: '" + image + "'")
		j.expectPodsOf("web", image)
	}
}

// commitEmptyTagWithForce commits the image of a pipeline with an unset variable. After a rejection, Flux would delete the Application.
func commitEmptyTagWithForce(j *journey) {
	j.forces = true
	source := func(image string) string {
		return inWave(0, "web", "port: 8080, expose: ClusterIP, image: '"+image+"'")
	}
	j.sync(source("shop:1"))
	j.run("wait", "web", "--stable-for=0")
	before := j.uids("appl,deployments,services,pods")

	j.sync(source("shop:"))
	_, messages, err := j.try("wait", "web")
	j.Expect(err).To(MatchError("exit status 1"))
	j.Expect(messages).To(ContainSubstring("spec.image: its tag or digest is empty"))
	j.Expect(j.uids("appl,deployments,services,pods")).To(Equal(before))

	j.sync(source("shop:2"))
	j.expectPodsOf("web", "shop:2")
}
