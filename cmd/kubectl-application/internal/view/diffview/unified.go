package diffview

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/rogpeppe/go-internal/diff"
	"k8s.io/cli-runtime/pkg/genericiooptions"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
)

// ExternalVariable names the variable by which users of kubectl diff choose their own program.
const ExternalVariable = "KUBECTL_EXTERNAL_DIFF"

// differ writes the differences between two states of objects.
type differ struct {
	streams genericiooptions.IOStreams
	// external is a command that compares two directories, as for kubectl diff. If it is empty, unified diffs are
	// written.
	external string
}

// write shows the difference between two documents under a name such as deployment/web.
func (d *differ) write(ctx context.Context, name string, before, after []byte) error {
	if d.external != "" {
		return d.run(ctx, name, before, after)
	}
	_, err := d.streams.Out.Write(diff.Diff("live/"+name, before, "applied/"+name, after))
	return err
}

// run calls the external program with two directories that hold one file each.
func (d *differ) run(ctx context.Context, name string, before, after []byte) error {
	folder, err := os.MkdirTemp("", "kubectl-application-")
	if err != nil {
		return fmt.Errorf("creating temporary files for %s: %w", ExternalVariable, err)
	}
	defer os.RemoveAll(folder)
	file := strings.ReplaceAll(name, "/", ".") + ".yaml"
	sides := []struct {
		folder  string
		content []byte
	}{{filepath.Join(folder, "LIVE"), before}, {filepath.Join(folder, "APPLIED"), after}}
	words := strings.Fields(d.external)
	for _, side := range sides {
		if err := os.Mkdir(side.folder, 0o700); err != nil {
			return fmt.Errorf("creating temporary files for %s: %w", ExternalVariable, err)
		}
		if err := os.WriteFile(filepath.Join(side.folder, file), side.content, 0o600); err != nil {
			return fmt.Errorf("creating temporary files for %s: %w", ExternalVariable, err)
		}
		words = append(words, side.folder)
	}
	command := exec.CommandContext(ctx, words[0], words[1:]...)
	// The program may draw on the terminal, so its output is not escaped; its input files are already escaped. As in
	// kubectl diff, it gets no stdin: if stdin is not a file, Run waits for the copy to end, which on a terminal takes
	// until Enter is pressed.
	command.Stdout, command.Stderr = cli.RawWriter(d.streams.Out), cli.RawWriter(d.streams.ErrOut)
	err = command.Run()
	if exit, failed := errors.AsType[*exec.ExitError](err); failed && exit.ExitCode() == 1 {
		return nil // as for diff(1), exit code 1 only means that the files differ
	}
	if err != nil {
		return fmt.Errorf("running %q from %s: %w", d.external, ExternalVariable, err)
	}
	return nil
}
