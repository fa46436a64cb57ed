package managedfields

import (
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// kubectlManagers are the default field managers of kubectl's commands. Those without one of their own, such as "scale" and
// "rollout undo", use the name of the binary.
var kubectlManagers = []string{
	"kubectl", "kubectl.exe", "kubectl-annotate", "kubectl-autoscale", "kubectl-client-side-apply", "kubectl-create", "kubectl-debug",
	"kubectl-edit", "kubectl-expose", "kubectl-label", "kubectl-patch", "kubectl-replace", "kubectl-rollout", "kubectl-run",
	"kubectl-set", "kubectl-taint",
}

// interactiveClients are the field managers of oc, k9s, the consoles of OpenShift and GKE, the Kubernetes Dashboard, and Argo CD's
// web page. Lens and Rancher are missing, because controllers can write under their names too: "node-fetch" and "agent".
var interactiveClients = []string{"oc", "k9s", "Mozilla", "GoogleCloudConsole", "dashboard", "argocd-server"}

// versionedKubectl matches the name of a kubectl binary that a version manager, such as kuberlr, has installed.
var versionedKubectl = regexp.MustCompile(`^kubectl[-_.]?v?\d+(\.\d+)+$`)

// IsOneTime reports whether a manager's claims were left by an interactive client, such as kubectl, oc, k9s or a web console.
// Such a client does not repeat its write or release the field.
func (m Manager) IsOneTime() bool {
	if m.Operation != metav1.ManagedFieldsOperationUpdate {
		return false
	}
	program := strings.TrimSuffix(m.Name, ".exe")
	return m.IsStandardKubectl() || slices.Contains(interactiveClients, program) || versionedKubectl.MatchString(program)
}

// IsKubectlBinary reports whether a manager has the name of a kubectl binary, with or without a version. Of the commands that write
// under that name, only "rollout undo" changes a pod template.
func (m Manager) IsKubectlBinary() bool {
	program := strings.TrimSuffix(m.Name, ".exe")
	return m.IsOneTime() && (program == "kubectl" || versionedKubectl.MatchString(program))
}

// IsOtherClient reports whether a manager is an interactive client other than kubectl. Its name does not tell an undo from an edit.
func (m Manager) IsOtherClient() bool {
	return m.IsOneTime() && slices.Contains(interactiveClients, strings.TrimSuffix(m.Name, ".exe"))
}

// IsHotfix reports whether a conflict with a manager comes from a hotfix: the manager is a one-time manager, or [ScaledToZero].
func (m Manager) IsHotfix() bool { return m.IsOneTime() || m == ScaledToZero }

// IsStandardKubectl reports whether a manager is a one-time manager with one of kubectl's standard names. Only these can lose
// a claim on a value that the spec no longer has. With a further name, an upgrade would start the releases that it blocks.
func (m Manager) IsStandardKubectl() bool {
	return m.Operation == metav1.ManagedFieldsOperationUpdate && slices.Contains(kubectlManagers, m.Name)
}
