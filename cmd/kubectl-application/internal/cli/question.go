package cli

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// Question is a command that tells something of the Application that it is given, or of all in a namespace, once or after each
// change.
type Question struct {
	Factory *Factory
	// Formats are the outputs to choose from, and Format is the chosen one. Without any there are no flags about outputs and values.
	Formats []string
	Format  string
	// ShowsPods reports whether the answer tells of pods or Events. Nil: it never does.
	ShowsPods func(args []string) bool

	kube.Scope

	Redact bool
	watch  bool
}

// Ask makes a command put the question: show prints the answer.
func (q *Question) Ask(cmd *cobra.Command, show func(ctx context.Context, c *kube.Client, args []string) error) *cobra.Command {
	cmd.Args = cobra.MaximumNArgs(1)
	cmd.ValidArgsFunction = q.Factory.CompleteNames
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c, err := q.client(args)
		if err != nil {
			return err
		}
		if q.watch {
			scope, kinds := c, Summarized
			if q.AllNamespaces {
				scope = c.In("")
			}
			if q.ShowsPods != nil && q.ShowsPods(args) {
				kinds = Detailed
			}
			separator := "\n"
			if q.Format == "yaml" {
				separator = "---\n"
			}
			return q.Factory.Watch(cmd.Context(), scope, kinds, separator, func() error { return show(cmd.Context(), c, args) })
		}
		return show(cmd.Context(), c, args)
	}
	cmd.Flags().BoolVarP(&q.watch, "watch", "w", false, "Show it again after each change.")
	q.AddScope(cmd)
	if len(q.Formats) > 0 {
		q.AddRedact(cmd)
		cmd.Flags().StringVarP(&q.Format, "output", "o", q.Format, "How to print: "+strings.Join(q.Formats, ", ")+".")
		utilruntime.Must(cmd.RegisterFlagCompletionFunc("output", cobra.FixedCompletions(q.Formats, cobra.ShellCompDirectiveNoFileComp)))
	}
	return cmd
}

// AddScope adds the flags that say which Applications are shown.
func (q *Question) AddScope(cmd *cobra.Command) {
	cmd.Flags().BoolVarP(&q.AllNamespaces, "all-namespaces", "A", false, "Show the Applications of all namespaces.")
	cmd.Flags().StringVarP(&q.Selector, "selector", "l", "", "Show the Applications with these labels, as in kubectl get.")
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("selector", cobra.NoFileCompletions))
}

// AddRedact adds the flag that hides values.
func (q *Question) AddRedact(cmd *cobra.Command) {
	cmd.Flags().BoolVar(&q.Redact, "redact", false, "Hide the values of environment variables.")
}

// client checks the command line, and returns the client that answers.
func (q *Question) client(args []string) (*kube.Client, error) {
	switch {
	case q.Format != "" && !slices.Contains(q.Formats, q.Format):
		return nil, fmt.Errorf("--output=%s: must be one of %s", q.Format, strings.Join(q.Formats, ", "))
	case q.AllNamespaces && len(args) > 0:
		return nil, errors.New("a name and --all-namespaces exclude each other: an Application has its name in one namespace")
	case q.Selector != "" && len(args) > 0:
		return nil, errors.New("a name and --selector exclude each other")
	}
	if q.watch {
		if err := q.Factory.HoldContext(); err != nil {
			return nil, err
		}
	}
	return q.Factory.Client()
}
