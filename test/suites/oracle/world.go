package oracle

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/dynamic"

	"mycompany.io/application-operator/test/support/harness"
)

// world is one API server with one operator, in which programs run side by side.
type world struct {
	*harness.Environment
	history  *history
	requests *requests

	// restartLock is held for reading while a program acts or checks for idleness, and for writing while the operator
	// or the API server restarts. A restart affects all programs, so it must not interrupt any of their steps.
	restartLock sync.RWMutex
	// restarts is incremented at the start and at the end of each restart, so that a program can detect one.
	restarts atomic.Int64
	// started is the time of the operator's last restart, in Unix nanoseconds.
	started atomic.Int64
	// probe is an Application that no program touches.
	probe *harness.Probe
	// lastOutageEnd is when the API server last became ready after an outage.
	lastOutageEnd time.Time
	// broken is the error of a failed restart. Once it is set, no program can run in this world.
	broken error
	end    context.CancelFunc
}

// errBroken ends a program because another program's restart of the operator or the API server has failed.
var errBroken = errors.New("the world is broken")

// operatorFlags make retries frequent enough that one falls within each wait for idleness.
var operatorFlags = []string{
	"--min-backoff=100ms",
	"--max-backoff=1s",
	"--one-time-field-managers=" + oneTimeName,
	"--max-concurrent-reconciles=80", // with fewer workers, slow namespaces delay each other
	// Programs cause more writes in a second than people do in an hour.
	"--write-burst=10000",
	"--kube-api-qps=1000",
	"--kube-api-burst=1000",
}

// newWorld starts an API server and an operator, and begins to record their objects. The caller must call stop.
func newWorld(ctx context.Context, output io.Writer) (*world, error) {
	environment, err := harness.Start(ctx, harness.Options{Output: output})
	if err != nil {
		return nil, err
	}
	w := &world{Environment: environment, requests: newRequests(environment.Audit()), end: func() {}}
	client, err := dynamic.NewForConfig(environment.Config())
	if err == nil {
		err = environment.StartOperator(ctx, operatorFlags...)
	}
	if err == nil {
		w.probe, err = environment.NewProbe(ctx)
	}
	if err != nil {
		return nil, errors.Join(err, w.stop())
	}
	watching, end := context.WithCancel(ctx)
	w.end = end
	w.history = newHistory(client)
	w.history.start(watching)
	return w, nil
}

func (w *world) stop() error {
	w.end()
	if w.history != nil {
		w.history.running.Wait()
	}
	return errors.Join(w.StopOperator(), w.Stop())
}

// restart stops or kills the operator and starts it again, while all programs wait.
func (w *world) restart(ctx context.Context, gracefully bool) error {
	return w.exclusively(func() error {
		if !gracefully {
			w.KillOperator()
		} else if err := w.StopOperator(); err != nil {
			return err
		}
		w.started.Store(time.Now().UnixNano())
		if err := w.StartOperator(ctx, operatorFlags...); err != nil {
			return err
		}
		// Wait for the initial reconciles, so that their requests can be distinguished from later ones.
		return w.AwaitAllReconciled(ctx)
	})
}

// outage stops the API server and starts it again, while all programs wait.
func (w *world) outage(ctx context.Context) error {
	return w.exclusively(func() error {
		if err := w.StopAPIServer(); err != nil {
			return fmt.Errorf("stopping the API server: %w", err)
		}
		err := w.StartAPIServer(ctx)
		w.lastOutageEnd = time.Now()
		return err
	})
}

// exclusively runs do while no program is in the middle of a step. If do fails, the world is marked as broken.
func (w *world) exclusively(do func() error) error {
	w.restartLock.Lock()
	defer w.restartLock.Unlock()
	w.restarts.Add(1)
	defer w.restarts.Add(1)
	if w.broken != nil {
		return errBroken
	}
	if w.broken = do(); w.broken != nil {
		return &failure{invariant: keepsRunning, text: w.broken.Error()}
	}
	return nil
}

// ok returns errBroken if a restart has failed. The caller must hold restartLock.
func (w *world) ok() error {
	if w.broken != nil {
		return errBroken
	}
	return nil
}

// catchUp waits until the operator has reconciled all earlier changes. The caller must not hold restartLock.
func (w *world) catchUp(ctx context.Context) error {
	w.restartLock.RLock()
	defer w.restartLock.RUnlock()
	if err := w.ok(); err != nil {
		return err
	}
	err := w.probe.CatchUp(ctx)
	if wait.Interrupted(err) && ctx.Err() == nil {
		return &failure{invariant: ownsDesiredFields, text: err.Error()}
	}
	return err
}
