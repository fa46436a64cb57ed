package uninstall

import (
	"fmt"
	"io"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

// loss is what becomes of an Application's children when it is deleted as it is now.
type loss struct {
	namespace, name string
	children        []string
	kept            bool
	// waits are the finalizers of the Application, which hold up its removal, or who deletes the children of one that is gone. Without the
	// operator nobody removes its own.
	waits []string
}

// exists reports whether the Application is still there.
func (l loss) exists() bool { return !slices.Contains(l.waits, collector) }

// lossOf goes by what holds the children now: the policy alone does not, before the operator has set its finalizer.
func lossOf(s *state.State) loss {
	l := loss{namespace: s.App.Namespace, name: s.App.Name, waits: s.App.Finalizers}
	for _, child := range s.Children {
		if child.Live != nil && kube.Controls(s.Application, child.Live) {
			l.children = append(l.children, child.Reference())
		}
	}
	has := func(finalizer string) bool { return slices.Contains(s.App.Finalizers, finalizer) }
	l.kept = has(metav1.FinalizerOrphanDependents) || has(v1alpha1.Finalizer) && s.App.Spec.DeletionPolicy == v1alpha1.DeletionOrphan
	return l
}

func (l loss) row() []table.Cell {
	fate := "deleted"
	switch {
	case len(l.children) == 0:
		fate = ""
	case l.kept:
		fate = "kept"
	}
	return table.Row(l.namespace, l.name, strings.Join(l.children, ", "), fate, strings.Join(l.waits, ", "))
}

func write(out io.Writer, terminal cli.Terminal, target shell.Target, losses []loss) error {
	if len(losses) == 0 {
		found := "No Applications or leftover children found."
		if target.Namespace != "" {
			found = fmt.Sprintf("No Applications or leftover children found in namespace %s. Other namespaces may have some, and deleting the\nCustomResourceDefinition would delete them: omit --namespace to look everywhere.", target.Namespace)
		}
		_, err := fmt.Fprintln(out, found)
		return err
	}
	rows := [][]table.Cell{table.Row("NAMESPACE", "APPLICATION", "CHILDREN", "WOULD BE", "WAITS FOR")}
	for _, l := range losses {
		rows = append(rows, l.row())
	}
	if err := table.Write(out, terminal, rows...); err != nil {
		return err
	}
	if !slices.ContainsFunc(losses, loss.exists) {
		_, err := fmt.Fprintln(out, "\nThese Applications are gone. Wait until the garbage collector has deleted their children. Where the definition is gone, too, it\ncannot: delete them yourself, or remove their ownerReferences to keep them.")
		return err
	}
	all := []string{"delete", "applications.application.mycompany.io", "--all"}
	if target.Namespace == "" {
		all = append(all, "--all-namespaces")
	}
	keep := target.Kubectl(append(all, "--cascade=orphan")...)
	remove := target.Kubectl(all...)
	_, err := fmt.Fprintf(out, `
While the operator still runs, delete the Applications, and keep what they run:
  %s
or delete that as well, except what is kept anyway:
  %s
`, keep, remove)
	return err
}
