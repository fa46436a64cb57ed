package pods

import (
	"context"
	"regexp"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/controllers/internal/oversized"
	"mycompany.io/application-operator/controllers/podhealth"
)

const (
	// These limits bound one list. A page without a pod of the Deployment counts only towards maxRequests.
	pageSize    = 50
	maxPages    = 4
	maxRequests = 40
	// listTimeout is short enough to leave the reconcile time to write the status.
	listTimeout = 5 * time.Second
)

// listing is the result of listing the pods of a Deployment.
type listing struct {
	// cause is the most specific finding. causeChangesIn is how soon the passing of time changes it, or zero.
	cause          podhealth.Finding
	causeChangesIn time.Duration
	// isFailing is set if a pod fails that has not ended.
	isFailing bool
	sample    sample
}

// add takes in the Deployment's pods from one page.
func (l *listing) add(pods []corev1.Pod, now time.Time) {
	l.cause = worse(l.cause, diagnose(pods, now))
	l.causeChangesIn = max(l.causeChangesIn, nextChange(pods, now))

	active := slices.DeleteFunc(slices.Clone(pods), hasEnded)
	l.isFailing = l.isFailing || diagnose(active, now).Failing
	for i := range active {
		l.sample.pods = append(l.sample.pods, stateOf(&active[i], now))
	}
}

// listPods reads the pods of a Deployment page by page. After an error, the listing has only the cause from the earlier pages.
func listPods(ctx context.Context, api client.Reader, deployment *appsv1.Deployment, now time.Time) (listing, error) {
	selector, err := selectorOf(deployment)
	if err != nil {
		return listing{}, err
	}
	options := &client.ListOptions{Namespace: deployment.Namespace, LabelSelector: selector, Limit: pageSize}
	if oversized.Is(deployment) { // its pods are oversized too
		options.Limit = 1
	}
	ctx, cancel := context.WithTimeout(ctx, listTimeout)
	defer cancel()

	found := listing{sample: sample{replicas: int(countsOf(deployment).desired)}}
	for requests, pages := 0, 0; requests < maxRequests && pages < maxPages; requests++ {
		page := &corev1.PodList{}
		if err := api.List(ctx, page, options); err != nil {
			return listing{cause: found.cause}, err
		}
		own := slices.DeleteFunc(slices.Clone(page.Items), func(pod corev1.Pod) bool { return !belongsTo(&pod, deployment) })
		if len(own) > 0 {
			pages++
		}
		found.add(own, now)

		// A failing pod ends the list early, but only once the sample is as large as a page. In a smaller one, it could count as most pods.
		isLastPage := page.Continue == ""
		found.sample.isPartial = !isLastPage && int64(len(found.sample.pods)) >= options.Limit
		hasEnough := found.sample.isPartial && found.isFailing
		if isLastPage || hasEnough {
			break
		}
		options.Continue = page.Continue

		// Evicted pods pile up, and could fill all pages. Start again without them.
		if options.FieldSelector == nil && slices.ContainsFunc(own, hasEnded) {
			options.FieldSelector = notEnded
			options.Continue = ""
			found.sample.pods = nil
		}
	}
	return found, nil
}

func hasEnded(pod corev1.Pod) bool { return podhealth.HasEnded(&pod) }

var notEnded = fields.AndSelectors(
	fields.OneTermNotEqualSelector("status.phase", string(corev1.PodFailed)),
	fields.OneTermNotEqualSelector("status.phase", string(corev1.PodSucceeded)))

// belongsTo reports whether a ReplicaSet of a Deployment controls a pod. The selector may also match the pods of other workloads.
// The name of the ReplicaSet tells its Deployment, so the operator need not read ReplicaSets.
func belongsTo(pod *corev1.Pod, deployment *appsv1.Deployment) bool {
	owner := metav1.GetControllerOfNoCopy(pod)
	return owner != nil && owner.Kind == "ReplicaSet" && owner.Name == deployment.Name+"-"+pod.Labels[appsv1.DefaultDeploymentUniqueLabelKey]
}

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
