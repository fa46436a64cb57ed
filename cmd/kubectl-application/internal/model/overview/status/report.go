package status

import (
	"cmp"
	"fmt"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/appobject"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/health"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// Report is the status of one Application.
type Report struct {
	Namespace string `json:"namespace"`
	Name      string `json:"name"`
	// Image is the image in the spec. LiveImage is the Deployment's image, and is set only if it differs.
	Image     string `json:"image"`
	LiveImage string `json:"liveImage,omitempty"`
	// InSync is set if the children match the spec, apart from yielded fields that need no action from the user.
	InSync bool                      `json:"inSync"`
	Phase  v1alpha1.ApplicationPhase `json:"phase,omitempty"`
	// Cause names the main problem in one word, such as ImagePullBackOff. It is empty for a healthy Application.
	Cause string `json:"cause,omitempty"`
	// Ready is the number of ready and desired pods, such as 2/3. It comes from the Deployment, because the counts in
	// the Application's status lag behind.
	Ready string `json:"ready,omitempty"`
	// Rollout is the Deployment's state from health.OfDeployment. Pods lists the reasons why its pods do not run.
	Rollout string       `json:"rollout,omitempty"`
	Pods    []PodProblem `json:"pods,omitempty"`
	// Synced, Message and Since are the reason, the message and the last transition time of the condition Synced.
	// Since is nil if the Application is not in sync, and its problem may have begun at another time.
	Synced  string       `json:"synced"`
	Message string       `json:"message,omitempty"`
	Since   *metav1.Time `json:"since,omitempty"`
	// Waiting says why an Application that is in sync is not Ready.
	Waiting string `json:"waiting,omitempty"`
	// Address and Reachable are as the operator reports them. Endpoints is nil unless the EndpointSlices were read.
	Address   string              `json:"address,omitempty"`
	Reachable *metav1.Condition   `json:"reachable,omitempty"`
	Endpoints *snapshot.Endpoints `json:"endpoints,omitempty"`
	// History lists the revisions that have rolled out, oldest first.
	History []v1alpha1.Revision `json:"history,omitempty"`

	Conflicts []conflicts.Conflict `json:"conflicts,omitempty"`
	Warnings  []Warning            `json:"warnings,omitempty"`
	Events    []Event              `json:"events,omitempty"`
	Next      *Next                `json:"next,omitempty"`

	// Unreadable is set if the Deployment could not be read.
	Unreadable bool `json:"-"`
	// Problem explains the Cause, and Severity rates it.
	Problem  string          `json:"-"`
	Severity health.Severity `json:"-"`
	// SyncedSeverity, RolloutSeverity and ServiceSeverity rate Synced, Rollout and the result of Service.
	SyncedSeverity  health.Severity `json:"-"`
	RolloutSeverity health.Severity `json:"-"`
	ServiceSeverity health.Severity `json:"-"`

	Screen `json:"-"`

	// isDown is set if the Application wants pods, and has none ready. isCutOff is set if its Service misses them.
	isDown, isCutOff bool
	// HasRestored is set if the operator has restored a field or a child since the last release.
	HasRestored bool `json:"-"`
}

// New returns the report on an Application that has the given conflicts.
func New(target shell.Target, s *snapshot.State, conflicting []conflicts.Conflict) *Report {
	d := diagnose(target, s, conflicting, nil)
	report := d.report(target, s)
	d.addCautions(&report.Screen, target, s)
	return report
}

func (d *diagnosis) report(target shell.Target, s *snapshot.State) *Report {
	main := d.problems[d.main]
	next := d.next(target, s)
	r := &Report{
		Namespace: s.App.Namespace, Name: s.App.Name, Image: s.App.Spec.Image, Phase: s.App.Status.Phase, History: s.App.Status.History,
		Cause: main.cause, Severity: main.severity, Problem: main.message,

		InSync: d.sync.isInSync, Synced: d.sync.reason, Message: d.sync.message, Since: d.sync.since,
		SyncedSeverity: max(health.Healthy, d.problems[ofSync].severity),

		Rollout: d.rollout.name, RolloutSeverity: d.rollout.severity, Waiting: d.rollout.waiting, Pods: d.pods,
		Address: s.App.Status.Address, Reachable: d.reachable, Endpoints: s.Endpoints, ServiceSeverity: d.rateService(s),
		Conflicts: d.conflicts, Warnings: d.warnings, Events: eventsOf(s), Next: next, Screen: d.screen(target, s, next),
		Unreadable: s.Unreadable[appobject.Deployment] != nil, HasRestored: hasRestored(s), isDown: d.isDown, isCutOff: d.isCutOff,
	}
	if s.Deployment == nil {
		return r
	}
	if r.Stop != "" && r.RolloutSeverity == health.Healthy { // a Deployment without pods counts as available
		r.RolloutSeverity = 0
	}
	r.Ready = fmt.Sprintf("%d/%d", s.Deployment.Status.ReadyReplicas, ptr.Deref(s.Deployment.Spec.Replicas, 1))
	for _, container := range s.Deployment.Spec.Template.Spec.Containers {
		if container.Name == s.App.ContainerName() && container.Image != s.App.Spec.Image {
			r.LiveImage = container.Image
		}
	}
	return r
}

// Rating is the Severity that chooses a colour. A stopped Application without a problem has none.
func (r *Report) Rating() health.Severity {
	if r.Stop != "" && r.Severity == health.Healthy {
		return 0
	}
	return r.Severity
}

// rateService rates the summary that Service returns. A Service without a ready endpoint is never healthy.
func (d *diagnosis) rateService(s *snapshot.State) health.Severity {
	severity := max(health.Healthy, d.problems[ofService].severity)
	if s.Endpoints != nil && s.Endpoints.Ready == 0 {
		return max(severity, health.Notice, d.rollout.severity, d.problems[ofPods].severity)
	}
	return severity
}

// Service summarizes the address and the endpoints. It is empty for an Application without a Service.
func (r *Report) Service() string {
	if r.Reachable == nil {
		return ""
	}
	if r.Reachable.Reason == v1alpha1.ReasonServiceMissing && r.Synced == v1alpha1.ReasonResourceExists {
		return "" // it may exist and serve, while it waits for its adoption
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

// SyncedSince returns Since, or nil if the reason of Synced can be newer than that.
func (r *Report) SyncedSince() *metav1.Time {
	return syncState{isInSync: r.InSync, reason: r.Synced, since: r.Since}.reasonSince()
}

// Unreachable returns the reason why the Service does not reach the pods, or "" if it does.
func (r *Report) Unreachable() string { return problemIn(r.Reachable).message }

// Images returns the Deployment's image, followed by the spec's image if that differs.
func (r *Report) Images() string {
	if r.LiveImage == "" {
		return r.Image
	}
	return fmt.Sprintf("%s (spec: %s)", r.LiveImage, r.Image)
}

// urgency ranks the Applications of one severity. A higher value needs attention sooner, and 0 needs none.
func (r *Report) urgency() int {
	switch {
	case !r.InSync:
		return 4
	case r.Phase == v1alpha1.PhaseFailed || r.Rollout == health.Stuck:
		return 3
	case r.Rollout != health.Available, r.Waiting != "", r.Unreachable() != "":
		return 2
	case len(r.Warnings) > 0:
		return 1
	}
	return 0
}

// Summary returns the most important message, also for a healthy Application.
func (r *Report) Summary() string {
	if !r.InSync {
		return r.Message
	}
	return cmp.Or(r.Waiting, r.Unreachable(), firstWarning(r.Warnings).message, r.Message)
}
