package pods

import (
	"cmp"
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

// The operator does not watch pods. It lists them on two schedules:
//
//   - To find the cause of unavailable pods, once the Deployment has stopped making progress (Memory.next).
//   - To check for a crash, after a revision that has just rolled out has lost available pods (Memory.drops).
//
// For example, a rollout stops because its image cannot be pulled:
//
//	since the last progress   Inspect
//	0 to 14 s                 sends no request, and returns ""
//	15 s                      lists the pods, and returns the failed pull as the cause
//	16 to 44 s                sends no request, and returns the same cause
//	45 s, 105 s, 225 s, ...   lists the pods again
//
// A reconcile calls CountAvailabilityDrops, and then Inspect. Only after both are HasCrashed, CrashCause and Next up to date.

const (
	// grace is how long a Deployment may make no progress before its pods are listed. The interval between lists then
	// doubles, up to maxInterval.
	grace       = 15 * time.Second
	maxInterval = 5 * time.Minute
	// maxDelay is how late the operator may notice a change of a Deployment's counts.
	maxDelay = 11 * time.Second
	// pageSize and maxPages bound one inspection. A page without a pod of the Deployment counts only towards maxLists.
	pageSize = 50
	maxPages = 4
	maxLists = 40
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

	drops availabilityDrops
	// hasCrashed is set if the last call of Inspect has found that the pods have stopped serving.
	hasCrashed bool
}

// Next returns the time of the next inspection, or zero.
func (m *Memory) Next() time.Time {
	due := m.drops.due
	isEarlier := !due.IsZero() && due.Before(m.next)
	if m.next.IsZero() || isEarlier {
		return due
	}
	return m.next
}

// CountAvailabilityDrops watches the available pods of a revision that has just rolled out. Call it before Inspect, with the revision 0 if
// there is no such revision. The Deployment may then be nil.
func (m *Memory) CountAvailabilityDrops(deployment *appsv1.Deployment, revision int64, now time.Time) {
	m.drops.observe(deployment, revision, now)
}

// HasCrashed reports whether the last calls of CountAvailabilityDrops and Inspect have found that the pods have stopped serving.
func (m *Memory) HasCrashed() bool { return m.hasCrashed || m.drops.keepFlapping() }

// CrashCause returns why the pods have stopped serving if HasCrashed is true, or "" if no list has shown that.
func (m *Memory) CrashCause() string { return m.drops.cause }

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

// Inspect lists the pods of a Deployment, which may be nil, if either schedule is due. It returns the last known cause of unavailable
// pods, which is empty while the Deployment makes progress, and if the pods cannot be listed.
//
// wasFailing is set if the stored status reports an unfinished rollout of the current spec. A new process then inspects at once, so that it
// does not remove the cause from the status.
func (m *Memory) Inspect(ctx context.Context, api client.Reader, deployment *appsv1.Deployment, wasFailing bool, now time.Time) string {
	m.hasCrashed = false
	isCauseDue := m.scheduleCause(deployment, wasFailing, now)
	isCrashCheckDue := m.drops.takeDue(now)
	if !isCauseDue && !isCrashCheckDue {
		return m.cause
	}

	// Every list can show a crash, but the cause changes only on its own schedule.
	found, err := listPods(ctx, api, deployment, now)
	if err != nil {
		log.FromContext(ctx).V(outcome.LevelElided).Info("Cannot list the pods", "error", err.Error())
	} else {
		m.drops.compare(deployment, &found.podCounts)
		m.hasCrashed = found.showsCrash(deployment, m.drops.count > 0)
		if m.hasCrashed || m.drops.count > 0 { // an earlier cause, such as a slow start, does not explain a crash
			m.drops.cause = cmp.Or(found.cause.Summary, m.drops.cause)
		}
	}
	if !isCauseDue {
		return m.cause
	}

	m.interval = min(2*m.interval, maxInterval)
	m.next = now.Add(cmp.Or(found.changesIn, m.interval))
	if isSameHookFailure(m.cause, found.cause) {
		found.cause.Summary = m.cause
	}
	if err == nil || apierrors.IsForbidden(err) { // a transient error keeps the last cause
		m.cause = found.cause.Summary
		m.isCrashLoop = found.cause.Exit != nil && found.cause.Summary != ""
	}
	return m.cause
}

// scheduleCause records the progress of a Deployment, and reports whether the cause of its unavailable pods is to be sought now.
func (m *Memory) scheduleCause(deployment *appsv1.Deployment, wasFailing bool, now time.Time) (isCauseDue bool) {
	if deployment == nil || deployment.Status.UnavailableReplicas == 0 {
		*m = Memory{seen: true, drops: m.drops}
		return false
	}
	current := progress{deployment.UID, deployment.Generation, deployment.Status.UpdatedReplicas, deployment.Status.AvailableReplicas}
	switch {
	case !m.seen && wasFailing:
		*m = Memory{seen: true, next: now, interval: grace, drops: m.drops}
	case m.isCrashLoop && current.advances(m.last) && current.onlyAvailableDiffers(m.last):
		// A crashing pod may be available between its exits, so the cause stays until an early inspection.
		if soon := progressTime(deployment, now).Add(grace); soon.Before(m.next) {
			m.next = soon
		}
	case m.next.IsZero(), current.advances(m.last):
		*m = Memory{seen: true, next: progressTime(deployment, now).Add(grace), interval: grace, drops: m.drops}
	}
	m.last = current
	return !now.Before(m.next)
}

// inspection is the result of listing the pods of a Deployment.
type inspection struct {
	podCounts

	// cause is the most specific finding, and changesIn the longest result of nextChange for a page.
	cause     podhealth.Finding
	changesIn time.Duration
}

// listPods reads the pods of a Deployment page by page, until it finds an active one that fails.
func listPods(ctx context.Context, api client.Reader, deployment *appsv1.Deployment, now time.Time) (found inspection, err error) {
	selector, err := selectorOf(deployment)
	if err != nil {
		return found, err
	}
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()
	options := &client.ListOptions{Namespace: deployment.Namespace, LabelSelector: selector, Limit: pageSize}
	if oversized.Is(deployment) { // its pods are oversized too
		options.Limit = 1
	}
	pages, isFailing := 0, false
	for lists := 0; lists < maxLists && pages < maxPages; lists++ {
		page := &corev1.PodList{}
		if err := api.List(ctx, page, options); err != nil {
			return inspection{cause: found.cause}, err
		}
		options.Continue = page.Continue
		own := slices.DeleteFunc(slices.Clone(page.Items), func(pod corev1.Pod) bool { return !belongsTo(&pod, deployment) })
		if len(own) > 0 {
			pages++
		}
		found.cause = worse(found.cause, diagnose(own, now))
		found.changesIn = max(found.changesIn, nextChange(own, now))
		active := slices.DeleteFunc(slices.Clone(own), func(pod corev1.Pod) bool { return podhealth.HasEnded(&pod) })
		found.add(active, now)
		isFailing = isFailing || diagnose(active, now).Failing

		// A few pods among those of other workloads are no sample: one failing pod would count as most of them.
		found.isSample = page.Continue != "" && int64(found.active) >= options.Limit
		hasEnough := found.isSample && isFailing
		if page.Continue == "" || hasEnough {
			break
		}
		if len(active) < len(own) && options.FieldSelector == nil { // evicted pods pile up, and could fill all pages
			options.FieldSelector = notEnded
			options.Continue = ""
			found.podCounts = podCounts{}
		}
	}
	return found, nil
}

// belongsTo reports whether a ReplicaSet of a Deployment controls a pod. The selector may also match the pods of other workloads.
// The name of the ReplicaSet tells its Deployment, so the operator need not read ReplicaSets.
func belongsTo(pod *corev1.Pod, deployment *appsv1.Deployment) bool {
	owner := metav1.GetControllerOfNoCopy(pod)
	return owner != nil && owner.Kind == "ReplicaSet" && owner.Name == deployment.Name+"-"+pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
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
