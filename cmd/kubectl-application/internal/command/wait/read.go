package wait

import (
	"context"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

const (
	// readTimeout bounds the requests for one Application or one set of lists, so that a hanging connection cannot
	// outlast --timeout for long.
	readTimeout = 15 * time.Second
	// listFrom is the number of targets in a namespace from which one list for each kind replaces five requests for each
	// target. Lists also return unrelated objects, so they do not pay off for fewer.
	listFrom = 10
)

// reading is the result of reading a target. Both fields are nil if the Application was deleted during the wait.
type reading struct {
	state *snapshot.State
	err   error
}

// readAll reads the targets with their children and pods.
func readAll(ctx context.Context, targets []*target) map[*target]reading {
	byNamespace := map[string][]*target{}
	for _, t := range targets {
		byNamespace[t.Namespace] = append(byNamespace[t.Namespace], t)
	}
	readings := map[*target]reading{}
	for _, group := range byNamespace {
		listed, err := list(ctx, group)
		listFailed := err != nil && !apierrors.IsForbidden(err)
		for _, t := range group {
			if s := listed[t.Name]; s != nil || listFailed {
				readings[t] = reading{state: s, err: err}
			} else {
				readings[t] = read(ctx, t)
			}
		}
	}
	return readings
}

// list returns the states of the targets of one namespace that lists can provide completely. The other targets must be
// read one by one, for example because the user may get a kind but not list it.
func list(ctx context.Context, targets []*target) (map[string]*snapshot.State, error) {
	if len(targets) < listFrom {
		return nil, nil
	}
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	c, names := targets[0].client, sets.Set[string]{}
	for _, t := range targets {
		names.Insert(t.Name)
	}
	all, err := snapshot.ListNamed(ctx, c, names)
	if err != nil {
		return nil, err
	}
	_ = snapshot.ReadAllPods(ctx, c, all) // the states hold the errors
	listed := map[string]*snapshot.State{}
	for _, s := range all {
		// Without ReplicaSets, only a list by the Deployment's selector finds its pods.
		needsOwnPodList := s.ReplicaSetsErr != nil && !apierrors.IsForbidden(s.PodsErr)
		if s.Err() == nil && !needsOwnPodList {
			listed[s.App.Name] = s
		}
	}
	return listed, nil
}

// read reads one target. A child that the user may not read is no error, because the Application's status describes it.
func read(ctx context.Context, t *target) reading {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	s, err := snapshot.Read(ctx, t.client, t.Name)
	switch {
	case t.tracker.UID != "" && apierrors.IsNotFound(err) && !apierrors.HasStatusCause(err, metav1.CauseTypeUnexpectedServerResponse):
		return reading{}
	case err != nil:
		return reading{err: err}
	}
	for _, err := range s.Unreadable {
		if !apierrors.IsForbidden(err) {
			return reading{state: s, err: err}
		}
	}
	_ = s.ReadPods(ctx, t.client) // the state holds the errors
	return reading{state: s}
}
