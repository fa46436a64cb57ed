package oracle

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

// run is the execution of one program in its own namespace.
type run struct {
	world     *world
	namespace string
	program   program

	// spec holds the settings that the author applies to the Application.
	spec settings
	// wrote is the set of resourceVersions that the program's actors, and not the operator, created.
	wrote map[uint64]bool
	// sent holds the successful writes of other managers to the children.
	sent []sentWrite
	// notes holds one line for each executed step, with its error if it had one.
	notes []string
	// rested is the highest resourceVersion at the last rest. judged is the number of the operator's requests checked so far.
	rested uint64
	judged int
}

// The invariants that the oracle checks. A failure's message starts with the invariant that was violated.
const (
	neverForces        = "no write may be forced"
	keepsOthersFields  = "other managers' fields must not change"
	keepsSentValues    = "a value that another manager has sent must stay"
	idleAtRest         = "the operator must be idle at rest"
	noChildOutlivesApp = "a deleted Application must go, and leave no owned child"
	ownsDesiredFields  = "the operator must apply exactly the desired fields"
	listsConflicts     = "the status must list exactly the conflicts"
	idleAfterRestart   = "a restart at rest must cause no write"
	correctStatus      = "the status must be correct"
	keepsRunning       = "the operator and the API server must keep running"
)

// failure is the violation of an invariant during a run.
type failure struct {
	invariant string
	text      string
	// isForbiddenWrite is set if a request in the audit log proves the failure.
	isForbiddenWrite bool
	// journal describes the steps, requests and final state, for the failure report.
	journal string
}

func (f *failure) Error() string { return f.invariant + ": " + f.text }

// newRun creates a namespace for a program, and returns the run without starting it.
func (w *world) newRun(ctx context.Context, p program) (*run, error) {
	before := w.history.gap(appKind) // every object in the new namespace will have a higher resourceVersion
	namespace, err := w.createNamespace(ctx)
	if err != nil {
		return nil, err
	}
	return &run{world: w, namespace: namespace, program: p, wrote: map[uint64]bool{}, rested: before}, nil
}

// play runs the steps. It returns a *failure if an invariant is violated, and another error if the program could not be run.
func (r *run) play(ctx context.Context) error {
	for n, s := range r.program {
		if err := r.step(ctx, n, s); err != nil {
			return r.withJournal(cmp.Or(r.forcedRequest(), err))
		}
	}
	return nil
}

// forcedRequest returns a failure if the operator has forced a request. A run that does not come to rest has not judged its writes.
func (r *run) forcedRequest() error {
	all, err := r.world.requests.in(r.namespace)
	for _, request := range all {
		if request.event.Forced() {
			return &failure{invariant: neverForces, text: request.String(), isForbiddenWrite: true}
		}
	}
	return err
}

func (r *run) withJournal(err error) error {
	if found, ok := errors.AsType[*failure](err); ok && found.journal == "" {
		found.journal = r.journal()
	}
	return err
}

func (r *run) step(ctx context.Context, n int, s step) error {
	if s.verb == verbRest {
		// Before a restart and at the end, the operator must be proven idle, or a late request would be blamed on the
		// restart.
		strictly := n == len(r.program)-1 || r.program[n+1].verb == verbRestart
		return r.rest(ctx, strictly)
	}
	if s.verb == verbRestart && n > 0 && r.program[n-1].verb == verbRest {
		return r.restartAtRest(ctx, s)
	}
	return r.act(ctx, s)
}

func (w *world) createNamespace(ctx context.Context) (string, error) {
	w.restartLock.RLock()
	defer w.restartLock.RUnlock()
	if err := w.ok(); err != nil {
		return "", err
	}
	return w.CreateNamespace(ctx)
}

// end deletes a run's objects, and drops its recorded history.
func (r *run) end(ctx context.Context) {
	w := r.world
	for _, s := range []step{{verb: verbEdit, settings: settings{{key: "deletion", absent: true}}}, {verb: verbDelete}, {verb: verbDrop, kind: deployment}, {verb: verbDrop, kind: service}} {
		if s.verb == verbEdit && w.history.latest(r.namespace, appKind) == nil {
			continue
		}
		_ = r.act(ctx, s) // leftover objects do no harm, because the next run has its own namespace
	}
	w.history.forget(r.namespace)
	w.requests.forget(r.namespace)
}

// note records a step and its error for the journal.
func (r *run) note(s step, err error) {
	text := s.String()
	if err != nil {
		text += "   # " + firstLine(err.Error())
	}
	r.notes = append(r.notes, text)
}

func firstLine(text string) string {
	line, _, _ := strings.Cut(text, "\n")
	const longest = 300
	if len(line) > longest {
		line = line[:longest] + "…"
	}
	return line
}

// journal returns the text of a failure report: the steps with their errors, the operator's requests since the last
// rest, and the current objects.
func (r *run) journal() string {
	var text strings.Builder
	fmt.Fprintf(&text, "steps:\n  %s\n", strings.Join(r.notes, "\n  "))
	all, _ := r.world.requests.in(r.namespace)
	text.WriteString("the operator's requests since the last rest:\n")
	for _, request := range all[min(r.judged, len(all)):] {
		fmt.Fprintf(&text, "  %s\n", firstLine(request.String()))
	}
	text.WriteString(describe(r.world.history.snapshot(r.namespace)))
	return text.String()
}

// describe formats a snapshot: the Application's spec and status, and each owned field of the children with its owners.
func describe(s snapshot) string {
	var text strings.Builder
	if s.app == nil {
		text.WriteString("no Application\n")
	} else {
		status, _, _ := unstructured.NestedMap(s.app.Object, "status")
		fmt.Fprintf(&text, "Application, generation %d: %s\n", s.app.GetGeneration(), asJSON(specOf(s.app)))
		for _, conditionType := range []string{"Synced", "Ready", "Stalled"} {
			c := condition(status, conditionType)
			fmt.Fprintf(&text, "  %s=%v %v: %v\n", conditionType, c["status"], c["reason"], c["message"])
		}
		for _, c := range listedConflicts(status) {
			fmt.Fprintf(&text, "  conflict %s\n", c)
		}
	}
	for _, kind := range []string{deployment, service} {
		child := s.children[kind]
		if child == nil {
			fmt.Fprintf(&text, "no %s\n", kind)
			continue
		}
		fmt.Fprintf(&text, "%s of %v\n", kind, child.GetOwnerReferences())
		flat := flatten(child.Object)
		owners := readOwnership(child, flat)
		for _, path := range flat.paths() {
			if strings.HasPrefix(path, ".metadata.managedFields") {
				continue
			}
			var by []string
			for one, paths := range owners {
				if paths[path] {
					by = append(by, fmt.Sprintf("%s/%s%s", one.name, one.operation, one.subresource))
				}
			}
			if len(by) > 0 {
				slices.Sort(by)
				fmt.Fprintf(&text, "  %s = %s %v\n", path, asJSON(flat[path]), by)
			}
		}
	}
	return text.String()
}
