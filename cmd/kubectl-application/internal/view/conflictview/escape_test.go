package conflictview

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts/conflictstest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/fileconflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/encode"
	"mycompany.io/application-operator/test/support/fieldserver"
)

// attributeConflict returns a scenario with a conflict over one CSI volume attribute, whose key and value accept any
// text.
func attributeConflict(key, ours, theirs, manager string) conflictstest.Scenario {
	config := func(value string) string {
		encoded, _ := encode.YAML(map[string]any{"spec": map[string]any{"template": map[string]any{"spec": map[string]any{"volumes": []any{
			map[string]any{"name": "data", "csi": map[string]any{"driver": "d", "volumeAttributes": map[string]any{key: value}}},
		}}}}})
		return string(encoded)
	}
	indented := "    " + strings.ReplaceAll(config(ours), "\n", "\n    ")
	return conflictstest.Scenario{
		Spec:   "\nspec:\n  image: nginx:1.29\n  deployment:\n" + indented,
		Others: func(t *testing.T, s *fieldserver.Server) { conflictstest.ForceApply(t, s, manager, config(theirs)) },
	}
}

// commandBlock returns the commands in the printed text: all lines between a "To ..." title and the next empty line.
func commandBlock(t *testing.T, printed string) string {
	t.Helper()
	var lines []string
	inside := false
	for line := range strings.Lines(printed) {
		switch {
		case line == "\n":
			inside = false
		case strings.HasPrefix(line, "  To "):
			inside = true
		case inside:
			if !strings.HasPrefix(line, "    kubectl ") {
				t.Errorf("the line is not a kubectl command: %q", line)
			}
			lines = append(lines, line)
		}
	}
	return strings.Join(lines, "")
}

// paste runs a block of commands in a shell whose PATH has only a stub kubectl, and returns the arguments of each call.
func paste(t *testing.T, commandBlock string) [][]string {
	t.Helper()
	sh, err := exec.LookPath("sh")
	if err != nil {
		t.Fatal(err)
	}
	folder := t.TempDir()
	script := "#!" + sh + "\nprintf '%s\\0' \"$@\" >>" + folder + "/calls\nprintf '\\0' >>" + folder + "/calls\n"
	if err := os.WriteFile(filepath.Join(folder, "kubectl"), []byte(script), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"-n", "-c", commandBlock}, {"-c", commandBlock}} {
		command := exec.CommandContext(t.Context(), sh, args...)
		command.Dir, command.Env = folder, []string{"PATH=" + folder}
		if output, err := command.CombinedOutput(); err != nil || len(output) > 0 {
			t.Errorf("sh %s: %v: %s\n%s", args[0], err, output, commandBlock)
		}
	}
	if left, err := os.ReadDir(folder); err != nil || len(left) > 2 {
		t.Errorf("a command other than kubectl ran: the directory has %v, error %v", left, err)
	}
	recorded, err := os.ReadFile(filepath.Join(folder, "calls"))
	if err != nil {
		t.Fatal(err)
	}
	var calls [][]string
	for call := range strings.SplitSeq(strings.TrimSuffix(string(recorded), "\x00\x00"), "\x00\x00") {
		calls = append(calls, strings.Split(call, "\x00"))
	}
	return calls
}

func TestMapKeysCannotInjectShellCommands(t *testing.T) {
	for _, key := range []string{"k\n>ran\n#", "k\nkubectl delete ns prod", "k\r>ran", "\u2028>ran", "'\n>ran\n'", "$(>ran)`>ran`", "k\u202e", "\x1b[2J"} {
		found := conflictstest.Find(t, "", attributeConflict(key, "ours", "theirs\n>ran", "rival\n>ran"))
		if len(found.Conflicts) != 1 {
			t.Fatalf("%q: found %d conflicts", key, len(found.Conflicts))
		}
		commands := commandBlock(t, render(t, found, Wide))
		for _, r := range found.Conflicts[0].Resolutions {
			commands += strings.Join(r.Commands, "\n") + "\n"
		}
		const yield = `--patch={"spec":{"conflictPolicy":"Yield"}}`
		calls := slices.DeleteFunc(paste(t, commands), func(call []string) bool { return call[0] == "patch" && call[3] == yield })
		field := "--field=" + printable.Text(found.Conflicts[0].Field)
		keep, take := []string{"application", "keep", "web"}, []string{"application", "take", "web"}
		for _, call := range calls {
			if start := call[:min(3, len(call))]; !slices.Equal(start, keep) && !slices.Equal(start, take) {
				t.Errorf("%q: kubectl got %q, want it to start with %q or %q", key, call, keep, take)
			}
			if !slices.Contains(call, "--all") && !slices.Contains(call, field) {
				t.Errorf("%q: kubectl got %q, want --all or %q among the arguments", key, call, field)
			}
		}
		if len(calls) != 5 {
			t.Errorf("%q: %d commands, not 5", key, len(calls))
		}
	}
}

