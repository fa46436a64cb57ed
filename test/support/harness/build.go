package harness

import (
	"context"
	"debug/buildinfo"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"

	"golang.org/x/sys/unix"
)

// envRun is the environment variable in which make passes the ID of a test run. Each binary is built once per run.
const envRun = "TEST_RUN"

// buildOperator builds the operator binary. If shipped is set, it uses the release flags. Otherwise it enables the race
// detector, provided that a C compiler is available.
func buildOperator(ctx context.Context, root string, shipped bool) (string, error) {
	const name = "application-operator"
	switch {
	case shipped:
		return build(ctx, root, name+"-shipped", name, []string{"CGO_ENABLED=0"}, "-trimpath", "-ldflags=-s -w")
	case hasCompiler(ctx, root):
		return build(ctx, root, name, name, []string{"CGO_ENABLED=1"}, "-ldflags=-s -w", "-race")
	default:
		return build(ctx, root, name, name, nil, "-ldflags=-s -w")
	}
}

// CheckRaceDetector returns an error if the running operator was built without the race detector, although this machine
// has the C compiler that the detector needs.
func (e *Environment) CheckRaceDetector(ctx context.Context) error {
	if e.operator == nil {
		return errors.New("the operator is not running")
	}
	info, err := buildinfo.ReadFile(e.operator.Path())
	if err != nil {
		return err
	}
	if !slices.Contains(info.Settings, debug.BuildSetting{Key: "-race", Value: "true"}) && hasCompiler(ctx, "") {
		return fmt.Errorf("the running operator, %s, was built without the race detector", e.operator.Path())
	}
	return nil
}

// PluginVersion is the version that the plugin built by BuildPlugin reports.
const PluginVersion = "v1.2.3-test"

// BuildPlugin builds the kubectl plugin with the release flags, and returns its path.
func BuildPlugin(ctx context.Context) (string, error) {
	root, err := repositoryRoot()
	if err != nil {
		return "", err
	}
	const name = "kubectl-application"
	return build(ctx, root, filepath.Join("plugin", name), name, []string{"CGO_ENABLED=0"}, "-trimpath", "-ldflags=-s -w -X main.version="+PluginVersion)
}

// BuildHelm builds the pinned Helm with the rule in test/tools/tools.mk, and returns its path.
func BuildHelm(ctx context.Context) (string, error) {
	root, err := repositoryRoot()
	if err != nil {
		return "", err
	}
	tools := filepath.Join(root, "bin", "tools")
	binary := filepath.Join(tools, "helm")
	unlock, err := lock(binary + ".lock")
	if err != nil {
		return "", err
	}
	defer unlock()
	if output, err := exec.CommandContext(ctx, "make", "-C", root, "TOOLS="+tools, binary).CombinedOutput(); err != nil {
		return "", fmt.Errorf("building helm: %w\n%s", err, output)
	}
	return binary, nil
}

// build builds a command into bin/test. All suites and their parallel processes share these binaries, so a file lock
// lets the first caller build while the others wait and then reuse the result.
func build(ctx context.Context, root, name, command string, env []string, flags ...string) (string, error) {
	binary := filepath.Join(root, "bin", "test", name)
	unlock, err := lock(binary + ".lock")
	if err != nil {
		return "", err
	}
	defer unlock()
	run, builtIn := os.Getenv(envRun), binary+".run"
	if last, err := os.ReadFile(builtIn); err == nil && run != "" && string(last) == run {
		return binary, nil
	}
	// Like make, leave out debug information, so that a plain `go test` finds the packages in the build cache.
	args := slices.Concat([]string{"build", "-gcflags=all=-dwarf=false"}, flags, []string{"-o", binary, "./cmd/" + command})
	build := exec.CommandContext(ctx, "go", args...)
	build.Dir, build.Env = root, append(os.Environ(), env...)
	if output, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building %s: %w\n%s", command, err, output)
	}
	return binary, os.WriteFile(builtIn, []byte(run), 0o644)
}

// lock blocks until it holds an exclusive file lock. The lock is also released when the process exits.
func lock(path string) (unlock func(), err error) {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return nil, err
	}
	file, err := os.OpenFile(path, os.O_CREATE|os.O_RDWR, 0o644)
	if err != nil {
		return nil, err
	}
	if err := unix.Flock(int(file.Fd()), unix.LOCK_EX); err != nil {
		file.Close()
		return nil, fmt.Errorf("locking %s: %w", path, err)
	}
	return func() { file.Close() }, nil
}

func hasCompiler(ctx context.Context, root string) bool {
	query := exec.CommandContext(ctx, "go", "env", "CC")
	query.Dir = root
	output, err := query.Output()
	if err != nil {
		return false
	}
	_, err = exec.LookPath(strings.Fields(string(output) + " cc")[0])
	return err == nil
}
