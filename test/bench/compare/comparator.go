package compare

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"

	rbacv1 "k8s.io/api/rbac/v1"

	"mycompany.io/application-operator/test/bench/comparator/limit"
	"mycompany.io/application-operator/test/support/cluster"
	"mycompany.io/application-operator/test/support/harness"
)

// comparators is the group that all sides but the operator are in.
const comparators = "comparators"

// comparator is a side of the command comparator.
type comparator struct {
	env          *harness.Environment
	binary, side string
	process      *cluster.Process
	input        io.WriteCloser
}

func (c *comparator) name() string                        { return c.side }
func (c *comparator) user() string                        { return c.side }
func (*comparator) profile(context.Context, string) error { return nil }

func (c *comparator) start(context.Context) error {
	kubeconfig, err := c.env.KubeconfigFor(c.side, comparators)
	if err != nil {
		return err
	}
	read, write, err := os.Pipe()
	if err != nil {
		return err
	}
	defer read.Close()
	c.input = write
	c.process, err = c.env.StartProcess(cluster.ProcessOptions{
		Name: c.side, Path: c.binary, Args: []string{c.side}, Env: []string{"KUBECONFIG=" + kubeconfig}, Input: read,
	})
	return err
}

func (c *comparator) stop() error {
	if c.process == nil {
		return nil
	}
	process := c.process
	c.process = nil
	c.input.Close()
	return process.Stop()
}

func (c *comparator) pids() []int {
	if c.process == nil {
		return nil
	}
	return []int{c.process.Pid()}
}

// tell implements program. Controllers watch instead.
func (c *comparator) tell(written limit.Written) error {
	if c.side != Limit {
		return nil
	}
	return json.NewEncoder(c.input).Encode(written)
}

// buildComparator builds the comparators as the operator is built, and returns their path.
func buildComparator(ctx context.Context) (string, error) {
	binary, err := filepath.Abs(filepath.Join("bin", "test", "comparator"))
	if err != nil {
		return "", err
	}
	build := exec.CommandContext(ctx, "go", "-C", filepath.Join("test", "bench"), "build", "-trimpath", "-ldflags=-s -w", "-o", binary, "./comparator")
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if output, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building the comparators: %w\n%s", err, output)
	}
	return binary, nil
}

// authorize gives the comparators their rights by a role, as the operator has its own: the group of administrators, which
// may do everything without any, would cost the API server less.
func authorize(ctx context.Context, env *harness.Environment) error {
	binding := &rbacv1.ClusterRoleBinding{
		RoleRef:  rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: "cluster-admin"},
		Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.GroupKind, Name: comparators}},
	}
	binding.Name = comparators
	if err := env.Client.Create(ctx, binding); err != nil {
		return fmt.Errorf("granting the comparators' permissions: %w", err)
	}
	return nil
}
