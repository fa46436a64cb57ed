package claims

import (
	"context"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// job is the take of one Application among many.
type job struct {
	*transfer

	name    string
	changes []*Change
	err     error
}

func (j *job) hasWork() bool {
	return j.err == nil && slices.ContainsFunc(j.changes, func(c *Change) bool { return len(c.Patch) > 0 })
}

// runMany takes fields for several Applications after one question. A failure does not stop the others, and a later run finds only the
// remaining work.
func (t *transfer) runMany(ctx context.Context, names []string, selector string) error {
	c, err := t.factory.Client()
	if err != nil {
		return err
	}
	jobs, err := t.planMany(ctx, c, names, selector)
	if err != nil {
		return err
	}
	out, pending := t.factory.Out, slices.DeleteFunc(slices.Clone(jobs), func(j *job) bool { return !j.hasWork() })
	for _, j := range jobs {
		fmt.Fprintf(out, "%s: %s\n", printable.Text(j.name), j.summary())
	}
	verb := map[bool]string{true: "changed", false: "would change"}[t.dryRun == dryRunNone]
	if len(pending) > 0 && t.dryRun != dryRunClient {
		if err := t.confirm(ctx); err != nil {
			return err
		}
		for n, j := range pending {
			result := "done"
			if j.err = j.sendAll(ctx, c, j.changes); j.err != nil {
				result = j.summary()
			}
			fmt.Fprintf(out, "[%d/%d] %s: %s\n", n+1, len(pending), printable.Text(j.name), result)
			if ctx.Err() != nil {
				return fmt.Errorf("interrupted: repeat the command to finish the remaining %d Applications", len(pending)-n-1)
			}
		}
	}
	changed, failed := 0, 0
	for _, j := range jobs {
		if j.err != nil {
			failed++
		} else if j.hasWork() {
			changed++
		}
	}
	fmt.Fprintf(out, "Total: %d %s, %d unchanged, %d failed.\n", changed, verb, len(jobs)-changed-failed, failed)
	if failed > 0 {
		return errors.New("some Applications failed, as shown above: correct the cause and repeat the command")
	}
	return nil
}

// planMany plans the named Applications or, without names, those of the namespace that match the selector.
func (t *transfer) planMany(ctx context.Context, c *kube.Client, names []string, selector string) (jobs []*job, err error) {
	for _, name := range names {
		j := &job{transfer: new(*t), name: name}
		if !slices.ContainsFunc(jobs, func(other *job) bool { return other.name == name }) {
			j.changes, j.err = j.read(ctx, c, name)
			jobs = append(jobs, j)
		}
	}
	if len(names) > 0 {
		return jobs, ctx.Err()
	}
	states, err := state.List(ctx, c, kube.Scope{Selector: selector})
	for _, s := range states {
		j := &job{transfer: new(*t), name: s.App.Name}
		j.changes, j.err = j.planFor(ctx, c, s)
		jobs = append(jobs, j)
	}
	return jobs, err
}

// maxNamedValues is how many changed values the line of an Application names.
const maxNamedValues = 3

// summary returns the plan, or the error, in one line.
func (j *job) summary() string {
	switch {
	case j.err != nil:
		return "failed: " + printable.Text(j.err.Error())
	case !j.hasWork():
		return "nothing to take"
	}
	count, isHeldUp := 0, false
	var values []string
	for _, change := range j.changes {
		for i := range change.Fields {
			field := &change.Fields[i]
			count++
			if !field.Beside && !reflect.DeepEqual(field.Live, field.Wanted) {
				values = append(values, words.Path(field.Path))
			}
		}
	}
	for _, child := range j.children {
		isHeldUp = isHeldUp || j.heldUp(j.changes, child) != ""
	}
	if more := len(values) - maxNamedValues; more > 0 {
		values = append(values[:maxNamedValues], fmt.Sprintf("%d more", more))
	}
	if isHeldUp {
		values = append(values, "the edits that the conflict has blocked")
	}
	effect := "no value changes"
	if len(values) > 0 {
		effect = "the operator then applies " + strings.Join(values, ", ")
	}
	return fmt.Sprintf("take %s from %s; %s", words.Count(count, "field"), words.Managers(losers(j.changes...)), effect)
}
