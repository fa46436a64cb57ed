// Command apisurface compares the flags, commands, JSON keys, columns, metrics, reasons, chart values, kustomize paths and make targets of
// a source tree with the recorded list of the released ones. deploy/docs/stability.md states the promise that it checks.
package main

import (
	"errors"
	"flag"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
)

func main() {
	root := flag.String("root", ".", "Root of the source tree.")
	bin := flag.String("bin", "bin", "Directory with the operator and the plugin that were built from the source tree.")
	list := flag.String("list", "test/tools/check/api/surface.txt", "The recorded list.")
	record := flag.Bool("record", false, "Add new entries to the list if the check passes.")
	flag.Parse()
	if flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	if err := run(os.Stdout, tree{root: *root, bin: *bin}, *list, *record); err != nil {
		fmt.Fprintln(os.Stderr, "apisurface:", err)
		os.Exit(1)
	}
}

func run(out io.Writer, t tree, list string, record bool) error {
	recorded, err := readList(list)
	if err != nil {
		return err
	}
	current, err := t.surface(recorded)
	if err != nil {
		return err
	}
	return check(out, list, recorded, current, record)
}

// check fails if current lacks or changes a recorded entry. Otherwise, if record is set, it writes current to the list.
func check(out io.Writer, list string, recorded, current surface, record bool) error {
	if breaks := recorded.breaksIn(current); len(breaks) > 0 {
		return fmt.Errorf("incompatible with the released entries in %s:\n  %s\nSee deploy/docs/stability.md", list, strings.Join(breaks, "\n  "))
	}
	added := len(current) - len(recorded)
	if !record {
		fmt.Fprintf(out, "api surface: %d released entries are unchanged, %d are new\n", len(recorded), added)
		return nil
	}
	if err := os.WriteFile(list, []byte(header+current.String()), 0o644); err != nil {
		return err
	}
	fmt.Fprintf(out, "api surface: added %d entries to %s\n", added, list)
	return nil
}

// tree is a source tree and the binaries that were built from it.
type tree struct{ root, bin string }

// surface derives the entries of the tree. It uses the recorded entries to find commands and targets that the help hides.
func (t tree) surface(recorded surface) (surface, error) {
	s := surface{}
	err := errors.Join(
		t.operatorFlags(s),
		t.pluginCommands(s, recorded),
		t.pluginJSON(s),
		t.metrics(s),
		t.reasons(s),
		t.columns(s),
		t.alerts(s),
		t.chartValues(s),
		t.kustomizePaths(s),
		t.makeTargets(s, recorded),
	)
	if err != nil {
		return nil, err
	}
	return s, s.checkKinds()
}

func (t tree) path(name string) string { return filepath.Join(t.root, filepath.FromSlash(name)) }
