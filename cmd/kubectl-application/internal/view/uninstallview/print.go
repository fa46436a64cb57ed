// Package uninstallview prints the objects that an uninstall would delete, and the commands that keep or delete them.
package uninstallview

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/migrate/uninstall"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

// Print prints the Applications and children that an uninstall would affect, and the commands to run first. An empty
// namespace in the target means all namespaces.
func Print(out io.Writer, terminal cli.Terminal, target shell.Target, losses []uninstall.Loss) error {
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
		rows = append(rows, table.Row(l.Namespace, l.Name, strings.Join(l.Children, ", "), l.Fate(), strings.Join(l.WaitsFor, ", ")))
	}
	if err := table.Write(out, terminal, rows...); err != nil {
		return err
	}
	if !slices.ContainsFunc(losses, uninstall.Loss.Exists) {
		_, err := fmt.Fprintln(out, "\nThese Applications are gone. Wait until the garbage collector has deleted their children.\n"+
			"If the CustomResourceDefinition is gone too, it cannot: delete them yourself, or remove their ownerReferences to keep them.")
		return err
	}
	all := []string{"delete", "applications.application.mycompany.io", "--all"}
	if target.Namespace == "" {
		all = append(all, "--all-namespaces")
	}
	keep := target.Kubectl(append(all, "--cascade=orphan")...)
	remove := target.Kubectl(all...)
	_, err := fmt.Fprintf(out, `
While the operator still runs, delete the Applications, and keep their children:
  %s
or delete the children as well, unless deletionPolicy is Orphan:
  %s
`, keep, remove)
	return err
}
