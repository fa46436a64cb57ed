package cli

import (
	"context"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/runtime/schema"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

// completionTimeout bounds how long a user who pressed Tab waits for the API server.
const completionTimeout = 5 * time.Second

// CompleteNames offers the names of Applications as the only argument.
func (f *Factory) CompleteNames(cmd *cobra.Command, args []string, toComplete string) ([]string, cobra.ShellCompDirective) {
	if len(args) > 0 {
		return nil, cobra.ShellCompDirectiveNoFileComp
	}
	complete := f.CompleteFrom(func(ctx context.Context, c *kube.Client, _ []string) ([]string, error) {
		return c.Names(ctx, v1alpha1.SchemeGroupVersion.WithKind(v1alpha1.Kind))
	})
	return complete(cmd, args, toComplete)
}

// CompleteNamespaces offers the names of namespaces.
func (f *Factory) CompleteNamespaces() cobra.CompletionFunc {
	return f.CompleteFrom(func(ctx context.Context, c *kube.Client, _ []string) ([]string, error) {
		return c.In("").Names(ctx, schema.GroupVersionKind{Version: "v1", Kind: "Namespace"})
	})
}

// CompleteFrom returns a completion function that offers the values that candidates reads from the cluster.
func (f *Factory) CompleteFrom(candidates func(ctx context.Context, c *kube.Client, args []string) ([]string, error)) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, toComplete string) ([]string, cobra.ShellCompDirective) {
		ctx, cancel := context.WithTimeout(cmd.Context(), completionTimeout)
		defer cancel()
		c, err := f.Client()
		if err != nil {
			cobra.CompErrorln(encode.EscapeLines(err.Error()))
			return nil, cobra.ShellCompDirectiveError
		}
		found, err := candidates(ctx, c, args)
		if err != nil {
			cobra.CompErrorln(encode.EscapeLines(err.Error()))
			return nil, cobra.ShellCompDirectiveError
		}
		// Values with unprintable characters are not offered: on the command line they would look like a different word.
		found = slices.DeleteFunc(found, func(s string) bool { return !strings.HasPrefix(s, toComplete) || !encode.IsPrintable(s) })
		slices.Sort(found)
		return slices.Compact(found), cobra.ShellCompDirectiveNoFileComp
	}
}

// CompleteChoices completes a flag with fixed values.
func CompleteChoices(cmd *cobra.Command, flag string, values []string) {
	utilruntime.Must(cmd.RegisterFlagCompletionFunc(flag, cobra.FixedCompletions(values, cobra.ShellCompDirectiveNoFileComp)))
}

// CompleteNothing stops the shell from offering file names as values of the given flags.
func CompleteNothing(cmd *cobra.Command, flags ...string) {
	for _, flag := range flags {
		CompleteChoices(cmd, flag, nil)
	}
}
