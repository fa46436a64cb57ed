package manifestview

import (
	"fmt"
	"io"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// OrphanSteps prints how to remove an Application and keep its children. A tool that deploys the Application would undo a patch, and
// create it again after a deletion, so only a user of kubectl gets commands. deletionPolicy Orphan keeps the children and removes the
// operator's claims; --cascade=orphan keeps them if the Application is deleted before the operator has read the policy.
func OrphanSteps(out io.Writer, target shell.Target, app *v1alpha1.Application) {
	tool := deploytools.GitOps(app)
	if tool == nil && deploytools.IsReleased(app) {
		tool = deploytools.Helm
	}
	if tool != nil {
		fmt.Fprintf(out, "%s deploys the Application. To keep the pods, set deletionPolicy: Orphan in its source, and deploy that by itself. "+
			"Replace the Application with these manifests only after the check in deploy/docs/adopt.md#going-back has passed.\n", tool.Name)
		if tool == deploytools.ArgoCD {
			fmt.Fprintln(out, "Argo CD must also prune in the background.")
		}
		return
	}
	if deploytools.IsFromModule(app) {
		fmt.Fprintln(out, "A module deploys the Application. To keep the pods, follow "+deploytools.ModulePage+"#going-back.")
		return
	}
	policy := target.Kubectl("patch", spec.Reference(app.Name), "--type=merge", `--patch={"spec":{"deletionPolicy":"Orphan"}}`)
	remove := target.Kubectl("delete", spec.Reference(app.Name), "--cascade=orphan")
	fmt.Fprintf(out, "To remove the Application, release the operator's claims, and keep its children running:\n  %s\n  %s\n", policy, remove)
	fmt.Fprintln(out, "If another tool than kubectl deploys the Application, follow deploy/docs/adopt.md#going-back instead.")
}
