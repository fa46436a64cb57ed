package cli

import (
	"cmp"
	"context"
	"errors"
	"strings"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

// ReportOptions holds the flags of the read-only commands that show one Application or many, once or after each change.
type ReportOptions struct {
	Factory *Factory
	// Formats are the values of --output, and Format is the chosen one. Without Formats, the command has neither --output nor --redact.
	Formats []string
	Format  string
	// ShowsPods reports whether the output includes pods or Events, which --watch must then watch as well. Nil means
	// that the output never includes them.
	ShowsPods func(args []string) bool

	kube.Scope

	Redact bool
	watch  bool
	kinds  snapshot.Kinds
}

// Read reads one Application, and makes --watch cover its children.
func (o *ReportOptions) Read(ctx context.Context, c *kube.Client, name string) (*snapshot.State, error) {
	s, err := snapshot.Read(ctx, c, name)
	if err != nil {
		return nil, err
	}
	o.kinds.Add(s)
	return s, nil
}

// Each visits the Applications that the command line selects one at a time, and makes --watch cover their children.
func (o *ReportOptions) Each(ctx context.Context, c *kube.Client, args []string, visit func(*snapshot.State)) error {
	return snapshot.EachSelected(ctx, c, args, o.Scope, o.watching(visit))
}

// EachWithBudgets is like Each for the whole scope, and also sets the Budgets of each state.
func (o *ReportOptions) EachWithBudgets(ctx context.Context, c *kube.Client, visit func(*snapshot.State)) error {
	return snapshot.EachWithBudgets(ctx, c, o.Scope, o.watching(visit))
}

func (o *ReportOptions) watching(visit func(*snapshot.State)) func(*snapshot.State) {
	return func(s *snapshot.State) {
		o.kinds.Add(s)
		visit(s)
	}
}

// Bind adds the flags to a command and makes it call show: once or, with --watch, after each change.
func (o *ReportOptions) Bind(cmd *cobra.Command, show func(ctx context.Context, c *kube.Client, args []string) error) *cobra.Command {
	cmd.Args = cobra.MaximumNArgs(1)
	cmd.ValidArgsFunction = o.Factory.CompleteNames
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c, err := o.client(args)
		if err != nil {
			return err
		}
		if !o.watch {
			return show(cmd.Context(), c, args)
		}
		scope := c
		if o.AllNamespaces {
			scope = c.In("")
		}
		o.kinds.Details = o.ShowsPods != nil && o.ShowsPods(args)
		separator := "\n"
		if o.Format == "yaml" {
			separator = "---\n"
		}
		return o.Factory.Watch(cmd.Context(), scope, o.kinds.List, separator, func() error { return show(cmd.Context(), c, args) })
	}
	cmd.Flags().BoolVarP(&o.watch, "watch", "w", false, "Print the output again after each change.")
	o.AddScope(cmd)
	if len(o.Formats) > 0 {
		o.Factory.AddRedact(cmd, &o.Redact)
		o.addOutput(cmd)
	}
	return cmd
}

// addOutput adds --output. An empty value selects the default format, as in kubectl get.
func (o *ReportOptions) addOutput(cmd *cobra.Command) {
	AddOutput(cmd, &o.Format, o.Formats, "Output format: "+strings.Join(o.Formats, ", ")+".")
	initial, validate := o.Format, cmd.PreRunE
	cmd.PreRunE = func(cmd *cobra.Command, args []string) error {
		o.Format = cmp.Or(o.Format, initial)
		return validate(cmd, args)
	}
}

// AddScope adds the flags that select Applications.
func (o *ReportOptions) AddScope(cmd *cobra.Command) {
	cmd.Flags().BoolVarP(&o.AllNamespaces, "all-namespaces", "A", false, "Show the Applications of all namespaces.")
	AddSelector(cmd, &o.Selector, "Show the Applications with these labels, as in kubectl get.")
}

// client validates the command line and returns the client.
func (o *ReportOptions) client(args []string) (*kube.Client, error) {
	switch {
	case o.AllNamespaces && len(args) > 0:
		return nil, errors.New("a name and --all-namespaces exclude each other: a name is unique only within a namespace")
	case o.Selector != "" && len(args) > 0:
		return nil, errors.New("a name and --selector exclude each other")
	}
	if o.watch {
		if err := o.Factory.PinContext(); err != nil {
			return nil, err
		}
	}
	return o.Factory.Client()
}

// ReportNoneFound says that the list of Applications is empty. It names the namespace, which is the usual mistake.
func (o *ReportOptions) ReportNoneFound(c *kube.Client) {
	if o.AllNamespaces {
		o.Factory.ErrScreen().Line("No Applications found.")
		return
	}
	o.Factory.ErrScreen().Line("No Applications found in " + c.Namespace + " namespace.")
}
