// Package rollout decides whether a release of an Application has rolled out, has failed, or is still in progress.
package rollout

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/spec"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/state"
)

// requiredConditions must all be True for the current generation. An absent condition other than Ready does not apply
// to the Application.
var requiredConditions = []string{v1alpha1.ConditionReady, v1alpha1.ConditionReachable}

// Release identifies the awaited rollout.
type Release struct {
	UID   types.UID
	Image string
	// AllowYielded accepts an image that is yielded to another manager.
	AllowYielded bool
	// AllowUnreachable skips the condition Reachable.
	AllowUnreachable bool
}

// observation is the state of an Application at one read.
type observation struct {
	// app is nil if the Application no longer exists.
	app *v1alpha1.Application
	// deployment is nil if it does not exist or cannot be read.
	deployment *appsv1.Deployment
	// imageOwners names the managers that own the Deployment's image with another value than the spec's.
	imageOwners string
	// statusOutdated is set if the status reports a problem, such as a conflict, that is gone. Taking a field, for
	// instance, creates no new generation.
	statusOutdated bool
}

// Outcome says whether a release is pending, has succeeded or has failed.
type Outcome int

// The outcomes of a release.
const (
	Pending Outcome = iota
	Succeeded
	Failed
)

// Verdict is the state of a release. Its Message must be escaped before it is printed.
type Verdict struct {
	Outcome Outcome
	Message string
	// Next holds the kubectl arguments of the command to suggest after a failure. If it is empty, the status command is
	// suggested.
	Next []string
}

func fail(message string, next ...string) Verdict {
	return Verdict{Outcome: Failed, Message: message, Next: next}
}

// Judge decides whether a release has succeeded, has failed, or is still in progress. The state is nil if the
// Application no longer exists.
func Judge(r Release, s *state.State) Verdict {
	if s == nil {
		return judge(r, observation{})
	}
	return judge(r, observe(s))
}

// TimedOut turns a pending verdict into a failure.
func (v Verdict) TimedOut(timeout time.Duration) Verdict {
	return fail(fmt.Sprintf("timed out after %s: %s", timeout, v.Message))
}

func judge(r Release, o observation) Verdict {
	app := o.app
	switch {
	case app == nil || app.UID != r.UID || app.DeletionTimestamp != nil:
		return fail("the Application was deleted", "get", "applications."+v1alpha1.GroupName)
	case app.Spec.Image != r.Image:
		return fail(fmt.Sprintf("image %s is superseded: spec.image is %s", r.Image, app.Spec.Image))
	case currentCondition(app, v1alpha1.ConditionReady) == nil:
		return Verdict{Message: fmt.Sprintf("waiting for the operator to observe generation %d", app.Generation)}
	case o.statusOutdated:
		return Verdict{Message: "waiting for the operator to update the status"}
	}
	if v := obstacle(r, o); v.Outcome == Failed {
		return v
	}
	for _, conditionType := range requiredConditions {
		c := meta.FindStatusCondition(app.Status.Conditions, conditionType)
		switch {
		case c == nil, conditionType == v1alpha1.ConditionReachable && r.AllowUnreachable,
			c.Status == metav1.ConditionTrue && c.ObservedGeneration == app.Generation:
		case c.Reason == v1alpha1.ReasonProgressDeadlineExceeded:
			return Verdict{Message: "ignoring a progress deadline that expired before this generation" + counts(o.deployment)}
		default:
			return Verdict{Message: c.Message + counts(o.deployment)}
		}
	}
	switch {
	case o.deployment != nil && !isComplete(o.deployment): // the status lags behind the Deployment
		return Verdict{Message: "waiting for the rollout of Deployment " + app.Name + counts(o.deployment)}
	case o.imageOwners != "":
		return Verdict{Outcome: Succeeded, Message: fmt.Sprintf("generation %d has rolled out, except for its image, which is yielded to %s",
			app.Generation, o.imageOwners)}
	}
	return Verdict{Outcome: Succeeded, Message: fmt.Sprintf("generation %d has rolled out with image %s%s",
		app.Generation, r.Image, counts(o.deployment))}
}

