package managedfields

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// Managers that the API server itself puts into managedFields.
const (
	// BeforeFirstApply becomes the owner of all existing fields when an object without managedFields is first applied.
	BeforeFirstApply = "before-first-apply"
	// AncientChanges takes over the fields of the oldest Update managers when an object has more than ten of them.
	AncientChanges = "ancient-changes"
)

// Manager identifies a field manager as the API server does. The same name with another operation or subresource is a
// different manager, so an apply can conflict with an earlier update under its own name.
type Manager struct {
	// Name is the fieldManager that the client sent. The API server accepts any printable text of up to 128 bytes.
	Name string
	// Operation is Apply for Server-Side Apply and Update for every other write.
	Operation metav1.ManagedFieldsOperationType
	// Subresource is empty for the main resource. Other values include "status" and "scale".
	Subresource string
}

// ScaledToZero represents the unknown client that set the replicas to 0 through the scale subresource. A Scale object
// omits a count of 0, so the API server removes the field from its owners and records no new owner.
var ScaledToZero = Manager{Operation: metav1.ManagedFieldsOperationUpdate, Subresource: "scale"}

// Autoscaler is the manager under which the HorizontalPodAutoscaler controller sets the replicas in upstream
// Kubernetes. [Manager.IsHorizontalPodAutoscaler] also recognizes other distributions.
var Autoscaler = Manager{Name: "kube-controller-manager", Operation: metav1.ManagedFieldsOperationUpdate, Subresource: "scale"}

// Applier returns the named manager that applies to the main resource.
func Applier(name string) Manager {
	return Manager{Name: name, Operation: metav1.ManagedFieldsOperationApply}
}

// ManagerOf returns the manager of an entry of managedFields.
func ManagerOf(entry *metav1.ManagedFieldsEntry) Manager {
	return Manager{Name: entry.Manager, Operation: entry.Operation, Subresource: entry.Subresource}
}

// String formats the manager for messages. The name is quoted, because it may contain any text.
func (m Manager) String() string {
	var b strings.Builder
	b.WriteString(strconv.Quote(m.Name))
	if m.Operation != "" {
		b.WriteString(" by " + string(m.Operation))
	}
	if m.Subresource != "" {
		b.WriteString(" through " + strconv.Quote(m.Subresource))
	}
	return b.String()
}

// Compare orders managers by name, operation and subresource.
func Compare(a, b Manager) int {
	return cmp.Or(
		cmp.Compare(a.Name, b.Name),
		cmp.Compare(a.Operation, b.Operation),
		cmp.Compare(a.Subresource, b.Subresource),
	)
}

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
