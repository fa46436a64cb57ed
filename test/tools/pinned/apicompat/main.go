// Command apicompat records the exported Go API of a module as a baseline, and fails if the module is incompatible with a baseline.
package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
)

const usage = `usage: apicompat record MODULE BASELINE
       apicompat check MODULE BASELINES
MODULE is the module's folder. BASELINES is the folder that contains the newest release's BASELINE folder.
record checks the module against that baseline, and then replaces it.`

// baselineFile is the name of the recorded API in a baseline's folder.
const baselineFile = "go-api.txt"

func main() {
	var err error
	switch args := os.Args[1:]; {
	case len(args) == 3 && args[0] == "record":
		err = record(os.Stdout, args[1], args[2])
	case len(args) == 3 && args[0] == "check":
		err = check(os.Stdout, args[1], args[2])
	default:
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "apicompat:", err)
		os.Exit(1)
	}
}

// record replaces the recorded baseline by the module's API. The module must be compatible with the former baseline, so the newest
// baseline contains every name that was ever released.
func record(out io.Writer, module, baseline string) error {
	former, err := baselineFiles(filepath.Dir(baseline))
	if err != nil {
		return err
	}
	api, err := describeModule(module)
	if err != nil {
		return err
	}
	if err := checkBaselines(out, former, api); err != nil {
		return err
	}

	for _, file := range former {
		if err := errors.Join(os.Remove(file), os.Remove(filepath.Dir(file))); err != nil {
			return err
		}
	}
	if err := os.MkdirAll(baseline, 0o755); err != nil {
		return err
	}
	return os.WriteFile(filepath.Join(baseline, baselineFile), []byte(api), 0o644)
}

// check compares the module's API with the recorded baseline.
func check(out io.Writer, module, baselines string) error {
	files, err := baselineFiles(baselines)
	if err != nil {
		return err
	}
	if len(files) == 0 {
		return fmt.Errorf("%s contains no baseline", baselines)
	}
	current, err := describeModule(module)
	if err != nil {
		return err
	}
	return checkBaselines(out, files, current)
}

func baselineFiles(baselines string) ([]string, error) {
	return filepath.Glob(filepath.Join(baselines, "*", baselineFile))
}

func checkBaselines(out io.Writer, files []string, current string) error {
	for _, file := range files {
		recorded, err := os.ReadFile(file)
		if err != nil {
			return err
		}
		changes, err := incompatibleChanges(string(recorded), current)
		if err != nil {
			return fmt.Errorf("comparing with %s: %w", file, err)
		}
		release := filepath.Base(filepath.Dir(file))
		if len(changes) > 0 {
			return fmt.Errorf("these changes break programs written against %s; keep each name, if necessary as a deprecated forwarder:\n%s",
				release, strings.Join(changes, "\n"))
		}
		fmt.Fprintf(out, "apicompat: compatible with %s\n", release)
	}
	return nil
}
