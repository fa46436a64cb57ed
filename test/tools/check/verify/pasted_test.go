package verify

import (
	"regexp"
	"strings"
	"testing"
)

var (
	shellBlock    = regexp.MustCompile("(?s)```sh\n(.*?)```")
	destructive   = regexp.MustCompile(`kubectl (delete|replace)|helm (uninstall|rollback)|--prune|--force|--replicas=0|"op": "remove"|\brm `)
	continuedLine = regexp.MustCompile(`(&&|[|\\,\[(]|; then)\n`)
	wholeOverlay  = regexp.MustCompile(`kubectl delete [^&|\n]*-k (\.|operators/|deploy/(default|crd|manager))`)
)

// A terminal runs each pasted line even if the previous one has failed.
func TestPastedCommandsDeleteNothingAfterAFailure(t *testing.T) {
	for path, content := range pages(t) {
		for _, block := range shellBlock.FindAllStringSubmatch(content, -1) {
			for i, command := range strings.Split(continuedLine.ReplaceAllString(block[1], "$1 "), "\n") {
				if i > 0 && destructive.MatchString(command) {
					t.Errorf("%s: join this command to those before it with &&: %s", path, command)
				}
				if wholeOverlay.MatchString(command) {
					t.Errorf("%s: this command can delete the CRD or a namespace: %s", path, command)
				}
			}
		}
	}
}

var (
	// promptedCommand matches a command of a console block, with its continued lines.
	promptedCommand = regexp.MustCompile(`(?m)^ *\$ (.*(\\|\||&&)\n)*.*`)
	// literalText matches the parts of a script in which # is no comment: a here-document, an escaped character and a quoted string.
	literalText  = regexp.MustCompile(`(?s)<<-? *'?(END|EOF)'?\n.*?\n\s*(END|EOF)\n|\\.|'[^']*'|"(\\.|[^"\\])*"`)
	shellComment = regexp.MustCompile(`(?m)(^|[\s;&|])(#.*)`)
)

// firstComment returns the first comment of a script, or "".
func firstComment(script string) string {
	match := shellComment.FindStringSubmatch(literalText.ReplaceAllString(script, "_"))
	if match == nil {
		return ""
	}
	return match[2]
}

// By default, an interactive zsh takes a pasted # as an argument, and runs the rest of the line.
func TestPastedCommandsHaveNoComment(t *testing.T) {
	for path, content := range pages(t) {
		scripts := promptedCommand.FindAllString(content, -1)
		for _, block := range shellBlock.FindAllStringSubmatch(content, -1) {
			scripts = append(scripts, block[1])
		}
		for _, script := range scripts {
			if comment := firstComment(script); comment != "" {
				t.Errorf("%s: move this comment into the text: %s", path, comment)
			}
		}
	}
}

func TestOnlyAWordThatBeginsWithANumberSignIsAComment(t *testing.T) {
	for _, c := range []struct{ name, script, want string }{
		{name: "a whole line", script: "# first\nmake\n", want: "# first"},
		{name: "after a continued command", script: "make &&  #why\nmake test\n", want: "#why"},
		{name: "after a quoted argument", script: `echo "it's" # why`, want: "# why"},
		{name: "after a here-document", script: "cat <<'END'\na: b\nEND\nmake # why\n", want: "# why"},
		{name: "inside a word", script: "curl example.com/#top ${name#prefix}"},
		{name: "in quotes", script: `echo 'a # b' "c # d" \#`},
		{name: "in the YAML of a here-document", script: "cat <<'END'\na: b # why\nEND\n"},
	} {
		if got := firstComment(c.script); got != c.want {
			t.Errorf("%s: got the comment %q, want %q", c.name, got, c.want)
		}
	}
}

func TestProgramsPrintNoCommandThatDeletesAWholeOverlay(t *testing.T) {
	for path, source := range readFiles(t, ".go", ".txt") {
		if command := wholeOverlay.FindString(source); command != "" && !strings.HasPrefix(path, "test/") {
			t.Errorf("%s: this command can delete the CRD or a namespace: %s", path, command)
		}
	}
}
