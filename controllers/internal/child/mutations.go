package child

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// A mutating webhook need not give the same result twice: one that pins image tags to digests picks another image after the tag was pushed
// again. Applying the spec's value again would then replace all pods, so the operator keeps the value that admission chose.

// recheckInterval is the time after which a mutation is checked again. Removing a webhook causes no event.
const recheckInterval = time.Hour

// absent is the suffix of a recorded mutation that removed the field.
const absent = " <nil>"

var templatePath = fieldpath.MakePathOrDie("spec", "template")

// mutationsOf returns the desired and the live value of each changed field.
func mutationsOf(intent *ownership.Intent, live client.Object, difference ownership.Difference) (map[string]string, error) {
	if difference.Changed.Empty() {
		return noMutations, nil
	}
	valueAt, err := intent.LiveValues(live)
	if err != nil {
		return nil, err
	}
	mutations := map[string]string{}
	difference.Changed.Iterate(func(path fieldpath.Path) {
		wanted, _ := intent.Value(path)
		value, _ := valueAt(path)
		mutations[path.String()] = fmt.Sprint(wanted, " ", value)
	})
	return mutations, nil
}

var noMutations = map[string]string{}

// rememberMutations records the fields that admission has changed in a child that is in sync.
func (s *Set) rememberMutations(c *child) (err error) {
	c.mem.mutations, err = mutationsOf(c.result.Intent, c.live, *c.result.Mutated)
	c.mem.mutatedSpec = ""
	if len(c.mem.mutations) > 0 {
		c.mem.mutatedSpec = s.want.unscaled.short()
	}
	return err
}

// matchMutations compares the difference of a plan with the known mutations. It returns the fields of the pod template that keep their live
// values, and whether the mutations are the whole difference. No field is kept if a new spec replaces the pods anyway.
func (s *Set) matchMutations(c *child) (preserve *fieldpath.Set, onlyMutated bool, err error) {
	isKnownUnmutated := c.mem.mutations != nil && len(c.mem.mutations) == 0
	if c.live == nil || isKnownUnmutated {
		return nil, false, nil
	}
	difference := c.plan.Difference
	current, err := mutationsOf(c.plan.Target, c.live, difference)
	if err != nil {
		return nil, false, err
	}
	if c.mem.mutations == nil {
		s.recoverMutations(c, difference, current)
	}
	if len(c.plan.Steps) == 1 && difference.OfValuesAlone() && maps.Equal(c.mem.mutations, current) {
		return nil, true, nil
	}

	// Preserve the fields of the pod template that admission has mutated as before.
	preserve = fieldpath.NewSet()
	difference.Changed.Difference(difference.Missing).Iterate(func(path fieldpath.Path) {
		if field := path.String(); managedfields.IsWithin(path, templatePath) && c.mem.mutations[field] == current[field] {
			preserve.Insert(path.Copy())
		}
	})
	difference.Changed = difference.Changed.Difference(preserve)
	if preserve.Empty() {
		return nil, false, nil
	}
	isNewSpec := c.mem.mutatedSpec != s.want.unscaled.short()
	if isNewSpec && reach.ChangesPods(difference) {
		return nil, false, nil
	}
	return preserve, false, nil
}

// recoverMutations restores the mutations from the status after a restart. status.mutationDigest covers those of the pod template. If the
// status says that this spec was applied, all other differences are mutations, too.
func (s *Set) recoverMutations(c *child, difference ownership.Difference, current map[string]string) {
	spec, digest, recorded := strings.Cut(s.app.Status.MutationDigest, "-")
	recorded = recorded && c.ID == desired.DeploymentID
	switch {
	case recorded && digest != digestOfMutations(inPodTemplate(current)):
		// The pod template differs in another way than the status has recorded, so the mutations stay unknown.
	case reportedSync(s.app).Status == metav1.ConditionTrue && difference.OfValuesAlone():
		c.mem.mutations = current
		c.mem.mutatedSpec = s.want.unscaled.short()
	case recorded:
		c.mem.mutations = inPodTemplate(current)
		c.mem.mutatedSpec = spec
	}
}

