package claims

import (
	"context"
	"slices"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli/suggest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// objects are those that the line is about.
func (o *options) objects() []appobject.ID {
	if o.object != "" {
		return []appobject.ID{o.object}
	}
	return children.Objects
}

// completeContested offers the contested fields of the Application that the line names.
func (o *options) completeContested(ctx context.Context, c *kube.Client, args []string) ([]string, error) {
	if len(args) == 0 {
		return nil, nil
	}
	s, err := state.Read(ctx, c, args[0])
	if err != nil {
		return nil, err
	}
	contested, err := conflicts.Of(s)
	var fields []string
	for i := range contested {
		if slices.Contains(o.objects(), contested[i].Object) {
			fields = append(fields, contested[i].Field)
		}
	}
	return fields, err
}

// completeManagers offers the managers of the objects, but for the operator: nothing can be taken from it, or given to it.
func (o *options) completeManagers() cobra.CompletionFunc {
	all := suggest.Managers(o.factory, o.objects)
	return func(cmd *cobra.Command, args []string, toComplete string) ([]string, cobra.ShellCompDirective) {
		names, directive := all(cmd, args, toComplete)
		return slices.DeleteFunc(names, func(name string) bool { return isOperator(managedfields.Applier(name)) }), directive
	}
}
