package manifestview

import (
	"fmt"
	"io"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conversion"
)

// LeftOutCount says that an export lacks the replica count of a live Deployment, which a scaler manages.
func LeftOutCount(out io.Writer, scaler string, live *unstructured.Unstructured) {
	line := "The Deployment has no replicas, because " + scaler + " manages the replica count."
	if warning := conversion.CountWarning(scaler, live); warning != "" {
		line = "Warning: " + warning + " of the Deployment."
	}
	fmt.Fprintln(out, printable.Text(line))
}

// LeftOutInstance says that the children of an Application lose the label app.kubernetes.io/instance.
func LeftOutInstance(out io.Writer, name string) {
	fmt.Fprintf(out, "The label %s=%s is left out, and the commands below remove it, because Argo CD may prune by it. "+
		"If other objects select by it, add it to the Application's spec.labels, and export again.\n", v1alpha1.LabelInstance, name)
}
