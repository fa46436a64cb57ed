package verify

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// The manual describes today's product. Only the pages about upgrades and compatibility tell releases apart.
func TestOnlyThePagesAboutUpgradesNameAReleasedCommit(t *testing.T) {
	allowed := []string{"deploy/CHANGELOG.md", "deploy/docs/stability.md", "deploy/docs/upgrade.md", "deploy/docs/older-releases.md"}
	releases, err := os.ReadDir(filepath.Join(root, "test/tools/check/api/testdata"))
	releases = slices.DeleteFunc(releases, func(entry os.DirEntry) bool { return !entry.IsDir() })
	if err != nil || len(releases) == 0 {
		t.Fatalf("no recorded releases: %v", err)
	}
	for path, text := range pages(t) {
		if slices.Contains(allowed, path) || strings.HasPrefix(path, "test/") { // the pages in test are for contributors
			continue
		}
		for _, release := range releases {
			// Git abbreviates a commit to seven characters or more.
			if name := release.Name(); strings.Contains(text, name[:min(len(name), 7)]) {
				t.Errorf("%s names the release %s: describe today's behaviour, and put the step into deploy/docs/upgrade.md", path, name)
			}
		}
	}
}
