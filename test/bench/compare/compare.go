// Package compare measures the operator beside programs that make the same of an Application in other ways: one after the
// other, again and again, on one API server. Times depend on the machine; their ratios do so much less.
package compare

import (
	"context"
	_ "embed" // the audit policy
	"errors"
	"fmt"
	"os"

	"mycompany.io/application-operator/test/support/harness"
)

// Options say what to measure.
type Options struct {
	// Sizes and Foreign are numbers of Applications and of foreign objects. Each of the one is measured with each of the other.
	Sizes, Foreign []int
	// Full measures on the full control plane, where Deployments roll out.
	Full bool
	// Rounds is how often each side has its turn.
	Rounds int
	// Sides are the programs to measure, of Sides().
	Sides []string
	// Baseline is the binary of another build of the operator, which is measured beside Sides. Empty: there is none.
	Baseline string
	// Operators are numbers of operators that share the Applications. If there are any, they are measured instead of Sides.
	Operators []int
	// OperatorEnv is added to the operator's environment, OperatorFlags to its flags.
	OperatorEnv, OperatorFlags []string
	// Profiles is a folder for CPU profiles of the operator, one for each phase. Empty: none are taken.
	Profiles string
}

// auditPolicy records who asked for what, but no bodies: writing these down would cost the API server a good part of its time.
//
//go:embed audit-policy.yaml
var auditPolicy string

// Run measures all sides and returns their figures, also those before an error.
func Run(ctx context.Context, o Options) (all []Figures, err error) {
	if err := (profiles{o.Profiles}).prepare(); err != nil {
		return nil, err
	}
	env, err := harness.Start(ctx, harness.Options{Shipped: true, Controllers: o.Full, OperatorEnv: append(o.OperatorEnv, profiles{o.Profiles}.env()...), AuditPolicy: auditPolicy})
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
	there := 0
	for _, foreign := range o.Foreign {
		if err := addForeign(ctx, env, namespace, there, foreign); err != nil {
			return all, err
		}
		there = max(there, foreign)
		for _, applications := range o.Sizes {
			setting := Setting{Applications: applications, Foreign: there, Full: o.Full}
			figures, err := playRounds(ctx, env, sides, setting, o.Rounds)
			all = append(all, figures...)
			if err != nil {
				return all, fmt.Errorf("%s: %w", setting, err)
			}
		}
	}
	return all, nil
}

func playRounds(ctx context.Context, env *harness.Environment, sides []program, setting Setting, rounds int) (all []Figures, err error) {
	for round := range rounds {
		for i := range sides {
			// Each round begins with another side, lest one always finds the younger API server.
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
		sides = append(sides, &shards{operator: operator{env: env, flags: o.OperatorFlags}, count: count})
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
			// It reads nothing, so it could not report how the Deployments roll out.
		default:
			sides = append(sides, &comparator{env: env, binary: binary, side: name})
		}
	}
	if o.Baseline != "" {
		sides = append(sides, &baseline{operator: operator{env: env, flags: o.OperatorFlags}, binary: o.Baseline})
	}
	return sides, nil
}
