package main

import "mycompany.io/application-operator/cmd/internal/buildinfo"

// version and commit are set when the command is linked.
var (
	version = buildinfo.NoVersion
	commit  = buildinfo.NoCommit
)

func versionString() string { return buildinfo.Describe("application-operator", version, commit) }

func shortVersion() string {
	resolved, _ := buildinfo.Resolve(version, commit)
	return resolved
}
