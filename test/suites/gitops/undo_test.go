package gitops

import (
	. "github.com/onsi/gomega"
)

// givenUndo deploys a good commit and a bad one, and undoes the bad one with kubectl. It returns the pods that then run.
func (j *journey) givenUndo(by tool, good, bad, reason string) []string {
	j.t.Helper()
	for _, fields := range []string{"image: 'shop:0'", good, bad} {
		by.deploy(j, inWave(0, "web", fields))
		j.run("wait", "web")
	}
	j.kubectl("rollout", "undo", "deployment/web")
	j.kubectl("wait", "appl/web", `--for=jsonpath={.status.conditions[?(@.type=="Synced")].reason}=`+reason)
	j.kubectl("rollout", "status", "deployment/web")
	j.expectPodsOf("web", "shop:1")
	return j.uids("pods")
}

// revertAndRelease reverts the bad commit, which must replace no pod, and then releases.
func (j *journey) revertAndRelease(by tool, good string, pods []string) {
	j.t.Helper()
	by.syncByHand(j, inWave(0, "web", good)) // the stand-in for Argo CD's server-side diff misses a mere removal
	j.run("wait", "web")
	j.Expect(j.uids("pods")).To(Equal(pods))

	by.deploy(j, inWave(0, "web", "image: 'shop:3', args: [--fixed]"))
	j.run("wait", "web")
	j.expectPodsOf("web", "shop:3")
}

// refuseRollbackAfterUndo follows the refusal of the plugin's rollback, whose edit would let the next sync deploy the undone release.
func refuseRollbackAfterUndo(j *journey, by tool, bad, reason string) {
	const good = "image: 'shop:1'"
	pods := j.givenUndo(by, good, bad, reason)
	generation := j.kubectl("get", "appl/web", "--output=jsonpath={.metadata.generation}")

	for _, revision := range []string{"--to-revision=0", "--to-revision=1", "--to-revision=4"} {
		_, message, err := j.try("rollback", "web", "--yes", revision)
		j.Expect(err).To(MatchError("exit status 1"), revision)
		j.Expect(message).To(ContainSubstring("Revert that release in Git"), revision)
	}
	j.Expect(j.kubectl("get", "appl/web", "--output=jsonpath={.metadata.generation}")).To(Equal(generation))
	for _, screen := range []string{"status", "conflicts"} {
		output, _, _ := j.try(screen, "web")
		j.Expect(output).NotTo(ContainSubstring("application rollback"), screen)
	}
	j.Expect(j.kubectl("get", "appl/web", "--output=jsonpath={.status.message}")).To(MatchRegexp(`^The last release is undone.*revert all .* in Git`))
	j.revertAndRelease(by, good, pods)
}

// rollBackWithoutUndo checks that the refusal needs an undo.
func rollBackWithoutUndo(j *journey, by tool) {
	for _, fields := range []string{"image: 'shop:1'", "image: 'shop:2'"} {
		by.deploy(j, inWave(0, "web", fields))
		j.run("wait", "web")
	}
	j.run("rollback", "web", "--yes")
	j.expectPodsOf("web", "shop:1")
}
