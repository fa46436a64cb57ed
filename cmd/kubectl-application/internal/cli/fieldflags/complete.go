package fieldflags

import (
	"context"
	"slices"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/suggest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
)

// conflictingFields returns the paths of the conflicting fields of the Application in the first argument.
func (f *Flags) conflictingFields(ctx context.Context, c *kube.Client, args []string) ([]string, error) {
	if len(args) == 0 {
		return nil, nil
	}
	s, err := snapshot.Read(ctx, c, args[0])
	if err != nil {
		return nil, err
	}
	conflicting, err := conflicts.Of(s)
	var fields []string
	for i := range conflicting {
		if slices.Contains(suggest.Objects(f.Object), conflicting[i].Object) {
			fields = append(fields, conflicting[i].Field)
		}
	}
	return fields, err
}

// CompleteManagers offers the managers of the selected objects. It omits the operator, because no field can be taken
// from it or given to it.
func (f *Flags) CompleteManagers() cobra.CompletionFunc {
	all := suggest.Managers(f.factory, &f.Object)
	return func(cmd *cobra.Command, args []string, toComplete string) ([]string, cobra.ShellCompDirective) {
		names, directive := all(cmd, args, toComplete)
		return slices.DeleteFunc(names, func(name string) bool { return reassign.IsOperator(managedfields.Applier(name)) }), directive
	}
}

// CompleteFields offers all fields of the selected objects.
func (f *Flags) CompleteFields() cobra.CompletionFunc { return suggest.Fields(f.factory, &f.Object) }
