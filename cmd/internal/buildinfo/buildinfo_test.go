package buildinfo

import (
	"runtime/debug"
	"testing"
)

func TestVersionFallsBackToBuildInformation(t *testing.T) {
	checkout := []debug.BuildSetting{{Key: "vcs.revision", Value: "abc"}}
	for name, tc := range map[string]struct {
		version, commit, module string
		settings                []debug.BuildSetting
		want                    string
	}{
		"stamped by make":          {"v1.0.0", "def", "v2.0.0", checkout, "v1.0.0 def"},
		"go install in a checkout": {NoVersion, NoCommit, "v1.2.3+dirty", checkout, "v1.2.3+dirty abc"},
		"go install of a commit":   {NoVersion, NoCommit, "v0.0.0-20260101000000-0123456789ab", nil, "v0.0.0-20260101000000-0123456789ab 0123456789ab"},
		"go install of a tag":      {NoVersion, NoCommit, "v1.2.3", nil, "v1.2.3 v1.2.3"},
		"no build information":     {NoVersion, NoCommit, "(devel)", nil, "v0.0.0-dev unknown"},
	} {
		version, commit := complete(tc.version, tc.commit, &debug.BuildInfo{Main: debug.Module{Version: tc.module}, Settings: tc.settings})
		if got := version + " " + commit; got != tc.want {
			t.Errorf("%s: got %s, want %s", name, got, tc.want)
		}
	}
}
