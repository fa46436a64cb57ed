package harness

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"golang.org/x/sys/unix"
)

// envRun names a run of many suites, as make does. What was built in a run is not built again in it.
const envRun = "TEST_RUN"

// buildOperator builds the operator's command: as it is shipped if that is asked for, and else with the race detector if there is
// a C compiler.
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

// PluginVersion is what the plugin of the tests says of itself.
const PluginVersion = "v1.2.3-test"

// BuildPlugin builds the kubectl plugin as it is shipped, and returns its path.
func BuildPlugin(ctx context.Context) (string, error) {
	root, err := repositoryRoot()
	if err != nil {
		return "", err
	}
	const name = "kubectl-application"
	return build(ctx, root, filepath.Join("plugin", name), name, []string{"CGO_ENABLED=0"}, "-trimpath", "-ldflags=-s -w -X main.version="+PluginVersion)
}

// build builds a command into bin/test. All suites, and all processes of a suite, build the same binaries: the first one does,
// and the others find it up to date rather than half written.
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
	build := exec.CommandContext(ctx, "go", append(append([]string{"build"}, flags...), "-o", binary, "./cmd/"+command)...)
	build.Dir, build.Env = root, append(os.Environ(), env...)
	if output, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building %s: %w\n%s", command, err, output)
	}
	return binary, os.WriteFile(builtIn, []byte(run), 0o644)
}

// lock waits until no other process holds the lock. It ends with its process at the latest.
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
