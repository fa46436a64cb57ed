package manifestview

import (
	"fmt"
	"io"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/platform/deploytools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// HandOverCountStep prints the command after which a server-side apply of an export by the given manager keeps the replica count.
// The command has --yes, because its question would read the next pasted line as the answer.
func HandOverCountStep(out io.Writer, target shell.Target, name, manager string) {
	transfer := target.Kubectl("application", "transfer", "deployment/"+name,
		"--from="+manager, "--to="+deploytools.Handover, "--field="+toolapply.ReplicasPath.String(), "--yes")
	fmt.Fprintf(out, "Warning: a server-side apply of this file would scale the Deployment to one pod, "+
		"because only the field manager %q owns its replica count. "+
		"To prevent that, run this command. "+
		"If it fails because the autoscaler has scaled in the meantime, the count is safe:\n  %s\n", manager, transfer)
}

// KeepCountStep prints the command after which a client-side apply of an export keeps the replica count. Removing kubectl's
// annotation would keep the count too, but the next apply would then remove no field.
func KeepCountStep(out io.Writer, target shell.Target, name string) {
	fmt.Fprintf(out, "Warning: a client-side kubectl apply of this file would scale the Deployment to one pod, "+
		"because the last applied manifest has replicas. "+
		"To prevent that, run this command while the Application still exists:\n  %s | %s\n"+
		"That command does not protect the count from a server-side apply.\n",
		target.Kubectl("application", "export", name), target.Kubectl("apply", "set-last-applied", "--create-annotation", "--filename=-"))
}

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
			"Replace the Application with these manifests only after the check in deploy/docs/adopt-gitops.md#going-back has passed.\n", tool.Name)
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
	fmt.Fprintln(out, "If another tool than kubectl deploys the Application, follow deploy/docs/adopt-gitops.md#going-back instead.")
}
