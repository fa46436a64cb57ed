package conflicts

import (
	"fmt"
	"slices"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// Report holds the conflicts of one Application, and the commands that end them, as pairs of title and
// command.
type Report struct {
	Conflicts []Conflict
	Commands  [][2]string
}

// Notes returns sentences that explain which updates the conflicts block, and whether the owners will write again.
func (c Report) Notes() []string {
	counts, firm := map[string]int{}, map[string]bool{}
	for i := range c.Conflicts {
		reference := c.Conflicts[i].Reference()
		counts[reference]++
		firm[reference] = firm[reference] || c.Conflicts[i].isFirm
	}
	var notes []string
	for i := range c.Conflicts {
		conflict := &c.Conflicts[i]
		if n := counts[conflict.Reference()]; n > 0 {
			notes = append(notes, conflict.effect(n, firm[conflict.Reference()]))
			counts[conflict.Reference()] = 0
		}
		switch {
		case conflict.preventsRemoval:
			notes = append(notes, fmt.Sprintf("%s prevents the removal of %s", conflict.Field, conflict.Excludes))
		case conflict.Excludes != "":
			notes = append(notes, fmt.Sprintf("%s excludes the desired %s", conflict.Field, conflict.Excludes))
		case conflict.isRejection():
			notes = append(notes, conflict.Field+" excludes a change of another field: \"kubectl application status\" says which")
		}
		for _, owner := range conflict.Owners {
			if advice := owner.Advice(); advice != "" && !slices.Contains(notes, advice) {
				notes = append(notes, advice)
			}
		}
	}
	return notes
}

// effect describes how the n conflicts of an object affect its updates. IsFirm is set if at least one of them cannot be
// yielded.
func (c *Conflict) effect(n int, isFirm bool) string {
	switch {
	case c.Kind == v1alpha1.Kind:
		return fmt.Sprintf("%s: other managers have overwritten %s of the status", c.Reference(), words.Count(n, "field"))
	case isFirm:
		return fmt.Sprintf("%s: updates are blocked by %s (conflictPolicy Yield cannot yield a whole container, or a field of another API version)",
			c.Reference(), words.Count(n, "conflict"))
	case c.Policy == v1alpha1.ConflictYield:
		return fmt.Sprintf("%s: the operator yields %s, and applies the rest (conflictPolicy Yield)", c.Reference(), words.Count(n, "field"))
	}
	return fmt.Sprintf("%s: updates are blocked by %s (conflictPolicy Abort)", c.Reference(), words.Count(n, "conflict"))
}
