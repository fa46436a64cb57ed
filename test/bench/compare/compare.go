// Package compare measures the operator and other implementations of the same controller, called sides. They run one after
// the other, for several rounds, on one API server. Absolute times depend on the machine much more than their ratios do.
package compare

import (
	"context"
	_ "embed" // the audit policy
	"errors"
	"fmt"
	"os"

	"mycompany.io/application-operator/test/support/harness"
)

// Options configures a comparison.
type Options struct {
	// Sizes lists numbers of Applications, and Foreign numbers of unrelated objects. Every combination is measured.
	Sizes, Foreign []int
	// Full measures on the full control plane, where Deployments roll out.
	Full bool
	// Typical measures typical Applications, which only the operator and the baseline support.
	Typical bool
	// Rounds is the number of times that each side is measured.
	Rounds int
	// Sides lists the programs to measure, as a subset of the function Sides' result.
	Sides []string
	// Baseline, if not empty, is the binary of another operator build to measure in addition to Sides.
	Baseline string
	// Operators lists numbers of operators to shard the Applications across. If set, these are measured instead of Sides.
	Operators []int
	// OperatorEnv is added to the operator's environment, OperatorFlags to its flags.
	OperatorEnv, OperatorFlags []string
	// Profiles, if not empty, is a folder that receives one CPU profile of the operator per phase.
	Profiles string
}

// auditPolicy logs only request metadata, because logging bodies would take a significant part of the API server's time.
//
//go:embed audit-policy.yaml
var auditPolicy string

// Run measures all sides and returns their figures. After an error, it returns the figures measured so far.
func Run(ctx context.Context, o Options) (all []Figures, err error) {
	if err := (profiles{o.Profiles}).prepare(); err != nil {
		return nil, err
	}
	env, err := harness.Start(ctx, harness.Options{
		Shipped: true, Controllers: o.Full, OperatorEnv: append(o.OperatorEnv, profiles{o.Profiles}.env()...), AuditPolicy: auditPolicy,
	})
	if err != nil {
		return nil, err
	}
	defer func() { err = errors.Join(err, env.Stop()) }()
	sides, err := newSides(ctx, env, o)
	if err != nil {
		return nil, err
	}
	namespace, err := env.CreateNamespace(ctx)
	if err != nil {
		return nil, err
	}
	created := 0
	for _, foreign := range o.Foreign {
		if err := addForeign(ctx, env, namespace, created, foreign); err != nil {
			return all, err
		}
		created = max(created, foreign)
		for _, applications := range o.Sizes {
			setting := Setting{Applications: applications, Foreign: created, Full: o.Full, Typical: o.Typical}
			figures, err := runRounds(ctx, env, sides, setting, o.Rounds)
			all = append(all, figures...)
			if err != nil {
				return all, fmt.Errorf("%s: %w", setting, err)
			}
		}
	}
	return all, nil
}

func runRounds(ctx context.Context, env *harness.Environment, sides []program, setting Setting, rounds int) (all []Figures, err error) {
	for round := range rounds {
		for i := range sides {
			// Rotate the order in each round, so that no side always gets the freshest API server.
			t := &turn{program: sides[(round+i)%len(sides)], env: env, Setting: setting, round: round + 1}
			figures, err := t.take(ctx)
			all = append(all, figures...)
			if err != nil {
				return all, fmt.Errorf("round %d, %s: %w", t.round, t.name(), err)
			}
			fmt.Fprintf(os.Stderr, "measured: %s, round %d, %s\n", setting, t.round, t.name())
		}
	}
	return all, nil
}

// newSides returns the programs to measure, ready to be started.
func newSides(ctx context.Context, env *harness.Environment, o Options) (sides []program, err error) {
	for _, count := range o.Operators {
		sides = append(sides, &shards{env: env, flags: o.OperatorFlags, count: count})
	}
	if sides != nil {
		return sides, nil
	}
	binary, err := buildComparator(ctx)
	if err != nil {
		return nil, err
	}
	if err := authorize(ctx, env); err != nil {
		return nil, err
	}
	for _, name := range o.Sides {
		switch {
		case name == Operator:
			sides = append(sides, &operator{env: env, flags: o.OperatorFlags, profiles: profiles{o.Profiles}})
		case name == Limit && o.Full:
			// The limit side reads no objects, so it cannot report the progress of rollouts.
		default:
			sides = append(sides, &comparator{env: env, binary: binary, side: name})
		}
	}
	if o.Baseline != "" {
		sides = append(sides, &baseline{env: env, flags: o.OperatorFlags, binary: o.Baseline})
	}
	return sides, nil
}
