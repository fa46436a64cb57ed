package verify

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// maxFrontPage is how many lines the front page may have.
const maxFrontPage = 160

// rooms have a README of their own.
var rooms = []string{".", "apis", "applyconfigs", "cmd/application-operator", "cmd/kubectl-application", "controllers", "deploy", "deploy/components/monitoring", "test", "test/bench"}

// papers are what else people read.
var papers = []string{"apis/reference.md", "deploy/CHANGELOG.md", "deploy/docs/adopt.md", "deploy/docs/conflicts.md", "deploy/docs/release.md", "deploy/docs/scale-and-expose.md", "deploy/docs/stability.md", "deploy/docs/troubleshooting.md", "deploy/docs/upgrade.md", ".github/CONTRIBUTING.md", ".github/SECURITY.md"}

var (
	mdLink    = regexp.MustCompile(`\]\(([^)\s]+)\)`)
	notAnchor = regexp.MustCompile(`[^\p{L}\p{N}\- _]`)
)

// TestReadmes: the front page is short, each room has its README, and every link inside the repository leads somewhere.
func TestReadmes(t *testing.T) {
	anchors := map[string][]string{}
	texts := map[string]string{}
	paths := slices.Clone(papers)
	for _, room := range rooms {
		paths = append(paths, filepath.Join(room, "README.md"))
	}
	for _, path := range paths {
		content, err := os.ReadFile(filepath.Join(root, path))
		if err != nil {
			t.Fatal(err)
		}
		texts[path], anchors[path] = prose(string(content))
		if lines := strings.Count(string(content), "\n"); path == "README.md" && lines > maxFrontPage {
			t.Errorf("the front page has %d lines", lines)
		}
	}
	for path, text := range texts {
		for _, match := range mdLink.FindAllStringSubmatch(text, -1) {
			target, anchor, _ := strings.Cut(match[1], "#")
			if strings.Contains(target, "://") {
				continue
			}
			if target == "" {
				target = path
			} else {
				target = filepath.Join(filepath.Dir(path), target)
			}
			if _, err := os.Stat(filepath.Join(root, target)); err != nil {
				t.Errorf("%s: %v", path, err)
			}
			if anchor != "" && !slices.Contains(anchors[target], anchor) {
				t.Errorf("%s: %s has no heading for #%s", path, target, anchor)
			}
		}
	}
}

// prose returns a text without its code blocks, and the anchors of its headings.
func prose(text string) (rest string, anchors []string) {
	var kept strings.Builder
	code := false
	for line := range strings.Lines(text) {
		if strings.HasPrefix(line, "```") {
			code = !code
			continue
		}
		if code {
			continue
		}
		kept.WriteString(line)
		if title := strings.TrimLeft(line, "#"); title != line {
			anchors = append(anchors, strings.ReplaceAll(notAnchor.ReplaceAllString(strings.ToLower(strings.TrimSpace(title)), ""), " ", "-"))
		}
	}
	return kept.String(), anchors
}
