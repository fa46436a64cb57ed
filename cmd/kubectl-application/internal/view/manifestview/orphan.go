package manifestview

import (
	"fmt"
	"io"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// OrphanSteps prints the commands that delete an Application and keep its children. deletionPolicy Orphan keeps them
// and removes the operator's claims; --cascade=orphan keeps them if the Application is deleted before the operator has
// read the policy.
func OrphanSteps(out io.Writer, target shell.Target, name string) {
	policy := target.Kubectl("patch", spec.Reference(name), "--type=merge", `--patch={"spec":{"deletionPolicy":"Orphan"}}`)
	remove := target.Kubectl("delete", spec.Reference(name), "--cascade=orphan")
	fmt.Fprintf(out, "To remove the Application, release the operator's claims, and keep its children running:\n  %s\n  %s\n", policy, remove)
	fmt.Fprintln(out, "If the Application comes from Git or a chart, set deletionPolicy: Orphan there instead. "+
		"Replace it by these manifests only after that has been applied. Argo CD must also prune in the background.")
}
