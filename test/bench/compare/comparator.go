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

// comparators is the RBAC group of all sides except the operator.
const comparators = "comparators"

// comparator runs one side (limit, update or extract) as a process of the comparator command.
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

// notify implements program. Only the limit side needs notifications, because the controllers have watches.
func (c *comparator) notify(written limit.Written) error {
	if c.side != Limit {
		return nil
	}
	return json.NewEncoder(c.input).Encode(written)
}

// buildComparator builds the comparator command with the operator's release flags, and returns its path.
func buildComparator(ctx context.Context) (string, error) {
	binary, err := filepath.Abs(filepath.Join("bin", "test", "comparator"))
	if err != nil {
		return "", err
	}
	build := exec.CommandContext(ctx, "go", "build", "-trimpath", "-ldflags=-s -w", "-o", binary, "./test/bench/comparator")
	build.Env = append(os.Environ(), "CGO_ENABLED=0")
	if output, err := build.CombinedOutput(); err != nil {
		return "", fmt.Errorf("building the comparators: %w\n%s", err, output)
	}
	return binary, nil
}

// authorize grants the comparators their permissions through a role binding, like the operator's. Membership in
// system:masters would skip RBAC, and so cost the API server less.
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
