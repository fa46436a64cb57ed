package verify

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var releaseHeading = regexp.MustCompile(`(?m)^## .*$`)

// The manual describes today's product. Only two pages and the changelog's headings tell releases apart.
func TestOnlyThePagesAboutOlderReleasesNameAReleasedCommit(t *testing.T) {
	allowed := []string{"deploy/docs/downgrade.md", "deploy/docs/older-releases.md"}
	releases, err := os.ReadDir(filepath.Join(root, "test/tools/check/api/testdata"))
	releases = slices.DeleteFunc(releases, func(entry os.DirEntry) bool { return !entry.IsDir() })
	if err != nil || len(releases) == 0 {
		t.Fatalf("no recorded releases: %v", err)
	}
	for path, text := range pages(t) {
		if slices.Contains(allowed, path) {
			continue
		}
		if path == "deploy/CHANGELOG.md" {
			text = releaseHeading.ReplaceAllString(text, "")
		}
		text = mdLink.ReplaceAllString(text, "]") // readers do not see the target of a link
		for _, release := range releases {
			// Git abbreviates a commit to seven characters or more.
			if name := release.Name(); strings.Contains(text, name[:min(len(name), 7)]) {
				t.Errorf("%s names the release %s: describe today's behaviour, and put the step into deploy/docs/older-releases.md", path, name)
			}
		}
	}
}
