package verify

import (
	"regexp"
	"strings"
	"testing"
)

var (
	versionHeading = regexp.MustCompile(`(?m)^## .*$`)

	// releaseHeading captures the version and the first seven characters of the commit, which is git's shortest abbreviation.
	releaseHeading = regexp.MustCompile(`^## (v\d+\.\d+\.\d+\S*) \(\d{4}-\d{2}-\d{2}, ([0-9a-f]{7})[0-9a-f]*\)$`)
)

// The manual names a release by its version. The changelog's headings map the commit that --version prints to that version.
func TestOnlyTheChangelogsHeadingsNameAReleasedCommit(t *testing.T) {
	texts := pages(t)
	versions := versionsByCommit(t, texts[changelog])
	texts[changelog] = versionHeading.ReplaceAllString(texts[changelog], "")

	for path, text := range texts {
		text = mdLink.ReplaceAllString(text, "]") // readers do not see the target of a link
		for commit, version := range versions {
			if strings.Contains(text, commit) {
				t.Errorf("%s names the commit %s: write %s, or move the sentence to %s", path, commit, version, changelog)
			}
		}
	}
}

// versionsByCommit returns the releases in the headings of the changelog's text.
func versionsByCommit(t *testing.T, text string) map[string]string {
	t.Helper()
	versions := map[string]string{}
	for _, heading := range versionHeading.FindAllString(text, -1) {
		if heading == "## Unreleased" {
			continue
		}
		match := releaseHeading.FindStringSubmatch(heading)
		if match == nil {
			t.Fatalf("%s has the heading %q, want \"## VERSION (YYYY-MM-DD, COMMIT)\"", changelog, heading)
		}
		version, commit := match[1], match[2]
		versions[commit] = version
	}
	if len(versions) == 0 {
		t.Fatalf("%s has no release", changelog)
	}
	return versions
}
