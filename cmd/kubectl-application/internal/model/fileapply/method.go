// Package fileapply predicts the Application that results from applying a user's file, client-side or server-side.
package fileapply

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// Mode distinguishes client-side from server-side apply. Its value is the kubectl command.
type Mode string

// The two modes of kubectl apply.
const (
	ServerSide Mode = "kubectl apply --server-side"
	ClientSide Mode = "kubectl apply"
)

// ModeOf returns the mode for a value of --server-side.
func ModeOf(serverSide bool) Mode {
	if serverSide {
		return ServerSide
	}
	return ClientSide
}

// Method is the mode and the field manager with which a file is applied.
type Method struct {
	Mode    Mode
	Manager string
}

// String returns the command that applies a file by this method.
func (m Method) String() string {
	if m.Mode == ClientSide || m.Manager == tools.Kubectl.Manager {
		return string(m.Mode)
	}
	return shell.Target{}.Kubectl("apply", "--server-side", "--field-manager="+m.Manager)
}

// complete fills the method's empty fields from the Application's earlier applies. It also reports whether the
// resulting method has applied the Application before.
func (m Method) complete(live *unstructured.Unstructured) (completed Method, isRecorded bool) {
	managed := managedfields.Recorded(live)
	var applier string
	if entry, found := tools.FileManager(managed); found && entry.Operation == metav1.ManagedFieldsOperationApply {
		applier = entry.Name
	}
	if !managed.Fields(managedfields.Applier(m.Manager)).Empty() {
		applier = m.Manager
	}
	completed = Method{Mode: cmp.Or(m.Mode, ModeOf(applier != "" || m.Manager != "")), Manager: cmp.Or(m.Manager, applier, tools.Kubectl.Manager)}
	if completed.Mode == ClientSide {
		return completed, live.GetAnnotations()[corev1.LastAppliedConfigAnnotation] != ""
	}
	return completed, completed.Manager == applier
}
