package conflictview

import (
	"time"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

// The numbers of characters of a value that a table and a block show.
const (
	maxInTable = 40
	maxInBlock = 200
)

// Values renders the desired and the live value for a table. Two long values start shortly before their first difference.
func Values(c *conflicts.Conflict) (desired, live string) {
	desired, live = WholeValues(c)
	return shorten(desired, live, maxInTable)
}

// WholeValues renders both values. The plugin cannot compute the desired status.
func WholeValues(c *conflicts.Conflict) (desired, live string) {
	desired, live = words.Pair(c.Desired, c.Live)
	applyRemovesIt := c.Effect != "" && c.Desired == nil && c.Live != nil
	switch {
	case c.IsOfOtherVersion:
		return "<unknown>", "<unknown>"
	case c.Leftover || applyRemovesIt:
		return "<removed>", live
	case c.Kind == v1alpha1.Kind && c.Application != "":
		return "<the operator's>", live
	case c.Desired == nil && c.Live == nil:
		return "<unknown>", live
	}
	return desired, live
}

// shorten returns at most limit characters of two texts, around their first difference.
func shorten(first, second string, limit int) (string, string) {
	a, b := []rune(first), []rune(second)
	same := 0
	for same < len(a) && same < len(b) && a[same] == b[same] {
		same++
	}
	from := 0
	if same > limit/2 && max(len(a), len(b)) > limit {
		from = same - limit/4
	}
	return cut(a, from, limit), cut(b, from, limit)
}

// cut returns at most limit characters of a text, starting at from.
func cut(runes []rune, from, limit int) string {
	if from > 0 {
		runes = append([]rune("…"), runes[from:]...)
	}
	if len(runes) > limit {
		return string(runes[:limit-1]) + "…"
	}
	return string(runes)
}

// Owner formats a manager with its operation and subresource, for example: kubectl (Update, scale).
func Owner(o conflicts.Owner) string {
	if o.Identity() == managedfields.ScaledToZero {
		return words.ScaledToZeroOwner
	}
	how := string(o.Operation)
	if o.Subresource != "" {
		how += ", " + o.Subresource
	}
	if how == "" {
		return "<unknown>"
	}
	return words.Plain(o.Manager) + " (" + how + ")"
}

func age(o conflicts.Owner, now time.Time) string {
	if o.Since == nil {
		return "<unknown>"
	}
	return table.Age(now, o.Since.Time)
}
