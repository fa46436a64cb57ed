package cluster

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

// answer is the result of one request: the server's version, or "failed:" and the cause.
type answer struct {
	text string
	at   time.Time
}

// sourcePort is the client's port in a network error, which differs for each request.
var sourcePort = regexp.MustCompile(`:\d+->`)

// parseAnswers reads the complete lines of a log with timestamps.
func parseAnswers(log string) (answers []answer) {
	for line := range strings.Lines(log) {
		stamp, text, _ := strings.Cut(line, " ")
		at, err := time.Parse(time.RFC3339Nano, stamp)
		text, isComplete := strings.CutSuffix(text, "\n")
		if err == nil && isComplete {
			answers = append(answers, answer{text: sourcePort.ReplaceAllString(text, "->"), at: at})
		}
	}
	return answers
}

func without(text string, answers []answer) []answer {
	return slices.DeleteFunc(slices.Clone(answers), func(a answer) bool { return a.text == text })
}

// summarize returns a line for each distinct answer, with its count, and its first and last time on the local clock, as Ginkgo prints it.
func summarize(answers []answer) string {
	const clock = "15:04:05.0"
	var summary strings.Builder
	for len(answers) > 0 {
		first := answers[0]
		same := slices.DeleteFunc(slices.Clone(answers), func(a answer) bool { return a.text != first.text })
		last := same[len(same)-1]
		fmt.Fprintf(&summary, "%d times, from %s to %s: %s\n", len(same), first.at.Local().Format(clock), last.at.Local().Format(clock), first.text)
		answers = without(first.text, answers)
	}
	return summary.String()
}
