package claims

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/conflictview"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

// NewResolveCommand returns "kubectl application resolve".
func NewResolveCommand(f *cli.Factory) *cobra.Command {
	o := &options{factory: f, answered: true}
	cmd := &cobra.Command{
		Use:   "resolve NAME",
		Short: "Decide for each conflict whether to keep the live value or to take the field",
		Long: `Ask for each conflict of an Application whether to keep the live value or to restore the Application's value. Fields to restore are
then taken as by "kubectl application take", in one patch per object, and live values are kept as by "kubectl application keep". Nothing
is changed before the last answer.`,
		Example: `  # Decide field by field
  kubectl application resolve web

  # See what would change
  kubectl application resolve web --dry-run=client`,
		Args:              cobra.ExactArgs(1),
		ValidArgsFunction: f.CompleteNames,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := o.checkDryRun(); err != nil {
				return err
			}
			d := &decisions{options: o}
			return (&transfer{options: o, selection: &children.Selection{}, plan: d.plan}).run(cmd.Context(), args[0])
		},
	}
	o.addRunFlags(cmd.Flags())
	utilruntime.Must(cmd.RegisterFlagCompletionFunc("dry-run", cobra.FixedCompletions(dryRuns, cobra.ShellCompDirectiveNoFileComp)))
	return cmd
}

// decisions are the answers about each contested field.
type decisions struct {
	*options
	// keep and take are nil before the questions were put.
	keep, take *children.Selection
}

var errNoAnswer = errors.New("nothing was changed, since not all questions were answered; without questions: kubectl application take, or keep")

// plan asks once. When objects have changed, it is called again.
func (d *decisions) plan(ctx context.Context, c *kube.Client, s *state.State) ([]*Change, error) {
	if d.keep == nil {
		if err := d.ask(ctx, s); err != nil {
			return nil, err
		}
	}
	// The takes come first: while the other fields conflict, the operator applies nothing in between.
	changes, err := takeAll(s, d.take)
	if err != nil || len(d.keep.Fields) == 0 {
		return changes, err
	}
	return keepAll(ctx, c, s, d.keep, false, changes...)
}

func (d *decisions) ask(ctx context.Context, s *state.State) error {
	contested, err := conflicts.Of(s)
	if err != nil {
		return err
	}
	d.keep, d.take = &children.Selection{Fields: map[appobject.ID][]string{}}, &children.Selection{Fields: map[appobject.ID][]string{}}
	always, questions := "", together(contested)
	for i, asked := range questions {
		answer := always
		if answer == "" {
			if answer, err = d.answer(ctx, asked, fmt.Sprintf("%d of %d", i+1, len(questions))); err != nil {
				return err
			}
			if answer != strings.ToLower(answer) {
				always = strings.ToLower(answer)
				answer = always
			}
		}
		object, field := asked[0].Object, wanted(&asked[0])
		switch answer {
		case "k":
			d.keep.Fields[object] = append(d.keep.Fields[object], field)
		case "t":
			d.take.Fields[object] = append(d.take.Fields[object], field)
		}
	}
	return nil
}

// wanted returns the field of the Application that a conflict is about.
func wanted(c *conflicts.Conflict) string { return cmp.Or(c.Excludes, c.Field) }

// together groups conflicts by desired field: live fields that exclude the same one can only be taken or kept together.
func together(contested []conflicts.Conflict) [][]conflicts.Conflict {
	var all [][]conflicts.Conflict
	for i := range contested {
		c := &contested[i]
		at := slices.IndexFunc(all, func(others []conflicts.Conflict) bool {
			return others[0].Object == c.Object && wanted(&others[0]) == wanted(c)
		})
		if at < 0 {
			at, all = len(all), append(all, nil)
		}
		all[at] = append(all[at], *c)
	}
	return all
}

// answer puts a question until it is answered by one of the letters.
func (d *decisions) answer(ctx context.Context, asked []conflicts.Conflict, which string) (string, error) {
	if d.redact {
		conflicts.Redact(asked)
	}
	out, terminal := d.factory.Dialogue()
	fmt.Fprintf(out, "\n%s\n", which)
	if err := table.Write(out, terminal, conflictview.Rows(asked, time.Now(), conflictview.FromObject)...); err != nil {
		return "", err
	}
	for _, owner := range asked[0].Owners {
		if advice := owner.Advice(); advice != "" {
			fmt.Fprintln(out, advice)
		}
	}
	for {
		fmt.Fprint(out, "[k]eep the live value, [t]ake the field, or [s]kip? A capital letter applies to all that remain. ")
		line, err := d.factory.Answer(ctx)
		if slices.Contains([]string{"k", "t", "s", "K", "T", "S"}, line) {
			return line, nil
		}
		if err != nil {
			return "", errNoAnswer
		}
	}
}
