package deploytools

import (
	"regexp"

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

// ReloaderVariable matches the environment variables through which Reloader restarts pods. Each holds the hash of a
// ConfigMap or Secret.
var ReloaderVariable = regexp.MustCompile(`^STAKATER_.+_(CONFIGMAP|SECRET|SECRETPROVIDERCLASS)$`)

// KnownWriter returns the program that is known to keep writing an annotation or an environment variable of a Deployment.
// It returns "" for any other path.
func KnownWriter(path fieldpath.Path) string {
	if n := len(path); n > 1 && path[n-2].Equals(fieldpath.FieldNameElement("env")) && path[n-1].Key != nil {
		if name, _ := (*path[n-1].Key)[0].Value.Unstructured().(string); ReloaderVariable.MatchString(name) {
			return "Reloader"
		}
	}
	return Rewriter(path)
}
