package compare

import (
	"context"

	"mycompany.io/application-operator/test/bench/comparator/limit"
)

// The names of the sides, which are the programs that the benchmark compares.
const (
	// Limit is the lower bound: it sends only the necessary writes.
	Limit = "limit"
	// Update is a controller that gets, creates and updates.
	Update = "update"
	// Extract is a controller that applies an object only if its owned fields differ from the desired ones.
	Extract = "extract"
	// Operator is this project's operator.
	Operator = "operator"
	// Baseline is another build of the operator.
	Baseline = "baseline"
)

// Sides returns the sides that are built from this checkout.
func Sides() []string { return []string{Limit, Update, Extract, Operator} }

// program starts and stops the processes of one side.
type program interface {
	name() string
	// user returns the user name under which the side sends requests.
	user() string
	start(ctx context.Context) error
	stop() error
	// pids returns the IDs of the side's running processes.
	pids() []int
	// notify is called for each Application that the benchmark has written.
	notify(written limit.Written) error
	// profile saves the CPU profile since the last call under name, or discards it if name is empty.
	profile(ctx context.Context, name string) error
}
