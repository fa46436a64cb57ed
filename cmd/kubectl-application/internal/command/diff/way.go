package diff

import (
	"cmp"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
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
	applier := applierOf(managed)
	if !managed.Fields(managedfields.Applier(w.manager)).Empty() {
		applier = w.manager
	}
	completed = way{mode: cmp.Or(w.mode, modes[applier != "" || w.manager != ""]), manager: cmp.Or(w.manager, applier, kube.KubectlManager)}
	if completed.mode == clientSide {
		return completed, live.GetAnnotations()[corev1.LastAppliedConfigAnnotation] != ""
	}
	return completed, completed.manager == applier
}

// applierOf returns the manager that has applied most of the spec, and of several the latest. It is empty if nobody has, or if that was
// kubectl apply without --server-side.
func applierOf(managed managedfields.Entries) string {
	var applier managedfields.Entry
	most := 0
	for _, entry := range managed {
		if entry.Subresource != "" || entry.Operation != metav1.ManagedFieldsOperationApply && !isClientSide(entry) {
			continue
		}
		fields := managedfields.Inside(entry.Fields, fieldpath.MakePathOrDie("spec")).Leaves().Size()
		if fields > most || fields > 0 && fields == most && applier.Time.Before(entry.Time) {
			applier, most = entry, fields
		}
	}
	if isClientSide(applier) {
		return ""
	}
	return applier.Name
}

// isClientSide reports whether an entry is of kubectl apply without --server-side, which keeps what it has applied in an annotation.
func isClientSide(entry managedfields.Entry) bool {
	return entry.Operation == metav1.ManagedFieldsOperationUpdate &&
		entry.Fields.Has(fieldpath.MakePathOrDie("metadata", "annotations", corev1.LastAppliedConfigAnnotation))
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
