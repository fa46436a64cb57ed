package diff

import (
	"cmp"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/tools"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// applyMode is how kubectl applies a file.
type applyMode string

const (
	serverSide applyMode = "kubectl apply --server-side"
	clientSide applyMode = "kubectl apply"
)

// modes are what --server-side chooses.
var modes = map[bool]applyMode{true: serverSide, false: clientSide}

// way is how, and as whom, a file is applied.
type way struct {
	mode    applyMode
	manager string
}

// String returns the command that applies a file in this way.
func (w way) String() string {
	if w.mode == clientSide || w.manager == kube.KubectlManager {
		return string(w.mode)
	}
	return shell.Target{}.Kubectl("apply", "--"+serverSideFlag, "--"+fieldManagerFlag+"="+w.manager)
}

// complete returns the way with what the user has not chosen as it was so far, and whether the Application was applied in that way.
func (w way) complete(live *unstructured.Unstructured) (completed way, isRecorded bool) {
	managed := managedfields.Recorded(live)
	var applier string
	if entry, found := tools.FileManager(managed); found && entry.Operation == metav1.ManagedFieldsOperationApply {
		applier = entry.Name
	}
	if !managed.Fields(managedfields.Applier(w.manager)).Empty() {
		applier = w.manager
	}
	completed = way{mode: cmp.Or(w.mode, modes[applier != "" || w.manager != ""]), manager: cmp.Or(w.manager, applier, kube.KubectlManager)}
	if completed.mode == clientSide {
		return completed, live.GetAnnotations()[corev1.LastAppliedConfigAnnotation] != ""
	}
	return completed, completed.manager == applier
}

// comment tells, in a line that diff tools pass over, which kind of apply is foretold.
func (s *subject) comment() string {
	if s.way.mode == "" {
		return ""
	}
	comment := fmt.Sprintf("# Application %s in namespace %s after \"%s\"", s.app.Name, s.app.Namespace, s.way)
	if s.isChosen {
		return comment
	}
	if s.isRecorded {
		comment += ", as it was applied before"
	}
	return comment + fmt.Sprintf("; to choose, set --%s or --%[1]s=false", serverSideFlag)
}
