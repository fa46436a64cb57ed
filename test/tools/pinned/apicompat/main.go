// Command apicompat records the exported Go API of a module as a baseline, and fails if the module is incompatible with a baseline.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

const usage = `usage: apicompat record MODULE BASELINE
       apicompat check MODULE BASELINES [ACCEPTED]
MODULE is the module's folder. BASELINES is a folder with one BASELINE folder for each release. ACCEPTED is a file in one of these
folders. It lists the accepted differences from that baseline, one per line, below a comment with the reason and the migration step.`

// baselineFile is the name of the recorded API in a baseline's folder.
const baselineFile = "go-api.txt"

func main() {
	var err error
	switch args := os.Args[1:]; {
	case len(args) == 3 && args[0] == "record":
		err = record(args[1], args[2])
	case len(args) == 3 && args[0] == "check":
		err = check(os.Stdout, args[1], args[2], "")
	case len(args) == 4 && args[0] == "check":
		err = check(os.Stdout, args[1], args[2], args[3])
	default:
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "apicompat:", err)
		os.Exit(1)
	}
}

// record writes the module's API to a baseline's folder.
func record(module, baseline string) error {
	api, err := describeModule(module)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(baseline, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(baseline, baselineFile), []byte(api), 0o644)
}

// check compares the module's API with every baseline.
func check(out io.Writer, module, baselines, acceptedFile string) error {
	files, err := filepath.Glob(filepath.Join(baselines, "*", baselineFile))
	if err != nil {
		return err
	}
	if len(files) == 0 {
		return fmt.Errorf("%s contains no baseline", baselines)
	}
	accepted := map[string][]string{} // by baseline file
	if acceptedFile != "" {
		file := filepath.Join(filepath.Dir(acceptedFile), baselineFile)
		if !slices.Contains(files, file) {
			return fmt.Errorf("%s is not in the folder of a baseline", acceptedFile)
		}
		if accepted[file], err = readAccepted(acceptedFile); err != nil {
			return err
		}
	}
	current, err := describeModule(module)
	if err != nil {
		return err
	}
	var failures []error
	for _, file := range files {
		failures = append(failures, checkBaseline(out, file, current, accepted[file]))
	}
	return errors.Join(failures...)
}

func checkBaseline(out io.Writer, file, current string, accepted []string) error {
	recorded, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	changes, err := incompatibleChanges(string(recorded), current)
	if err != nil {
		return fmt.Errorf("comparing with %s: %w", file, err)
	}
	release := filepath.Base(filepath.Dir(file))
	var failures []error
	if broken := without(changes, accepted); len(broken) > 0 {
		failures = append(failures, fmt.Errorf("these changes break programs written against %s; keep each name, if necessary as a deprecated forwarder:\n%s",
			release, strings.Join(broken, "\n")))
	}
	if stale := without(accepted, changes); len(stale) > 0 {
		failures = append(failures, fmt.Errorf("these accepted differences from %s no longer exist; remove their lines:\n%s", release, strings.Join(stale, "\n")))
	}
	if len(failures) == 0 {
		fmt.Fprintf(out, "apicompat: compatible with %s (accepted differences: %d)\n", release, len(accepted))
	}
	return errors.Join(failures...)
}

func without(lines, excluded []string) []string {
	return slices.DeleteFunc(slices.Clone(lines), func(line string) bool { return slices.Contains(excluded, line) })
}

// readAccepted returns the entries of a file of accepted differences. Each paragraph of entries must begin with a comment.
func readAccepted(path string) ([]string, error) {
	content, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	var entries []string
	explained := false
	for line := range strings.Lines(string(content)) {
		switch line = strings.TrimSpace(line); {
		case line == "":
			explained = false
		case strings.HasPrefix(line, "#"):
			explained = true
		case !explained:
			return nil, fmt.Errorf("%s: add a comment with the reason and the migration step above: %s", path, line)
		default:
			entries = append(entries, line)
		}
	}
	return entries, nil
}
