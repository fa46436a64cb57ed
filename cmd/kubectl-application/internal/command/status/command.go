// Package status is the command that answers the first question: is the Application as it should be, and if not, what next?
package status

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
)

const long = `Show the state of an Application: its pods, whether its children match the spec, conflicts, warnings about the next release, the last
Events, and the next command to run. Without NAME, list the Applications of the namespace, problems first.

Conflicts are computed from the objects, so they are also correct while the operator is down.

The exit code is 0 if all Applications shown are in sync with their spec, 1 if one is not, and 2 if that could not be found out.
Warnings do not change it.`

const example = `  # Is the Application web in sync, and what is there to do?
  kubectl application status web

  # Which Applications need attention?
  kubectl application status --all-namespaces

  # For scripts
  kubectl application status web --output=json | jq -r '.items[].next.command'`

// Formats of the output, besides the one for people.
const (
	wide     = "wide"
	jsonText = "json"
	yamlText = "yaml"
)

var formats = []string{wide, jsonText, yamlText}

type options struct{ cli.Question }

// NewCommand returns the command.
func NewCommand(f *cli.Factory) *cobra.Command {
	o := &options{cli.Question{Factory: f, Formats: formats, ShowsPods: func(args []string) bool { return len(args) > 0 }}}
	return cli.AnswersByExitCode(o.Ask(&cobra.Command{
		Use:     "status [NAME]",
		Short:   "Show the state of an Application, and what to do next",
		Long:    long,
		Example: example,
	}, o.show))
}

func (o *options) show(ctx context.Context, c *kube.Client, args []string) error {
	reports, err := o.reports(ctx, c, args)
	if reports == nil && err != nil {
		return err
	}
	// What could be read is shown, whatever went wrong with the rest.
	if err := errors.Join(o.print(reports, len(args) > 0, time.Now()), err); err != nil {
		return err
	}
	if len(reports) == 0 {
		fmt.Fprintln(o.Factory.ErrOut, "No Applications found.")
	}
	if slices.ContainsFunc(reports, func(r *Report) bool { return !r.InSync }) {
		return cli.Found()
	}
	return nil
}

func (o *options) reports(ctx context.Context, c *kube.Client, args []string) ([]*Report, error) {
	states, err := state.Find(ctx, c, args, o.Scope)
	if err != nil {
		return nil, err
	}
	if len(args) > 0 {
		// Whether it is in sync can be told without these.
		if err := states[0].ReadDetails(ctx, c); err != nil {
			fmt.Fprintf(o.Factory.ErrOut, "Warning: %v\n", err)
		}
	}
	return List(o.Factory.Target, states, o.Redact)
}

// list is the document that --output=json and yaml print.
//
//apisurface:json status
type list struct {
	Items []*Report `json:"items"`
}

func (o *options) print(reports []*Report, one bool, now time.Time) error {
	switch {
	case o.Format != "" && o.Format != wide:
		return encode.Write(o.Factory.Out, o.Format, list{Items: reports})
	case one:
		return writeOne(o.Factory.Out, o.Factory.Terminal(), reports[0], now)
	case len(reports) == 0:
		return nil
	default:
		first := reports[0]
		command := o.Factory.Target(first.Namespace).Kubectl("application", "status", first.Name)
		look := &Next{Why: "look at " + first.Name, Command: command}
		return writeList(o.Factory.Out, o.Factory.Terminal(), reports, listColumns{namespaces: o.AllNamespaces, wide: o.Format == wide}, look, now)
	}
}
