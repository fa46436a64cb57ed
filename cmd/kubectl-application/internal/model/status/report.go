// Package status derives the report on an Application: whether it is in sync, why its pods do not run, and the next command to run.
package status

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// Report is the status of one Application.
type Report struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Image is that of the spec, and LiveImage that of the Deployment where it is another.
	Image     string `json:"image"`
	LiveImage string `json:"liveImage,omitempty"`
	// InSync: the children match the spec, or conflictPolicy Yield leaves others what does not, and nobody has to act.
	InSync bool                      `json:"inSync"`
	Phase  v1alpha1.ApplicationPhase `json:"phase,omitempty"`
	// Ready is how many pods of how many are.
	Ready string `json:"ready,omitempty"`
	// Rollout is a word about the Deployment, and Pods what keeps its pods from running.
	Rollout string    `json:"rollout,omitempty"`
	Pods    []Trouble `json:"pods,omitempty"`
	// Synced is the reason of the condition Synced, with its message and since when it is so.
	Synced  string       `json:"synced"`
	Message string       `json:"message,omitempty"`
	Since   *metav1.Time `json:"since,omitempty"`
	// Waiting says why an Application that is in sync is not Ready.
	Waiting string `json:"waiting,omitempty"`
	// Address and Reachable are as the operator reports them. Endpoints is nil unless the EndpointSlices were read.
	Address   string            `json:"address,omitempty"`
	Reachable *metav1.Condition `json:"reachable,omitempty"`
	Endpoints *state.Endpoints  `json:"endpoints,omitempty"`

	Conflicts []conflicts.Conflict `json:"conflicts,omitempty"`
	Warnings  []Warning            `json:"warnings,omitempty"`
	Events    []Event              `json:"events,omitempty"`
	Next      *Next                `json:"next,omitempty"`

	// Unreadable is set if the Deployment could not be read.
	Unreadable bool `json:"-"`

	hasUnknownFields bool
}

// List returns the reports on Applications, problems first. The error names the parts that are unknown.
func List(target func(namespace string) shell.Target, states []*state.State, redact bool) ([]*Report, error) {
	reports := make([]*Report, 0, len(states))
	failed := state.Err(states...)
	for _, s := range states {
		conflicting, err := conflicts.Of(s)
		if redact {
			conflicts.Redact(conflicting)
		}
		failed = errors.Join(failed, err)
		reports = append(reports, New(target(s.App.Namespace), s, conflicting))
	}
	slices.SortStableFunc(reports, func(a, b *Report) int { return b.urgency() - a.urgency() })
	return reports, failed
}

// New returns the report on an Application that has the given conflicts.
func New(target shell.Target, s *state.State, conflicting []conflicts.Conflict) *Report {
	r := &Report{
		Namespace: s.App.Namespace, Name: s.App.Name, Image: s.App.Spec.Image,
		Phase: s.App.Status.Phase, Synced: state.OfSynced(s.App), Conflicts: conflicting,
		Unreadable: s.Unreadable[appobject.Deployment] != nil, hasUnknownFields: s.HasUnknownFields,
	}
	if synced := meta.FindStatusCondition(s.App.Status.Conditions, v1alpha1.ConditionSynced); synced != nil {
		r.Message, r.Since = synced.Message, &synced.LastTransitionTime
		if synced.ObservedGeneration != s.App.Generation && synced.Status == metav1.ConditionTrue {
			r.Message = "" // what matched was another spec
		}
		r.InSync = synced.Status == metav1.ConditionTrue && synced.ObservedGeneration == s.App.Generation && s.App.DeletionTimestamp.IsZero() &&
			(len(conflicting) == 0 || !conflictsBlockSync(s.App)) && !slices.ContainsFunc(s.Children, func(child *children.Child) bool { return r.isBehind(child, s.Deployment) })
	}
	if !r.InSync && r.Synced == v1alpha1.ReasonSynced {
		r.Synced, r.Message, r.Since = r.Synced+" (no longer)", "", nil
	}
	if s.Deployment != nil {
		r.Ready = fmt.Sprintf("%d/%d", s.Deployment.Status.ReadyReplicas, ptr.Deref(s.Deployment.Spec.Replicas, 1))
		r.Rollout = state.OfDeployment(s.Deployment)
		for _, container := range s.Deployment.Spec.Template.Spec.Containers {
			if container.Name == s.App.ContainerName() && container.Image != r.Image {
				r.LiveImage = container.Image
			}
		}
	}
	allUp := r.Rollout == state.Available && s.Deployment.Status.UnavailableReplicas == 0 // the operator may be down since
	if ready := meta.FindStatusCondition(s.App.Status.Conditions, v1alpha1.ConditionReady); r.InSync && !allUp &&
		ready != nil && ready.Status != metav1.ConditionTrue && ready.ObservedGeneration == s.App.Generation {
		r.Waiting = ready.Message
	}
	r.Pods, r.Events = podProblems(s.Pods, s.PodEvents), eventsOf(s)
	r.Address, r.Reachable, r.Endpoints = s.App.Status.Address, state.Reachable(s.App), s.Endpoints
	if r.InSync {
		r.Warnings = warnings(target, s, conflicting)
	}
	r.Next = next(target, s, r)
	return r
}

