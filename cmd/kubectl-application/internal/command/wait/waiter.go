package wait

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"mycompany.io/application-operator/applyconfigs/printable"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

const (
	// resync is the longest time between two reads. It covers failed reads and broken watches.
	resync = 5 * time.Second
	// readTimeout bounds the requests for one Application, so that a hanging connection cannot outlast --timeout for long.
	readTimeout = 15 * time.Second
)

var watchedKinds = []schema.GroupVersionKind{
	appobject.Application.GroupVersionKind(), appobject.Deployment.GroupVersionKind(), corev1.SchemeGroupVersion.WithKind("Pod"),
}

// target is an Application that has not rolled out yet.
type target struct {
	client  *kube.Client
	name    string
	release release
	// progress is the last progress message.
	progress string
}

func (t *target) String() string {
	return printable.Text(fmt.Sprintf("Application %s/%s", t.client.Namespace, t.name))
}

type waiter struct {
	*options
	targets []*target
	// printed has the keys of the warnings and pod failures, each of which is printed once.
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

// checkAll removes the targets that have rolled out. An error ends the command; a known failure decides its exit code.
func (w *waiter) checkAll(ctx context.Context, timedOut bool) error {
	var failures, unknown []error
	w.targets = slices.DeleteFunc(w.targets, func(t *target) bool {
		v, pods, err := w.check(ctx, t)
		switch {
		case err != nil && (t.release.uid == "" || timedOut):
			unknown = append(unknown, fmt.Errorf("cannot determine the state of %s: %w", t, err))
		case err != nil:
			if ctx.Err() == nil && w.isNew("retry"+t.String()) {
				fmt.Fprintf(w.factory.ErrOut, "Warning: cannot read %s, retrying: %v\n", t, err)
			}
		case v.outcome == failed:
			failures = append(failures, w.failure(t, v, pods))
		case v.outcome == pending && timedOut:
			failures = append(failures, w.failure(t, fail(fmt.Sprintf("timed out after %s: %s", w.timeout, v.message)), pods))
		default:
			w.printProgress(t, v, pods)
		}
		return v.outcome == succeeded
	})
	if len(failures) > 0 {
		return &cli.ExitError{Code: cli.ExitFound, Err: errors.Join(append(failures, unknown...)...)}
	}
	return errors.Join(unknown...)
}

// check reads and judges an Application. The first read fixes the awaited release.
func (w *waiter) check(ctx context.Context, t *target) (verdict, []podFailure, error) {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	s, err := state.Read(ctx, t.client, t.name)
	switch {
	case t.release.uid != "" && apierrors.IsNotFound(err) && !apierrors.HasStatusCause(err, metav1.CauseTypeUnexpectedServerResponse):
		return judge(t.release, observation{}), nil, nil
	case err != nil:
		return verdict{}, nil, err
	case t.release.uid == "":
		t.name, t.release.uid, t.release.image = s.App.Name, s.App.UID, cmp.Or(t.release.image, s.App.Spec.Image)
	}
	for object, err := range s.Unreadable {
		if !apierrors.IsForbidden(err) {
			return verdict{}, nil, err
		}
		if w.isNew(string(object)) {
			fmt.Fprintf(w.factory.ErrOut, "Warning: relying on the status of the Application for its %s: %v\n", object.GroupVersionKind().Kind, err)
		}
	}
	v := judge(t.release, observe(s))
	if v.outcome == succeeded || s.App.Spec.Image != t.release.image {
		return v, nil, nil
	}
	if err := s.ReadPods(ctx, t.client); apierrors.IsForbidden(err) && w.isNew("pods") {
		fmt.Fprintf(w.factory.ErrOut, "Warning: pod failures may not be shown: %v\n", err)
	}
	return v, podFailures(s), nil
}

func (w *waiter) isNew(key string) bool {
	isNew := !w.printed[key]
	w.printed[key] = true
	return isNew
}

func (w *waiter) printProgress(t *target, v verdict, pods []podFailure) {
	if v.message != t.progress {
		t.progress = v.message
		fmt.Fprintf(w.factory.Out, "%s: %s\n", t, printable.Text(v.message))
	}
	for _, pod := range pods {
		if w.isNew(t.String() + pod.key) {
			fmt.Fprintf(w.factory.Out, "%s: %s\n", t, printable.Text(pod.message))
		}
	}
}

// failure returns the cause with the current pod failures, and one command.
func (w *waiter) failure(t *target, v verdict, pods []podFailure) error {
	lines := []string{fmt.Sprintf("%s has not rolled out: %s", t, printable.Text(v.message))}
	for _, pod := range pods {
		lines = append(lines, printable.Text(pod.message))
	}
	if v.next == nil {
		v.next = []string{"application", "status", t.name}
	}
	return fmt.Errorf("%s\nNext, run:\n  %s", strings.Join(lines, "\n"), w.factory.Target(t.client.Namespace).Kubectl(v.next...))
}
