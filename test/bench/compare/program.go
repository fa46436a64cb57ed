package compare

import (
	"context"

	"mycompany.io/application-operator/test/bench/comparator/limit"
)

// The sides.
const (
	// Limit sends exactly the writes that are needed.
	Limit = "limit"
	// Update is a controller that gets, creates and updates.
	Update = "update"
	// Extract is a controller that applies what differs from what it owns already.
	Extract = "extract"
	// Operator is this project's.
	Operator = "operator"
	// Baseline is another build of the operator.
	Baseline = "baseline"
)

// Sides returns the sides that are built from this checkout.
func Sides() []string { return []string{Limit, Update, Extract, Operator} }

// program is a side that can be run.
type program interface {
	name() string
	// user is the identity of its requests.
	user() string
	start(ctx context.Context) error
	stop() error
	// pids are those of its processes, none while it does not run.
	pids() []int
	// tell is called with each Application that a user has written.
	tell(written limit.Written) error
	// profile keeps the CPU profile since the last call under a name, or drops it if that is empty.
	profile(ctx context.Context, name string) error
}
