package managedfields

import (
	"slices"
	"strings"
)

// IsAutoscaler reports whether a manager writes through the scale subresource, as a HorizontalPodAutoscaler and KEDA
// do, and is not one of the tools that people use.
func (m Manager) IsAutoscaler() bool {
	return m.Subresource == Autoscaler.Subresource && m != ScaledToZero && !m.ActsForPeople() && !m.IsOneTime()
}

// controllerNames are the managers under which the HorizontalPodAutoscaler controller writes. A manager defaults to the name
// of the binary, which is another one on GKE, k3s and MicroK8s.
var controllerNames = []string{Autoscaler.Name, "vpa-recommender", "k3s", "kubelite"}

// IsHorizontalPodAutoscaler reports whether a manager is [Autoscaler], under any of the names that distributions give it.
func (m Manager) IsHorizontalPodAutoscaler() bool {
	return m.Operation == Autoscaler.Operation && m.Subresource == Autoscaler.Subresource && slices.Contains(controllerNames, m.Name)
}

// userToolNames are substrings of the names of managers that write on a person's request. The last two match dashboards.
var userToolNames = []string{"kubectl", "helm", "argocd", AncientChanges, "mozilla", "node-fetch"}

// ActsForPeople reports whether a manager's name is that of a well-known command, deployment tool or dashboard, and not
// of a controller that chooses its own values.
func (m Manager) ActsForPeople() bool {
	return slices.ContainsFunc(userToolNames, func(tool string) bool { return strings.Contains(strings.ToLower(m.Name), tool) })
}