// applyIfUnmutated handles a child that differs only by known mutations. It applies the spec only if a dry run shows
// that admission now leaves at least one of those fields unchanged, and mutates no field to a new value.
func (s *Set) applyIfUnmutated(ctx context.Context, c *child, options ssa.Options) error {
	if s.app.Spec.Paused {
		return s.conclude(c, ssa.Result{Action: ssa.Unchanged, Object: c.live, Conflicts: c.plan.Conflicts, Remaining: c.plan.Difference})
	}
	accepted := false
	err := s.admit(pace.Deferrable, c)
	if err == nil {
		accepted, err = s.acceptsSpec(ctx, c)
	}
	if err != nil && !errors.As(err, new(*pace.ThrottledError)) {
		return err
	}
	if !accepted {
		c.plan.Steps, c.sent = nil, false
	}
	return s.execute(ctx, c, options)
}

// acceptsSpec sends a dry run, and reports whether admission now mutates fewer fields, and none to a new value.
func (s *Set) acceptsSpec(ctx context.Context, c *child) (bool, error) {
	if err := s.confirm(ctx, c); err != nil {
		return false, err
	}
	result, err := s.Applier.Execute(ctx, c.plan, ssa.Options{OnConflict: s.policy(), Memo: &ssa.Memo{}, DryRun: true})
	switch {
	case apierrors.IsBadRequest(err), err != nil && outcome.Classify(err) == outcome.FailureForbidden:
		return false, nil // a denial, or a webhook that does not support dry runs, leaves the child as it is
	case err != nil, result.Action == ssa.Blocked: // the real apply reports the conflict
		return true, err
	}
	mutations, err := mutationsOf(c.plan.Target, result.Object, result.Remaining)
	for field, values := range mutations {
		if c.mem.mutations[field] != values {
			return false, err
		}
	}
	return len(mutations) < len(c.mem.mutations), err
}

func isMutated(difference *ownership.Difference) bool {
	if difference == nil {
		return false
	}
	return !difference.Changed.Empty() || !difference.Reordered.Empty()
}

// scheduleRecheck schedules the next check of a mutated child. After an update the check is due at once, because the
// API server drops some fields when the type of a Service changes, and rejects them only in the next apply.
func (s *Set) scheduleRecheck(c *child) {
	if !isMutated(c.result.Mutated) || s.app.Spec.Paused || !c.recheckAt.IsZero() {
		return
	}
	now, retry := s.Clock.Now(), &c.mem.retry
	c.recheckAt = retry.At()
	if c.result.Outcome == outcome.Configured {
		c.recheckAt = now
	} else if retry.Err() != nil || !c.recheckAt.After(now) {
		c.recheckAt = now.Add(pace.Jitter(recheckInterval))
	}
}

func (s *Set) isRecheckDue(c *child, known ssa.Result) bool {
	if !isMutated(&known.Remaining) || s.app.Spec.Paused {
		return false
	}
	return c.mem.retry.Err() != nil || c.mem.retry.IsDue(s.Clock.Now())
}

// MutationDigest returns the value of status.mutationDigest: the digests of the spec and of the mutations of its pod template.
func (s *Set) MutationDigest() string {
	c := s.byID(desired.DeploymentID)
	switch podMutations := inPodTemplate(c.mem.mutations); {
	case c.result.Live == nil && !c.result.ReadFailed:
		return ""
	case c.mem.mutations == nil || c.result.ReadFailed:
		return s.app.Status.MutationDigest
	case len(podMutations) > 0:
		return c.mem.mutatedSpec + "-" + digestOfMutations(podMutations)
	default:
		return ""
	}
}

// inPodTemplate returns the mutations that set a value in the pod template. It omits removed fields, because another
// client could also have removed them.
func inPodTemplate(mutations map[string]string) map[string]string {
	podMutations := maps.Clone(mutations)
	maps.DeleteFunc(podMutations, func(field, values string) bool {
		return !strings.HasPrefix(field, templatePath.String()+".") || strings.HasSuffix(values, absent)
	})
	return podMutations
}

func digestOfMutations(mutations map[string]string) string {
	return Digest(sha256.Sum256([]byte(fmt.Sprint(mutations)))).short() // Sprint sorts the keys
}

// reportedSync returns the stored condition Synced if it refers to the current generation, and the zero value otherwise.
func reportedSync(app *v1alpha1.Application) metav1.Condition {
	if synced := meta.FindStatusCondition(app.Status.Conditions, v1alpha1.ConditionSynced); synced != nil &&
		synced.ObservedGeneration == app.Generation {
		return *synced
	}
	return metav1.Condition{}
}
