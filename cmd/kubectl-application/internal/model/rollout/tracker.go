package rollout

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// Tracker judges one release over successive reads of its Application.
type Tracker struct {
	Release
	// Manifest is the applied file's Application, or nil if the release was not given as a file.
	Manifest *unstructured.Unstructured
	// AwaitSync makes the release begin only once the spec contains the Manifest, as after the sync of a GitOps tool.
	AwaitSync bool
	// Start is when the wait began, and Timeout how long it may take.
	Start   time.Time
	Timeout time.Duration

	// first is the state at the first read of the release.
	first    *state.State
	restarts restartCounts
	lives    lives
	advance  advance
	// watched are the pods that have to stay up. It is nil until the release has rolled out.
	watched sets.Set[types.UID]
	// blocker identifies the generation and reason of a blocking condition, which was first observed at blockedSince.
	blocker      string
	blockedSince time.Time
}

// Deadline returns when the release times out.
func (t *Tracker) Deadline() time.Time { return t.Start.Add(t.Timeout) }

// Pin identifies the release by the first state that it is given. A UID or image that is already set stays.
func (t *Tracker) Pin(s *state.State) {
	if t.first == nil && (!t.AwaitSync || !t.DiffersFromFile(s)) {
		t.first, t.UID, t.Image = s, cmp.Or(t.UID, s.App.UID), cmp.Or(t.Image, s.App.Spec.Image)
	}
}

// Judge decides whether the release has succeeded, has failed, or is still in progress, and returns the failures of its
// pods. The state is nil if the Application no longer exists. The caller applies the timeout.
func (t *Tracker) Judge(s *state.State, now time.Time) (Verdict, []PodFailure) {
	if s == nil {
		return judge(t.Release, observation{}), nil
	}
	if t.Pin(s); t.first == nil {
		return Verdict{Message: "waiting until the spec contains the file"}, nil
	}
	o, pods := observe(s), newPods(s)
	active := activeOf(pods)
	if !o.podsUnknown {
		t.restarts, t.lives = t.restarts.next(s.Pods, now), t.lives.next(s.Pods, now)
		o.restart = t.restarts.recent(pods, now)
	}
	blocking := ""
	if c := blocker(s.App); c != nil {
		blocking = fmt.Sprint(c.ObservedGeneration, c.Reason)
	}
	if blocking != t.blocker { // lastTransitionTime cannot serve, because a change of the reason does not update it
		t.blocker, t.blockedSince = blocking, now
	}
	o.now, o.blockedSince = now, t.blockedSince

	v := t.watch(judge(t.Release, o), o, active)
	v.isAboutPods = v.isAboutPods && o.imageOwners == ""
	v = t.keepDeadline(t.failFast(v, s, active, now), s, now)
	if v.Outcome == Succeeded || s.App.Spec.Image != t.Image {
		return v, nil
	}
	return v, podFailures(s.PodCauses(pods, now))
}

// isSuperseded reports whether another release has changed the spec, since the first read or since the file was applied.
func (t *Tracker) isSuperseded(s *state.State) bool {
	return s.App.Spec.Image != t.Image || !reflect.DeepEqual(releasedSpec(t.first.Application), releasedSpec(s.Application)) || t.DiffersFromFile(s)
}

// DiffersFromFile reports whether the spec lacks a value of the Manifest. It cannot notice a field that the Manifest has dropped.
func (t *Tracker) DiffersFromFile(s *state.State) bool {
	return t.Manifest != nil && !contains(releasedSpec(s.Application), releasedSpec(t.Manifest))
}

// releasedSpec returns the spec of an Application without its replicas, which an autoscaler may change at any time.
func releasedSpec(application *unstructured.Unstructured) map[string]any {
	spec, _ := application.Object["spec"].(map[string]any)
	spec = maps.Clone(spec)
	delete(spec, "replicas")
	return spec
}

// contains reports whether a live value has everything that a manifest sets. Defaults and other managers may add fields
// and list items.
func contains(live, applied any) bool {
	switch applied := applied.(type) {
	case nil:
		return true
	case map[string]any:
		fields, _ := live.(map[string]any)
		for name, value := range applied {
			if !contains(fields[name], value) {
				return false
			}
		}
		return true
	case []any:
		items, _ := live.([]any)
		return !slices.ContainsFunc(applied, func(wanted any) bool {
			return !slices.ContainsFunc(items, func(item any) bool { return contains(item, wanted) })
		})
	}
	return fmt.Sprint(live) == fmt.Sprint(applied) // a number may have been decoded as an integer or as a float
}