func TestConflictOutputIsEscaped(t *testing.T) {
	const odd = "\x1b]0;x\a\u009b2J\u202e\r\n\t\u200b"
	found := conflictstest.Find(t, "", attributeConflict("key"+odd, "ours"+odd, "theirs"+odd, "rival"+odd))
	found.Conflicts[0].Owners[0].Subresource = odd
	for _, format := range []string{Wide, Table, JSON, YAML} {
		printed := render(t, found, format)
		if shown := encode.EscapeLines(printed); shown != printed || !strings.Contains(printed, `\u202e`) {
			t.Errorf("%s: the output has unprintable characters:\n%s", format, shown)
		}
	}
	if table := render(t, found, Table); strings.Count(table, "\n") != 2 {
		t.Errorf("one conflict has several lines:\n%s", table)
	}
}

func TestBlocksInATerminalAreEscaped(t *testing.T) {
	for _, odd := range []string{"\x1b[2J", "a\nb", "\u202e"} {
		c := conflicts.Conflict{
			Namespace: odd, Application: odd, Name: odd, Field: odd, Live: odd, Desired: odd,
			Owners: []conflicts.Owner{{Manager: odd, Operation: "Update"}},
		}
		report := conflicts.Report{Conflicts: []conflicts.Conflict{c, {Name: "another"}}}
		object := fileconflicts.ObjectPrediction{Problems: report.Conflicts, Summary: []string{odd}}
		var out strings.Builder
		p := &Printer{Out: &out, Format: Wide, Namespaces: true, Terminal: cli.Terminal{IsTerminal: true, Width: 80}}
		if err := p.Print([]conflicts.Report{report, report}); err != nil {
			t.Fatal(err)
		}
		if err := p.PrintPrediction(&fileconflicts.Prediction{Objects: []fileconflicts.ObjectPrediction{object}}); err != nil {
			t.Fatal(err)
		}
		if strings.Contains(out.String(), odd) {
			t.Errorf("the output has %q unescaped:\n%s", odd, encode.EscapeLines(out.String()))
		}
	}
}

// FuzzPrinted checks that the output is printable, and that the printed commands run nothing but kubectl.
func FuzzPrinted(f *testing.F) {
	for _, seed := range []string{"plain", "a\nb", "\x1b[31m", "\u202e", "it's $(id)", "\u0085\u2028\ufeff", "\U000e0041", "nul\x00", "a.b[c=\"d\"]"} {
		f.Add("key"+seed, seed, seed+"s", "m"+seed)
	}
	f.Fuzz(func(t *testing.T, key, ours, theirs, manager string) {
		for _, s := range []*string{&key, &ours, &theirs, &manager} {
			*s = strings.ToValidUTF8(*s, "?")
		}
		if key == "" || ours == theirs || manager == "" || len(key)+len(ours)+len(theirs)+len(manager) > 120 {
			return
		}
		found := conflictstest.Find(t, "", attributeConflict(key, ours, theirs, manager))
		for _, format := range []string{Wide, Table, JSON, YAML} {
			printed := render(t, found, format)
			if shown := encode.EscapeLines(printed); shown != printed {
				t.Errorf("%s: the output has unprintable characters:\n%s", format, shown)
			}
			if format == Wide && len(found.Conflicts) > 0 {
				paste(t, commandBlock(t, printed))
			}
		}
	})
}
