package resolve

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/claims"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/conflictview"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

// decisions are the answers about each conflicting field.
type decisions struct {
	*options
	// keep and take are nil before the questions were put.
	keep, take *children.Selection
}

var errNoAnswer = errors.New("nothing was changed, since not all questions were answered; without questions: kubectl application take, or keep")

// plan asks once. When objects have changed, it is called again.
func (d *decisions) plan(ctx context.Context, c *kube.Client, s *state.State) ([]*claims.Change, error) {
	if d.keep == nil {
		if err := d.ask(ctx, s); err != nil {
			return nil, err
		}
	}
	// The takes come first: while the other fields conflict, the operator applies nothing in between.
	changes, err := claims.TakeAll(s, d.take)
	if err != nil || len(d.keep.Fields) == 0 {
		return changes, err
	}
	return claims.KeepAll(ctx, c, s, d.keep, false, changes...)
}

func (d *decisions) ask(ctx context.Context, s *state.State) error {
	conflicting, err := conflicts.Of(s)
	if err != nil {
		return err
	}
	d.keep, d.take = &children.Selection{Fields: map[appobject.ID][]string{}}, &children.Selection{Fields: map[appobject.ID][]string{}}
	always, questions := "", together(conflicting)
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
func together(conflicting []conflicts.Conflict) [][]conflicts.Conflict {
	var all [][]conflicts.Conflict
	for i := range conflicting {
		c := &conflicting[i]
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
