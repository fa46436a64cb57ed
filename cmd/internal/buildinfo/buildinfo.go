// Package buildinfo describes the version of a command.
package buildinfo

import (
	"fmt"
	"runtime"
	"runtime/debug"
	"strings"
)

// The version and commit of a command that was linked without them.
const (
	NoVersion = "v0.0.0-dev"
	NoCommit  = "unknown"
)

// Resolve returns the version and commit that the linker has set. If it has set none, as with "go install", Resolve falls
// back to the build information that the go command embeds.
func Resolve(version, commit string) (fullVersion, fullCommit string) {
	if info, isRecorded := debug.ReadBuildInfo(); isRecorded {
		return complete(version, commit, info)
	}
	return version, commit
}

// Describe returns the line that a command prints for its version.
func Describe(command, version, commit string) string {
	version, commit = Resolve(version, commit)
	return fmt.Sprintf("%s %s (commit %s, %s, %s/%s)", command, version, commit, runtime.Version(), runtime.GOOS, runtime.GOARCH)
}

func complete(version, commit string, info *debug.BuildInfo) (fullVersion, fullCommit string) {
	if commit != NoCommit {
		return version, commit
	}
	if version == NoVersion && strings.HasPrefix(info.Main.Version, "v") {
		version = info.Main.Version
	}
	for _, setting := range info.Settings {
		if setting.Key == "vcs.revision" {
			return version, setting.Value
		}
	}
	// A module from a proxy has no VCS information. A pseudo-version ends with the commit; otherwise the tag identifies it.
	const hashLength = 12
	if _, hash, _ := strings.CutLast(info.Main.Version, "-"); len(hash) == hashLength {
		return version, hash
	}
	if strings.HasPrefix(info.Main.Version, "v") {
		return version, info.Main.Version
	}
	return version, commit
}
