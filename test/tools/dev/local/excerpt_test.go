package main

import (
	"os"
	"strings"
	"testing"

	. "github.com/onsi/gomega"
)

func TestExcerptMatchesOnlyWholeLinesInOrder(t *testing.T) {
	const output = "a: 1\n  b: 2\nc: 3\nd: 4"
	for name, test := range map[string]struct {
		excerpt string
		matches bool
	}{
		"omitted lines":               {"…\n  b: 2\n…\nd: 4\n", true},
		"an ellipsis for no line":     {"a: 1\n…\n  b: 2\nc: 3\n…\n", true},
		"a gap without an ellipsis":   {"a: 1\nc: 3\n", false},
		"another order":               {"c: 3\n…\na: 1\n", false},
		"another indentation":         {"b: 2\n", false},
		"the beginning of a line":     {"c:\n", false},
		"a line that is quoted twice": {"c: 3\n…\nc: 3\n", false},
	} {
		if err := expectExcerpt(output, test.excerpt); (err == nil) != test.matches {
			t.Errorf("%s: got the error %v, want a match: %t", name, err, test.matches)
		}
	}
}

func TestReadmeShowsTheTourThatTheDemoChecks(t *testing.T) {
	g := NewWithT(t)
	readme, err := os.ReadFile("../../../../README.md")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(readme)).To(ContainSubstring("$ kubectl " + shellJoin(ownersCommand) + "\n" + twoOwners))
	for _, step := range tour {
		for _, command := range step.commands {
			g.Expect(string(readme)).To(ContainSubstring("$ " + command + "\n"))
		}
	}
}

// By default, an interactive zsh takes a pasted # for a command.
func TestPrintedTourHasNoComment(t *testing.T) {
	for line := range strings.Lines(tourScript()) {
		if strings.Contains(line, "#") {
			t.Errorf("this line has a comment: %s", line)
		}
	}
}
