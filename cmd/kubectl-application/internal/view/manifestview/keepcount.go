package manifestview

import (
	"fmt"
	"io"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/predict/toolapply"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// HandOverCountStep prints the command after which a server-side apply of an export by the given manager keeps the replica count.
// The command has --yes, because its question would read the next pasted line as the answer.
func HandOverCountStep(out io.Writer, target shell.Target, name, manager string) {
	transfer := target.Kubectl("application", "transfer", "deployment/"+name,
		"--from="+manager, "--to="+toolapply.Handover, "--field="+toolapply.ReplicasPath.String(), "--yes")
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
