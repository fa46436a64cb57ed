package conflictview

import (
	"fmt"
	"reflect"
	"strings"
	"time"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/table"
)

// Values renders the desired and the live value. Two long values start shortly before their first difference.
func Values(c *conflicts.Conflict) (desired, live string) {
	if c.IsOfOtherVersion {
		return "<unknown>", "<unknown>"
	}
	desired, live = formatDesired(c), formatValue(c.Live)
	if desired == live && !reflect.DeepEqual(c.Desired, c.Live) { // 80 and "80" differ only in JSON
		desired, live = words.Value(c.Desired, desired), words.Value(c.Live, live)
	}
	a, b := []rune(desired), []rune(live)
	same := 0
	for same < len(a) && same < len(b) && a[same] == b[same] {
		same++
	}
	from := 0
	if same > maxValue/2 && max(len(a), len(b)) > maxValue {
		from = same - maxValue/4
	}
	return cut(desired, from), cut(live, from)
}

// formatDesired renders the desired value. The plugin cannot compute the desired status.
func formatDesired(c *conflicts.Conflict) string {
	applyRemovesIt := c.Effect != "" && c.Desired == nil && c.Live != nil
	if c.Leftover || applyRemovesIt {
		return "<removed>"
	}
	if c.Kind == v1alpha1.Kind && c.Application != "" {
		return "<the operator's>"
	}
	if c.Desired == nil && c.Live == nil {
		return "<unknown>"
	}
	return formatValue(c.Desired)
}

// maxValue is the number of characters of a value that a table shows.
const maxValue = 40

// formatValue renders a string as plain text where that is unambiguous, and any other value as JSON.
func formatValue(value any) string {
	if text, isText := value.(string); isText {
		return quoteIfAmbiguous(text)
	}
	return words.Value(value, "<none>")
}

// cut returns at most maxValue characters of a text, starting at from.
func cut(text string, from int) string {
	runes := []rune(text)
	lead := ""
	if from > 0 {
		runes, lead = runes[min(from, len(runes)):], "…"
	}
	if available := maxValue - len([]rune(lead)); len(runes) > available {
		runes = append(runes[:available-1], '…')
	}
	return lead + string(runes)
}

// Owner formats a manager with its operation and subresource, for example: kubectl (Update, scale).
func Owner(o conflicts.Owner) string {
	if o.Identity() == managedfields.ScaledToZero {
		return "<nobody> (scaled to zero)"
	}
	how := string(o.Operation)
	if o.Subresource != "" {
		how += ", " + o.Subresource
	}
	if how == "" {
		return "<unknown>"
	}
	return quoteIfAmbiguous(o.Manager) + " (" + how + ")"
}

func age(o conflicts.Owner, now time.Time) string {
	if o.Since == nil {
		return "<unknown>"
	}
	return table.Age(now, o.Since.Time)
}

// quoteIfAmbiguous quotes text that is empty or has unprintable characters or outer spaces.
func quoteIfAmbiguous(text string) string {
	if text == "" || strings.TrimSpace(text) != text || !encode.IsPrintable(text) {
		return fmt.Sprintf("%q", text)
	}
	return text
}
