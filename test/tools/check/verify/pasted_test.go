package verify

import (
	"regexp"
	"strings"
	"testing"
)

var (
	shellBlock    = regexp.MustCompile("(?s)```sh\n(.*?)```")
	destructive   = regexp.MustCompile(`kubectl (delete|replace)|helm (uninstall|rollback)|--prune|--force|--replicas=0|"op": "remove"|\brm `)
	continuedLine = regexp.MustCompile(`(&&|[|\\,\[]|; then)( +#.*)?\n`)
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

func TestProgramsPrintNoCommandThatDeletesAWholeOverlay(t *testing.T) {
	for path, source := range readFiles(t, ".go", ".txt") {
		if command := wholeOverlay.FindString(source); command != "" && !strings.HasPrefix(path, "test/") {
			t.Errorf("%s: this command can delete the CRD or a namespace: %s", path, command)
		}
	}
}
