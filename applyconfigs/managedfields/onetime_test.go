package managedfields_test

import (
	"testing"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/applyconfigs/managedfields"
)

func TestInteractiveClientsAreOneTimeManagersAndNoAutoscalers(t *testing.T) {
	for _, name := range []string{
		"kubectl", "kubectl.exe", "kubectl-edit", "kubectl1.37.3", "kubectl1.37.3.exe", "kubectl-v1.37", "kubectl.1.37",
		"oc", "oc.exe", "k9s", "k9s.exe", "Mozilla", "GoogleCloudConsole", "dashboard", "argocd-server",
	} {
		scaler := managedfields.Manager{Name: name, Operation: metav1.ManagedFieldsOperationUpdate, Subresource: "scale"}
		if !scaler.IsOneTime() || scaler.IsAutoscaler() {
			t.Errorf("%s: one-time %t, autoscaler %t", name, scaler.IsOneTime(), scaler.IsAutoscaler())
		}
		if managedfields.Applier(name).IsOneTime() {
			t.Errorf("an apply of %s counts as one-time", name)
		}
	}
}

func TestSimilarNamesAreNoOneTimeManagers(t *testing.T) {
	for _, name := range []string{
		"", ".exe", "keda", "node-fetch", "agent", "argocd-controller", "ocs-operator", "k9s-bot", "dashboard-controller",
		"kubectl-application", "kubectl-argo-rollouts", "kubectl1.37-sync", "my-kubectl1.37", "oc4.16",
	} {
		if (managedfields.Manager{Name: name, Operation: metav1.ManagedFieldsOperationUpdate}).IsOneTime() {
			t.Errorf("%q counts as one-time", name)
		}
	}
}
