package tools

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
)

var consoleRestart = fieldpath.MakePathOrDie("spec", "template", "metadata", "annotations", "openshift.openshift.io/restartedAt")

// Rewriter is desired.Rewriter, and also knows the restart annotation of OpenShift's console. The operator treats that one as
// an ordinary field, because an upgrade would otherwise start the releases that it blocks.
func Rewriter(annotation fieldpath.Path) string {
	if annotation.Equals(consoleRestart) {
		return "the OpenShift console"
	}
	return desired.Rewriter(annotation)
}
