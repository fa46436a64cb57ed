package compare

import (
	"context"

	"mycompany.io/application-operator/test/bench/comparator/limit"
	"mycompany.io/application-operator/test/support/harness"
)

// operator is the side that runs the real operator binary, with its production permissions.
type operator struct {
	env      *harness.Environment
	flags    []string
	profiles profiles
}

func (*operator) name() string               { return Operator }
func (*operator) user() string               { return harness.OperatorUser }
func (o *operator) stop() error              { return o.env.StopOperator() }
func (*operator) notify(limit.Written) error { return nil }
func (o *operator) start(ctx context.Context) error {
	if err := o.env.UseReleaseBuild(ctx, true); err != nil {
		return err
	}
	return o.env.StartOperator(ctx, o.flags...)
}

func (o *operator) pids() []int {
	if pid := o.env.OperatorPid(); pid != 0 {
		return []int{pid}
	}
	return nil
}
func (o *operator) profile(ctx context.Context, name string) error {
	return o.profiles.keep(ctx, o.env.OperatorPid(), name)
}

// baseline is the side that runs another operator build, such as the last release, with this checkout's CRD and roles.
type baseline struct {
	operator

	binary string
}

func (*baseline) name() string { return Baseline }
func (b *baseline) start(ctx context.Context) error {
	b.env.UseBinary(b.binary)
	return b.env.StartOperator(ctx, b.flags...)
}
