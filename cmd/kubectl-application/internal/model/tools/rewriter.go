package tools

import (
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/desired"
)

var consoleRestart = fieldpath.MakePathOrDie("spec", "template", "metadata", "annotations", "openshift.openshift.io/restartedAt")

// Rewriter is desired.Rewriter, and also knows the annotations of OpenShift's console and of downscalers. The operator treats those as
// ordinary fields, because an upgrade would otherwise start the releases that they block.
func Rewriter(annotation fieldpath.Path) string {
	if annotation.Equals(consoleRestart) {
		return "the OpenShift console"
	}
	if annotation.Equals(originalReplicas) {
		return "a downscaler"
	}
	return desired.Rewriter(annotation)
}
