package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"
)

const kubernetesModule = "k8s.io/kubernetes"

// stripped are the linker flags that leave out debug information, which would double the link time.
const stripped = "-s -w"

// buildFromSource fills a folder with the Kubernetes release of go.mod, and returns the names of its programs.
func buildFromSource(ctx context.Context, module, folder string, kubernetesOnly bool) ([]string, error) {
	release, err := kubernetesRelease(ctx, module)
	if err != nil {
		return nil, err
	}
	fmt.Fprintf(os.Stderr, "control plane: building Kubernetes %s from source. "+
		"The first build takes five to fifteen minutes on two cores; later ones reuse it.\n", release.version)

	shared := []string{serversName, etcdKwokName}
	if kubernetesOnly {
		shared = []string{serversName}
	}
	names := []string{kubectlName}
	if err := compile(ctx, module, folder, release.linkerFlags(), slices.Concat(shared, names)); err != nil {
		return nil, err
	}
	for _, binary := range shared {
		components, err := linkComponents(ctx, folder, binary)
		if err != nil {
			return nil, err
		}
		names = append(names, components...)
	}
	return names, nil
}

// compile builds the binaries in a temporary subfolder and then renames them into place, so that running components are
// not affected.
func compile(ctx context.Context, module, folder, linkerFlags string, binaries []string) error {
	var packages []string
	for _, name := range binaries {
		if name == serversName {
			name = "" // the module's root
		}
		packages = append(packages, "./"+name)
	}

	started := time.Now()
	unfinished := filepath.Join(folder, ".new")
	if err := os.MkdirAll(unfinished, 0o755); err != nil {
		return err
	}
	defer os.RemoveAll(unfinished)

	build := exec.CommandContext(ctx, "go",
		append([]string{"build", "-v", "-buildvcs=false", "-ldflags", linkerFlags, "-o", unfinished}, packages...)...)
	build.Dir = module
	// A cold build writes several GiB of temporary files, and some systems keep /tmp in memory.
	build.Env = append(os.Environ(), "GOTMPDIR="+unfinished)
	build.Stdout = os.Stderr
	progress := newProgress(os.Stderr, packageCount(ctx, module, packages))
	build.Stderr = progress
	// Send an interrupt instead of a kill, so that go stops the compilers that it started.
	build.Cancel = func() error { return build.Process.Signal(os.Interrupt) }
	build.WaitDelay = 10 * time.Second

	err := build.Run()
	progress.Close()
	switch {
	case ctx.Err() != nil:
		return errors.New("interrupted; the packages compiled so far are cached for the next build")
	case err != nil:
		return fmt.Errorf("go build: %w", err)
	}
	for _, name := range binaries {
		if err := os.Rename(filepath.Join(unfinished, name), filepath.Join(folder, name)); err != nil {
			return err
		}
	}
	fmt.Fprintf(os.Stderr, "control plane: built in %s\n", time.Since(started).Round(time.Second))
	return nil
}

// packageCount returns the number of packages in the binaries, for the progress display. 0 means unknown.
func packageCount(ctx context.Context, module string, packages []string) int {
	list := exec.CommandContext(ctx, "go", append([]string{"list", "-deps"}, packages...)...)
	list.Dir = module
	out, err := list.Output()
	if err != nil {
		return 0
	}
	return strings.Count(string(out), "\n")
}

// release is the Kubernetes release that go.mod pins.
type release struct {
	version   string // v1.37.2
	buildDate string // RFC 3339; fixed, so that equal sources give equal binaries
}

func kubernetesRelease(ctx context.Context, module string) (release, error) {
	list := exec.CommandContext(ctx, "go", "list", "-m", "-f", `{{.Version}} {{.Time.UTC.Format "2006-01-02T15:04:05Z"}}`, kubernetesModule)
	list.Dir = module
	list.Stderr = os.Stderr
	out, err := list.Output()
	if err != nil {
		return release{}, fmt.Errorf("find the version of %s in go.mod: %w", kubernetesModule, err)
	}
	fields := strings.Fields(string(out))
	if len(fields) != 2 {
		return release{}, fmt.Errorf("find the version of %s in go.mod: unexpected output %q", kubernetesModule, out)
	}
	return release{version: fields[0], buildDate: fields[1]}, nil
}

// linkerFlags sets the version variables as Kubernetes' own build does. A module does not record its commit, so that is
// left empty and user agents show it as "unknown".
func (r release) linkerFlags() string {
	major, rest, _ := strings.Cut(strings.TrimPrefix(r.version, "v"), ".")
	minor, _, _ := strings.Cut(rest, ".")
	values := [][2]string{
		{"gitVersion", r.version},
		{"gitMajor", major},
		{"gitMinor", minor},
		{"gitCommit", ""},
		{"gitTreeState", "archive"},
		{"buildDate", r.buildDate},
	}

	flags := []string{stripped}
	for _, pkg := range []string{"k8s.io/component-base/version", "k8s.io/client-go/pkg/version"} {
		for _, v := range values {
			flags = append(flags, fmt.Sprintf("-X=%s.%s=%s", pkg, v[0], v[1]))
		}
	}
	return strings.Join(flags, " ")
}
