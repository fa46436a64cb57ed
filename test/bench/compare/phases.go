package compare

import (
	"context"
	"fmt"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/test/bench/workload"
)

// step is an action of the simulated users.
type step func(ctx context.Context, t *turn) error

// phase is one measured step of the benchmark, such as creating or editing all Applications.
type phase struct {
	name string
	// prepare, if not nil, runs before the measurement starts.
	prepare step
	act     step
	// image, if not empty, is the image that all Deployments must have at the end of the phase.
	image string
	// written is set if the phase writes Applications, so that each side must write too. The limit side skips other phases.
	written bool
	// maxAffected is the maximum number of Applications that the phase affects, or 0 for all.
	maxAffected int
	// full is set if the phase also runs on the full control plane and with sharded operators.
	full bool
	// needsPods is set if the phase runs only on the full control plane, and not with sharded operators.
	needsPods bool
}

const (
	edited = "registry.example/web:2"
	// steady is the duration of a phase without changes.
	steady = 2 * time.Second
	// singles is the number of edits in the phase "single", and singleEvery is the interval between them.
	singles     = 20
	singleEvery = 100 * time.Millisecond
)

var (
	deploymentKind = appsv1.SchemeGroupVersion.WithKind("Deployment")
	serviceKind    = corev1.SchemeGroupVersion.WithKind("Service")
)

// phases run in this order, and each starts from the state that the previous one left.
var phases = []phase{
	releasePhase("burst", workload.Image, nil),
	releasePhase("edit", edited, nil),
	{name: "ready", written: true, full: true, needsPods: true, maxAffected: singles, act: measureReadyDelays},
	{name: "single", written: true, maxAffected: singles, act: writeSome},
	{name: "touch", act: func(ctx context.Context, t *turn) error {
		return t.patchChildren(ctx, `{"metadata": {"labels": {"touched": "yes"}}}`, deploymentKind, serviceKind)
	}},
	{name: "steady", act: waitWithoutChanges},
	restartPhase("restart"),
	{name: "conflict", act: func(ctx context.Context, t *turn) error {
		return t.patchChildren(ctx, fmt.Sprintf(`{"spec": {"replicas": %d}}`, workload.Replicas+1), deploymentKind)
	}},
	{name: "contested", act: waitWithoutChanges},
}

// releasePhase returns a phase that applies all Applications with an image. If change is not nil, it runs first, and the side reacts to
// it before the measurement starts.
func releasePhase(name, image string, change step) phase {
	p := phase{name: name, written: true, full: true, image: image, act: func(ctx context.Context, t *turn) error { return t.writeAll(ctx, image) }}
	if change != nil {
		p.prepare = func(ctx context.Context, t *turn) error {
			if err := change(ctx, t); err != nil {
				return err
			}
			_, err := t.waitUntilIdle(ctx)
			return err
		}
	}
	return p
}

// restartPhase returns a phase that restarts the side.
func restartPhase(name string) phase {
	return phase{
		name:    name,
		prepare: func(_ context.Context, t *turn) error { return t.stop() },
		act:     func(ctx context.Context, t *turn) error { return t.start(ctx) },
	}
}

func waitWithoutChanges(ctx context.Context, _ *turn) error { return pause(ctx, steady) }

// writeSome edits Applications one at a time, with a pause between edits so that they do not overlap.
func writeSome(ctx context.Context, t *turn) error {
	for i := range min(singles, t.Applications) {
		if err := t.write(ctx, i, fmt.Sprintf("registry.example/web:single-%d", i)); err != nil {
			return err
		}
		if err := pause(ctx, singleEvery); err != nil {
			return err
		}
	}
	return nil
}

func pause(ctx context.Context, d time.Duration) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(d):
		return nil
	}
}
