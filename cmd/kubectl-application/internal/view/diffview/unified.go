package diffview

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/rogpeppe/go-internal/diff"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
)

// ExternalVariable names the variable by which users of kubectl diff choose their own program.
const ExternalVariable = "KUBECTL_EXTERNAL_DIFF"

// writeDiff shows the difference between two documents under a name such as deployment/web.
func (p *Printer) writeDiff(ctx context.Context, name string, before, after []byte) error {
	if p.External != "" {
		return p.runExternal(ctx, name, before, after)
	}
	_, err := p.Streams.Out.Write(diff.Diff("live/"+name, before, "applied/"+name, after))
	return err
}

// runExternal calls the external program with two directories that hold one file each.
func (p *Printer) runExternal(ctx context.Context, name string, before, after []byte) error {
	folder, err := os.MkdirTemp("", "kubectl-application-")
	if err != nil {
		return fmt.Errorf("creating temporary files for %s: %w", ExternalVariable, err)
	}
	defer os.RemoveAll(folder)
	file := strings.ReplaceAll(name, "/", ".") + ".yaml"
	live, applied := filepath.Join(folder, "LIVE"), filepath.Join(folder, "APPLIED")
	for side, content := range map[string][]byte{live: before, applied: after} {
		if err := cmp.Or(os.Mkdir(side, 0o700), os.WriteFile(filepath.Join(side, file), content, 0o600)); err != nil {
			return fmt.Errorf("creating temporary files for %s: %w", ExternalVariable, err)
		}
	}
	words := append(strings.Fields(p.External), live, applied)
	command := exec.CommandContext(ctx, words[0], words[1:]...)
	// The program may draw on the terminal, so its output is not escaped; its input files are already escaped. As in
	// kubectl diff, it gets no stdin: if stdin is not a file, Run waits for the copy to end, which on a terminal takes
	// until Enter is pressed.
	command.Stdout, command.Stderr = cli.RawWriter(p.Streams.Out), cli.RawWriter(p.Streams.ErrOut)
	err = command.Run()
	if exit, failed := errors.AsType[*exec.ExitError](err); failed && exit.ExitCode() == 1 {
		return nil // as for diff(1), exit code 1 only means that the files differ
	}
	if err != nil {
		return fmt.Errorf("running %q from %s: %w", p.External, ExternalVariable, err)
	}
	return nil
}
