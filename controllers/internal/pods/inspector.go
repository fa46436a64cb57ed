package pods

import (
	"context"
	"regexp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"mycompany.io/application-operator/applyconfigs/podhealth"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/oversized"
)

const (
	// grace is how long a Deployment may make no progress before its pods are listed. The interval between lists then
	// doubles, up to maxInterval.
	grace       = 15 * time.Second
	maxInterval = 5 * time.Minute
	// maxDelay is how late the operator may notice a change of a Deployment's counts.
	maxDelay = 11 * time.Second
	// pageSize and maxPages bound one inspection.
	pageSize = 50
	maxPages = 4
	// listTimeout is short enough to leave the reconcile time to write the status.
	listTimeout = 5 * time.Second
)

// Memory is the state of the inspections for one Application. The zero value is empty.
type Memory struct {
	// seen is set once this process has observed the Application. last is the most recently observed progress of its
	// Deployment.
	seen bool
	last progress
	// next is the time of the next inspection, or zero. interval is the time since the previous one.
	next     time.Time
	interval time.Duration
	cause    string
	// isCrashLoop is set if the cause is a container that keeps exiting.
	isCrashLoop bool
	// hasExitedAgain is set if that container has exited more than once.
	hasExitedAgain bool
}

// Next returns the time of the next inspection, or zero.
func (m *Memory) Next() time.Time { return m.next }

// KeepsExiting reports whether the last cause is a container that has exited more than once.
func (m *Memory) KeepsExiting() bool { return m.hasExitedAgain }

type progress struct {
	uid                types.UID
	generation         int64
	updated, available int32
}

func (p progress) advances(from progress) bool {
	return p.uid != from.uid || p.generation != from.generation || p.updated > from.updated || p.available > from.available
}

// onlyAvailableDiffers reports whether two observations are of the same step of a rollout.
func (p progress) onlyAvailableDiffers(from progress) bool {
	p.available = from.available
	return p == from
}

// progressTime returns when a Deployment made the progress that the operator notices now.
func progressTime(deployment *appsv1.Deployment, now time.Time) time.Time {
	for _, c := range deployment.Status.Conditions {
		if age := now.Sub(c.LastUpdateTime.Time); c.Type == appsv1.DeploymentProgressing && age >= 0 && age <= maxDelay {
			return c.LastUpdateTime.Time
		}
	}
	return now
}

// Cause returns why pods of a Deployment, which may be nil, are unavailable. It is empty while the Deployment makes progress, and if the
// pods cannot be listed.
//
// WasFailing is set if the stored status reports an unfinished rollout of the current spec. A new process then inspects at once, so that it
// does not remove the cause from the status.
func (m *Memory) Cause(ctx context.Context, api client.Reader, deployment *appsv1.Deployment, wasFailing bool, now time.Time) string {
	if deployment == nil || deployment.Status.UnavailableReplicas == 0 {
		*m = Memory{seen: true}
		return ""
	}
	current := progress{deployment.UID, deployment.Generation, deployment.Status.UpdatedReplicas, deployment.Status.AvailableReplicas}
	switch {
	case !m.seen && wasFailing:
		*m = Memory{seen: true, next: now, interval: grace}
	case m.isCrashLoop && current.advances(m.last) && current.onlyAvailableDiffers(m.last):
		// A crashing pod may be available between its exits, so the cause stays until an early inspection.
		if soon := progressTime(deployment, now).Add(grace); soon.Before(m.next) {
			m.next = soon
		}
	case m.next.IsZero(), current.advances(m.last):
		*m = Memory{seen: true, next: progressTime(deployment, now).Add(grace), interval: grace}
	}
	if m.last = current; now.Before(m.next) {
		return m.cause
	}
	m.interval = min(2*m.interval, maxInterval)
	m.next = now.Add(m.interval)
	found, changesIn, err := inspect(ctx, api, deployment, now)
	if changesIn > 0 {
		m.next = now.Add(changesIn)
	}
	if isSameHookFailure(m.cause, found) {
		found.Summary = m.cause
	}
	if err != nil {
		log.FromContext(ctx).V(outcome.LevelElided).Info("Cannot list the pods", "error", err.Error())
	}
	if err == nil || apierrors.IsForbidden(err) { // a transient error keeps the last cause
		m.cause, m.isCrashLoop = found.Summary, found.Exit != nil && found.Summary != ""
		c := found.Container
		m.hasExitedAgain = m.isCrashLoop && (c.RestartCount > 1 || c.RestartCount == 1 && c.State.Running == nil)
	}
	return m.cause
}

// inspect lists the pods of a Deployment page by page, until it finds an active one that fails, and returns the most specific finding.
// ChangesIn is the longest result of nextChange for a page.
func inspect(
	ctx context.Context, api client.Reader, deployment *appsv1.Deployment, now time.Time,
) (found podhealth.Finding, changesIn time.Duration, err error) {
	selector, err := selectorOf(deployment)
	if err != nil {
		return found, 0, err
	}
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	options := &client.ListOptions{Namespace: deployment.Namespace, LabelSelector: selector, Limit: pageSize}
	if oversized.Is(deployment) { // its pods are oversized too
		options.Limit = 1
	}
	for range maxPages {
		page := &corev1.PodList{}
		if err := api.List(ctx, page, options); err != nil {
			return found, 0, err
		}
		found, options.Continue = worse(found, diagnose(page.Items, now)), page.Continue
		changesIn = max(changesIn, nextChange(page.Items, now))
		active := slices.DeleteFunc(slices.Clone(page.Items), func(pod corev1.Pod) bool { return podhealth.HasEnded(&pod) })
		if page.Continue == "" || diagnose(active, now).Failing {
			break
		}
		if len(active) < len(page.Items) && options.FieldSelector == nil { // evicted pods pile up, and could fill all pages
			options.FieldSelector, options.Continue = notEnded, ""
		}
	}
	return found, changesIn, nil
}

var notEnded = fields.AndSelectors(
	fields.OneTermNotEqualSelector("status.phase", string(corev1.PodFailed)),
	fields.OneTermNotEqualSelector("status.phase", string(corev1.PodSucceeded)))

// newReplicaSet matches the template hash in the name of a ReplicaSet, as the Deployment controller quotes it in the condition Progressing.
var newReplicaSet = regexp.MustCompile(`[Rr]eplica ?[Ss]et "[a-z0-9.-]+-([a-z0-9]{1,10})"`)

// selectorOf selects the pods of the current template if the Deployment's conditions name its ReplicaSet, and otherwise
// all its pods. Old pods would fill the pages, and may have failures that the rollout is about to fix.
//
// The record of a complete rollout may name another ReplicaSet: the Deployment controller keeps it after a return to an
// earlier template without surge pods. It replaces the record once a rollout makes progress beside old pods.
func selectorOf(deployment *appsv1.Deployment) (labels.Selector, error) {
	if !podhealth.RolloutOf(deployment).CompletedAt.IsZero() {
		return metav1.LabelSelectorAsSelector(deployment.Spec.Selector)
	}
	selector := deployment.Spec.Selector.DeepCopy()
	for _, c := range deployment.Status.Conditions {
		if m := newReplicaSet.FindStringSubmatch(c.Message); m != nil && c.Type == appsv1.DeploymentProgressing {
			selector = metav1.AddLabelToSelector(selector, appsv1.DefaultDeploymentUniqueLabelKey, m[1])
		}
	}
	return metav1.LabelSelectorAsSelector(selector)
}
