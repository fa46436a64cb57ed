package verify

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

func TestCIRunsTheChosenStagesAndNamesTheOthers(t *testing.T) {
	// These stand-ins print their first argument, and fail for the one in FAILING.
	programs := t.TempDir()
	for _, name := range []string{"make", "chromium", "git"} {
		if err := os.WriteFile(filepath.Join(programs, name), []byte("#!/bin/sh\necho \"made $1\"; [ \"$1\" != \"$FAILING\" ]\n"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	t.Setenv("PATH", programs+":"+os.Getenv("PATH"))
	const all = "verify test stage-operator stage-plugin stage-packaging"
	for _, c := range []struct {
		name, args, full, failing string
		targets, end              string
		exitCode                  int
	}{
		{name: "the default", targets: "verify test stage-operator", end: ".ci/run plugin packaging"},
		{name: "all", args: "all", targets: all, end: " s"},
		{name: "FULL=1", full: "1", targets: all, end: " s"},
		{name: "two stages", args: "plugin core", targets: "test stage-plugin", end: ".ci/run verify operator packaging"},
		{name: "a failure", args: "all", failing: "test", targets: "verify test", end: ".ci/run operator plugin packaging", exitCode: 1},
		{name: "a mistyped stage", args: "core plugins", end: "or all", exitCode: 2},
	} {
		cmd := exec.CommandContext(t.Context(), filepath.Join(root, ".ci", "run"), strings.Fields(c.args)...)
		cmd.Env = append(os.Environ(), "FULL="+c.full, "FAILING="+c.failing)
		output, _ := cmd.CombinedOutput()
		var targets []string
		for _, match := range regexp.MustCompile(`made (verify|test|stage-\w+)`).FindAllStringSubmatch(string(output), -1) {
			targets = append(targets, match[1])
		}
		if got := strings.Join(targets, " "); got != c.targets {
			t.Errorf("%s: made the targets %q, want %q", c.name, got, c.targets)
		}
		if !strings.HasSuffix(string(output), c.end+"\n") {
			t.Errorf("%s: the output does not end with %q:\n%s", c.name, c.end, output)
		}
		if got := cmd.ProcessState.ExitCode(); got != c.exitCode {
			t.Errorf("%s: the exit code is %d, want %d", c.name, got, c.exitCode)
		}
	}
}

func TestStagesHaveEachSlowJobOnceEvenThatOfANewSuite(t *testing.T) {
	// make runs a recipe that names $(MAKE) even in a dry run, so parts is replaced by a program that does nothing.
	tools := t.TempDir()
	if err := os.WriteFile(filepath.Join(tools, "parts"), []byte("#!/bin/sh\n"), 0o700); err != nil {
		t.Fatal(err)
	}
	jobsOf := func(targets ...string) []string {
		output, err := runMake(t, append(targets, "--dry-run", "TOOLS="+tools, "LONGEST=added")...)
		if err != nil {
			t.Fatal(err, output)
		}
		return slices.Sorted(slices.Values(regexp.MustCompile(` (story|program|slow)-\w+`).FindAllString(output, -1)))
	}
	want := jobsOf("test-slow")
	got := jobsOf("stage-operator", "stage-plugin", "stage-packaging")
	if !slices.Equal(got, want) || !slices.Contains(got, " story-added") {
		t.Errorf("the stages have the jobs %v, want %v", got, want)
	}
}
