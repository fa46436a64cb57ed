package wait

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/rollout"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/view/rolloutview"
)

const (
	// resync is the longest time between two reads. It covers failed reads and broken watches.
	resync = 5 * time.Second
	// readTimeout bounds the requests for one Application, so that a hanging connection cannot outlast --timeout for long.
	readTimeout = 15 * time.Second
)

// watchedKinds returns the kinds whose changes trigger a check. Changes to the other children are noticed through the
// Application's status, or at the next resync.
func watchedKinds() []schema.GroupVersionKind {
	return []schema.GroupVersionKind{
		appobject.Application.GroupVersionKind(), appobject.Deployment.GroupVersionKind(), corev1.SchemeGroupVersion.WithKind("Pod"),
	}
}

// target is an Application that has not rolled out yet.
type target struct {
	*rolloutview.Progress

	client  *kube.Client
	release rollout.Release
}

type waiter struct {
	*options
	targets []*target
	// printed holds the keys of the warnings that were printed, so that none is repeated.
	printed map[string]bool
}

func (w *waiter) wait(ctx context.Context) error {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	deadline := time.Now().Add(w.timeout)
	changed := w.watch(ctx)
	for {
		if err := w.checkAll(ctx, !time.Now().Before(deadline)); err != nil || len(w.targets) == 0 {
			return err
		}
		select {
		case <-ctx.Done():
			return errors.New("interrupted before the rollout finished")
		case <-changed:
		case <-time.After(min(resync, time.Until(deadline))):
		}
	}
}

// watch signals changes in the namespaces of the targets.
func (w *waiter) watch(ctx context.Context) <-chan struct{} {
	changed, clients := make(chan struct{}, 1), map[string]*kube.Client{}
	for _, t := range w.targets {
		clients[t.client.Namespace] = t.client
	}
	for _, c := range clients {
		go c.AfterChanges(ctx, watchedKinds, func() {
			select {
			case changed <- struct{}{}:
			default:
			}
		})
	}
	return changed
}

// checkAll checks each target, and removes those that have rolled out. Any error that it returns ends the command: with
// exit code 1 if a rollout has failed or timed out, and with 2 if a state is merely unknown.
func (w *waiter) checkAll(ctx context.Context, timedOut bool) error {
	var failures, unknown []error
	w.targets = slices.DeleteFunc(w.targets, func(t *target) bool {
		v, pods, err := w.check(ctx, t)
		switch {
		case err != nil && (t.release.UID == "" || timedOut):
			unknown = append(unknown, fmt.Errorf("cannot determine the state of %s: %w", t, err))
		case err != nil:
			if ctx.Err() == nil && w.isNew("retry"+t.String()) {
				fmt.Fprintf(w.factory.ErrOut, "Warning: cannot read %s, retrying: %v\n", t, err)
			}
		case v.Outcome == rollout.Failed:
			failures = append(failures, t.Failure(w.factory.Target(t.Namespace), v, pods))
		case v.Outcome == rollout.Pending && timedOut:
			failures = append(failures, t.Failure(w.factory.Target(t.Namespace), v.TimedOut(w.timeout), pods))
		default:
			t.Print(v, pods)
		}
		return v.Outcome == rollout.Succeeded
	})
	if len(failures) > 0 {
		return &cli.ExitError{Code: cli.ExitFound, Err: errors.Join(append(failures, unknown...)...)}
	}
	return errors.Join(unknown...)
}

// check reads an Application and returns the state of its rollout. The first read pins the UID and the image to wait
// for.
func (w *waiter) check(ctx context.Context, t *target) (rollout.Verdict, []rollout.PodFailure, error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	s, err := state.Read(ctx, t.client, t.Name)
	switch {
	case t.release.UID != "" && apierrors.IsNotFound(err) && !apierrors.HasStatusCause(err, metav1.CauseTypeUnexpectedServerResponse):
		return rollout.Judge(t.release, nil), nil, nil
	case err != nil:
		return rollout.Verdict{}, nil, err
	case t.release.UID == "":
		t.Name, t.release.UID, t.release.Image = s.App.Name, s.App.UID, cmp.Or(t.release.Image, s.App.Spec.Image)
	}
	for object, err := range s.Unreadable {
		if !apierrors.IsForbidden(err) {
			return rollout.Verdict{}, nil, err
		}
		if w.isNew(string(object)) {
			fmt.Fprintf(w.factory.ErrOut, "Warning: relying on the status of the Application for its %s: %v\n", object.GroupVersionKind().Kind, err)
		}
	}
	v := rollout.Judge(t.release, s)
	if v.Outcome == rollout.Succeeded || s.App.Spec.Image != t.release.Image {
		return v, nil, nil
	}
	if err := s.ReadPods(ctx, t.client); apierrors.IsForbidden(err) && w.isNew("pods") {
		fmt.Fprintf(w.factory.ErrOut, "Warning: pod failures may not be shown: %v\n", err)
	}
	return v, rollout.PodFailures(s), nil
}

func (w *waiter) isNew(key string) bool {
	isNew := !w.printed[key]
	w.printed[key] = true
	return isNew
}
