package conflictview

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
	"sigs.k8s.io/yaml"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// maxLines bounds the lines of each value separately, so that a large addition to the manifest cannot hide a hotfix.
const maxLines = 20

type line struct {
	number int
	text   string
}

// lineDifference has the lines that only one of a conflict's values has.
type lineDifference struct{ onlyLive, onlyDesired []line }

// differingLines compares the values of a conflict. It reports false if both fit the limit, or if they do not consist of lines.
func differingLines(c *conflicts.Conflict, limit int) (lineDifference, bool) {
	wholeDesired, wholeLive := WholeValues(c)
	fits := max(len([]rune(wholeDesired)), len([]rune(wholeLive))) <= limit
	if fits || c.Excludes != "" {
		return lineDifference{}, false
	}
	live, desired := asLines(c.Live), asLines(c.Desired)
	if live == "" || desired == "" || live == desired {
		return lineDifference{}, false
	}
	onlyLive, onlyDesired := compareLines(live, desired)
	return lineDifference{onlyLive, onlyDesired}, true
}

func (d lineDifference) facts() []cli.Fact {
	return append(lineFacts("Live", d.onlyLive, d.onlyDesired), lineFacts("Wanted", d.onlyDesired, d.onlyLive)...)
}

func (d lineDifference) count() string {
	return fmt.Sprintf("%s and %s differ. A terminal shows them without --redact.",
		words.Count(len(d.onlyLive), "live line"), words.Count(len(d.onlyDesired), "wanted line"))
}

// asLines returns a text of several lines, or a list or a map as YAML. For other values, it returns "".
func asLines(value any) string {
	switch value := value.(type) {
	case string:
		if strings.Contains(value, "\n") {
			return value + "\n" // a final line break becomes an empty line, which shows if only one value has it
		}
	case []any, map[string]any:
		text, _ := yaml.Marshal(value) // it was decoded from JSON
		return string(text)
	}
	return ""
}

// compareLines reads the unified diff of two different texts.
func compareLines(first, second string) (onlyFirst, onlySecond []line) {
	const headers = 3
	unified := strings.Split(string(diff.Diff("", []byte(first), "", []byte(second))), "\n")
	var inFirst, inSecond, length int
	for _, text := range unified[headers : len(unified)-1] {
		switch text[0] {
		case '@':
			_, _ = fmt.Sscanf(text, "@@ -%d,%d +%d", &inFirst, &length, &inSecond) // the format is fixed
		case '-':
			onlyFirst = append(onlyFirst, line{inFirst, text[1:]})
			inFirst++
		case '+':
			onlySecond = append(onlySecond, line{inSecond, text[1:]})
			inSecond++
		default:
			inFirst++
			inSecond++
		}
	}
	return onlyFirst, onlySecond
}

// lineFacts renders the lines of one value. A long line is cut around its difference from its counterpart in the other value.
func lineFacts(label string, lines, others []line) (facts []cli.Fact) {
	if len(lines) == 0 {
		return []cli.Fact{{Label: label, Value: "<lacks " + words.Count(len(others), "line") + ">"}}
	}
	for n, l := range lines[:min(len(lines), maxLines)] {
		text := cut([]rune(l.text), 0, maxInBlock)
		if text != l.text && n < len(others) {
			text, _ = shorten(l.text, others[n].text, maxInBlock)
		}
		if strings.HasSuffix(text, " ") {
			text = strconv.Quote(text)
		}
		facts = append(facts, cli.Fact{Value: fmt.Sprintf("%3d| %s", l.number, text)})
	}
	facts[0].Label = label
	if more := len(lines) - maxLines; more > 0 {
		facts = append(facts, cli.Fact{Value: "and " + words.Count(more, "more differing line")})
	}
	return facts
}