// obstacle returns a failure if the current generation cannot roll out without an action of a user.
func obstacle(r Release, o observation) Verdict {
	app := o.app
	ready, stalled := currentCondition(app, v1alpha1.ConditionReady), currentCondition(app, v1alpha1.ConditionStalled)
	isStalled, yields := stalled != nil && stalled.Status == metav1.ConditionTrue, app.Spec.ConflictPolicy == v1alpha1.ConflictYield
	resolve := []string{"application", "resolve", app.Name}
	switch {
	case app.Spec.Paused && !meta.IsStatusConditionTrue(app.Status.Conditions, v1alpha1.ConditionSynced):
		return fail("spec.paused is true, so the operator does not apply the spec",
			"patch", spec.Reference(app.Name), "--type=merge", `--patch={"spec":{"paused":false}}`)
	case isStalled && stalled.Reason == v1alpha1.ReasonFieldConflict:
		return fail(stalled.Reason+": "+stalled.Message, resolve...)
	case isStalled && stalled.Reason != v1alpha1.ReasonProgressDeadlineExceeded:
		return fail(stalled.Reason + ": " + stalled.Message)
	case ready.Reason == v1alpha1.ReasonInvalid:
		return fail(ready.Reason+": "+ready.Message, "edit", spec.Reference(app.Name))
	case o.imageOwners != "" && !yields:
		return fail(fmt.Sprintf("%s: the image of Deployment %s is owned by %s", v1alpha1.ReasonFieldConflict, app.Name, o.imageOwners), resolve...)
	case o.imageOwners != "" && !r.AllowYielded:
		return fail(fmt.Sprintf("the image is yielded to %s, so Deployment %s %s (--allow-yielded accepts that)", o.imageOwners, app.Name, liveImage(o)),
			"application", "take", app.Name, "--field="+desired.ImagePath(app).String())
	case o.deployment != nil && isHeldByPause(o.deployment):
		return fail(fmt.Sprintf("the rollout of Deployment %s is paused", app.Name), resume(o)...)
	case isStalled && !deadlinePredatesGeneration(o):
		return fail(stalled.Reason + ": " + stalled.Message)
	}
	return Verdict{}
}

func currentCondition(app *v1alpha1.Application, conditionType string) *metav1.Condition {
	if c := meta.FindStatusCondition(app.Status.Conditions, conditionType); c != nil && c.ObservedGeneration == app.Generation {
		return c
	}
	return nil
}

// deadlinePredatesGeneration reports whether the progress deadline had expired when the current generation was written
// or applied. The Deployment controller keeps that condition until it sees progress. A generation has no timestamp, so
// managedFields supply one.
func deadlinePredatesGeneration(o observation) bool {
	entries := managedfields.Recorded(o.app).Filter(func(e managedfields.Entry) bool {
		return managedfields.Holds(e.Fields, fieldpath.MakePathOrDie("spec"))
	})
	if o.deployment != nil {
		entries = append(entries, managedfields.Recorded(o.deployment).Filter(func(e managedfields.Entry) bool { return e.Name == v1alpha1.FieldManager })...)
	}
	var expired time.Time
	for _, c := range ptr.Deref(o.app.Status.DeploymentStatus, appsv1.DeploymentStatus{}).Conditions {
		if c.Type == appsv1.DeploymentProgressing {
			expired = c.LastUpdateTime.Time
		}
	}
	// Timestamps have whole seconds, and no deadline is shorter than one.
	return !expired.IsZero() && slices.ContainsFunc(entries, func(e managedfields.Entry) bool { return e.Time != nil && !expired.After(e.Time.Time) })
}

func isComplete(d *appsv1.Deployment) bool {
	return d.Status.ObservedGeneration >= d.Generation && d.Status.UpdatedReplicas >= ptr.Deref(d.Spec.Replicas, 1) &&
		d.Status.Replicas <= d.Status.UpdatedReplicas && d.Status.AvailableReplicas >= d.Status.UpdatedReplicas
}

// isHeldByPause reports whether a pause blocks a Deployment's rollout: old pods remain, or no pod has the current
// template. A pause does not prevent scaling.
func isHeldByPause(d *appsv1.Deployment) bool {
	return d.Spec.Paused && d.Status.ObservedGeneration >= d.Generation && ptr.Deref(d.Spec.Replicas, 1) > 0 &&
		(d.Status.Replicas > d.Status.UpdatedReplicas || d.Status.UpdatedReplicas == 0)
}

// resume returns the kubectl arguments that unpause a Deployment. If spec.deployment sets the pause, they edit the
// Application, because the operator would pause the Deployment again.
func resume(o observation) []string {
	if managedfields.Recorded(o.deployment).Fields(managedfields.Applier(v1alpha1.FieldManager)).Has(fieldpath.MakePathOrDie("spec", "paused")) {
		return []string{"patch", spec.Reference(o.app.Name), "--type=json", `--patch=[{"op":"remove","path":"/spec/deployment/spec/paused"}]`}
	}
	return []string{"rollout", "resume", "deployment/" + o.app.Name}
}

func counts(d *appsv1.Deployment) string {
	if d == nil || d.Status.ObservedGeneration < d.Generation {
		return ""
	}
	return fmt.Sprintf(" (%d of %d replicas updated, %d available)", d.Status.UpdatedReplicas, ptr.Deref(d.Spec.Replicas, 1), d.Status.AvailableReplicas)
}

func liveImage(o observation) string {
	image := ""
	if o.deployment != nil {
		image = imageOf(&o.deployment.Spec.Template.Spec, o.app)
	}
	return fmt.Sprintf("runs %s instead of %s", cmp.Or(image, "another image"), o.app.Spec.Image)
}