// Service summarizes the address and the endpoints. It is empty for an Application without a Service.
func (r *Report) Service() string {
	if r.Reachable == nil {
		return ""
	}
	parts := []string{cmp.Or(r.Address, "no address")}
	if r.Endpoints != nil {
		parts = append(parts, r.Endpoints.String())
	}
	if r.Unreachable() != "" {
		parts = append(parts, r.Reachable.Reason)
	}
	return strings.Join(parts, ", ")
}

// ServiceSeverity rates Service.
func (r *Report) ServiceSeverity() state.Severity { return state.SeverityOf(r.Reachable.Reason) }

// Unreachable returns why the Service does not lead to the pods, if it does not.
func (r *Report) Unreachable() string {
	if r.Reachable == nil || r.Reachable.Status == metav1.ConditionTrue {
		return ""
	}
	return r.Reachable.Message
}

// hasNoEndpoints reports whether pods are ready, but the Service has no ready endpoint.
func (r *Report) hasNoEndpoints(s *state.State) bool {
	return r.Endpoints != nil && r.Endpoints.Ready == 0 && s.Deployment != nil && s.Deployment.Status.ReadyReplicas > 0
}

// Images tells the image that the Deployment has, and that of the spec where it is another.
func (r *Report) Images() string {
	if r.LiveImage == "" {
		return r.Image
	}
	return fmt.Sprintf("%s (spec: %s)", r.LiveImage, r.Image)
}

// conflictsBlockSync reports whether a contested field keeps an Application from being in sync. Under conflictPolicy Yield that is so only where
// the operator says it: a whole container is contested, or a field was left to a manager that will never release it.
func conflictsBlockSync(app *v1alpha1.Application) bool {
	stalled := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionStalled)
	reasons := []string{v1alpha1.ReasonFieldsYielded, v1alpha1.ReasonFieldConflict, v1alpha1.ReasonOwnershipLost}
	return app.Spec.ConflictPolicy != v1alpha1.ConflictYield ||
		stalled != nil && stalled.ObservedGeneration == app.Generation && slices.Contains(reasons, stalled.Reason)
}

// isBehind reports whether a wanted child is missing, or has yet to be applied to, whatever the operator has reported: it may be down.
func (r *Report) isBehind(child *children.Child, deployment *appsv1.Deployment) bool {
	switch {
	case child.Intent == nil:
		return false
	case child.Live == nil || child.Hindrance() != "":
		return true
	case r.Synced != v1alpha1.ReasonSynced, r.hasUnknownFields:
		return false // an apply would not change what others, a policy or fields unknown here make of it
	}
	plan, err := child.DuringRollout(deployment).Plan()
	return err != nil || len(plan.Steps) > 0
}

// urgency ranks Applications in a list: those that need somebody come first.
func (r *Report) urgency() int {
	switch {
	case !r.InSync:
		return 4
	case r.Phase == v1alpha1.PhaseFailed || r.Rollout == state.Stuck:
		return 3
	case r.Rollout != state.Available, r.Waiting != "", r.Unreachable() != "":
		return 2
	case len(r.Warnings) > 0:
		return 1
	}
	return 0
}

// Cause returns the most important message.
func (r *Report) Cause() string {
	if !r.InSync {
		return r.Message
	}
	return cmp.Or(r.Waiting, r.Unreachable(), r.warning(), r.Message)
}

// SyncedSeverity rates Synced.
func (r *Report) SyncedSeverity() state.Severity {
	if r.InSync && r.Synced != v1alpha1.ReasonPaused {
		return state.Healthy
	}
	return state.SeverityOf(r.Synced)
}

// Problem returns the Cause of an Application that needs attention, and nothing for another.
func (r *Report) Problem() string {
	if r.urgency() == 0 && r.Synced != v1alpha1.ReasonPaused {
		return ""
	}
	return r.Cause()
}

func (r *Report) warning() string {
	if len(r.Warnings) == 0 {
		return ""
	}
	return r.Warnings[0].Message
}
