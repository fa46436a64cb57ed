package planner

import (
	"fmt"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	apimanagedfields "k8s.io/apimachinery/pkg/util/managedfields"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/managedfields"
	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Plan lists the applies that take a live object to its desired state. It is valid for one resourceVersion of that object.
type Plan struct {
	// Desired and Live are the inputs. Live is nil if the object does not exist.
	Desired *ownership.Intent
	Live    ownership.Object
	// Target is Desired without the fields that are yielded to other managers.
	Target *ownership.Intent
	// Steps are the applies to send, in order, each under its own manager. There are none if Live matches Target or the plan is blocked.
	Steps []*ownership.Intent
	// Conflicts are the conflicting fields with their owners, sorted. Unless the plan is blocked, they are yielded.
	Conflicts []ownership.Conflict
	// Blocked is set if no apply may be sent. The planner blocks a plan only for its conflicts, but a caller may block one without any.
	Blocked bool
	// Difference is the difference between Live and Target.
	Difference ownership.Difference
	// Fits is set if Live matches Target, and the lists in its spec have no items beyond the desired ones.
	Fits bool

	// start is the count that replaces a zero which the plan would hand over, or 0. See KeepReplicas.
	start int32
	// immediate, keepStructs and wasScaledToZero repeat those Options.
	immediate       *ImmediateApply
	keepStructs     bool
	wasScaledToZero bool
	// ownersUnknown is set if the API server has to decide, because the ownership of Live is unknown.
	ownersUnknown bool
	// isSingleDryRun is set if the only step is a dry run that stands in for several.
	isSingleDryRun bool
}

// Options are the inputs of a plan besides the two objects.
type Options struct {
	// Types has the schema of the kind.
	Types apimanagedfields.TypeConverter
	// Yield omits conflicting fields and applies the rest.
	Yield bool
	// Known are the exclusions that Diagnose derived from rejected applies.
	Known []Exclusion
	// KeepStructs keeps a struct of a pod template that the intent empties, whereas a plain apply drops it.
	KeepStructs bool
	// WasScaledToZero is set if the caller's last plan had a conflict with managedfields.ScaledToZero.
	WasScaledToZero bool
	// ImmediateApply is set if the plan is for a single call of package ssa, which sends it at once.
	ImmediateApply *ImmediateApply
}

// New plans the applies from live, which is nil if the object does not exist, to desired. It fails if live does not fit the kind's schema.
func New(desired *ownership.Intent, live ownership.Object, o Options) (*Plan, error) {
	plan := &Plan{
		Desired: desired, Live: live, Target: desired,
		immediate: o.ImmediateApply, keepStructs: o.KeepStructs, wasScaledToZero: o.WasScaledToZero,
	}
	plan.ownersUnknown = o.ImmediateApply != nil && live != nil && !showsOwnership(live, desired.Manager())
	return plan, plan.compute(o)
}

// Replan plans again for the desired state of an earlier plan, from a later version of the live object.
func Replan(earlier *Plan, live ownership.Object, o Options) (*Plan, error) {
	o.ImmediateApply = earlier.immediate
	o.KeepStructs = earlier.keepStructs
	o.WasScaledToZero = earlier.wasScaledToZero
	plan, err := New(earlier.Desired, live, o)
	if err != nil {
		return plan, err
	}
	plan.start = earlier.start
	plan.Steps, err = startFromZero(o.Types, plan.Steps, plan.start)
	return plan, err
}

// compute fills the plan for its current Target. It starts again whenever it has narrowed the Target.
func (p *Plan) compute(o Options) (err error) {
	if p.Live == nil {
		p.Steps = []*ownership.Intent{p.Target}
		p.Difference, err = p.Target.Compare(nil)
		return err
	}
	if p.ownersUnknown {
		return p.leaveToServer(o)
	}
	if len(o.Known) == 0 {
		isFilled := p.takeShortcut()
		if !isFilled && !o.Yield {
			isFilled = p.blockOnTakenFields()
		}
		if isFilled {
			return nil
		}
	}
	return p.computeByMerge(o)
}

// computeByMerge fills the plan for an existing object by predicting the API server's merge.
func (p *Plan) computeByMerge(o Options) error {
	narrowed, err := p.Target.YieldDefaults(p.Live)
	if err == nil {
		narrowed, err = withLiveIPFamilies(narrowed, p.Live)
	}
	if err != nil || narrowed != p.Target {
		return p.restart(narrowed, o, err)
	}
	p.Difference, err = p.Target.Compare(p.Live)
	if err != nil {
		return err
	}
	state, err := observe(p.Target, p.Live, o)
	if err != nil {
		return err
	}
	if p.Difference.Empty() && p.Difference.Omitted.Empty() && len(o.Known) == 0 {
		return state.addSteps(p, nil)
	}
	// An empty string that another manager also owns is no conflict, but the API server would report one.
	narrowed, err = p.Target.WithoutOmitted(p.Live)
	if err != nil || narrowed != p.Target {
		return p.restart(narrowed, o, err)
	}
	exclusions, err := state.addConflicts(p)
	if err != nil {
		return err
	}
	if len(p.Conflicts) > 0 {
		p.Blocked = !o.Yield || slices.ContainsFunc(p.Conflicts, p.cannotYield)
		if p.Blocked {
			return nil
		}
		if err := state.yield(p, exclusions); err != nil {
			return err
		}
	}
	return state.addSteps(p, exclusions)
}

func (p *Plan) restart(target *ownership.Intent, o Options, err error) error {
	if err != nil {
		return err
	}
	p.Target = target
	return p.compute(o)
}

// addConflicts fills the plan's conflicts, and returns the exclusions of the remaining fields. A field of the hand-over manager is no
// conflict, because the plan releases it.
func (s *liveState) addConflicts(plan *Plan) ([]Exclusion, error) {
	intent := plan.Target
	merged, direct, err := intent.Merge(s.live)
	if err != nil {
		return nil, fmt.Errorf("predicting the apply: %w", err)
	}
	direct = append(direct, s.scaledToZero(intent, plan.wasScaledToZero)...)
	if len(direct) > 0 {
		intent, err = intent.Without(direct)
		if err != nil {
			return nil, err
		}
		merged, _, err = intent.Merge(s.live)
		if err != nil {
			return nil, fmt.Errorf("predicting the apply: %w", err)
		}
	}
	exclusions := s.known
	if merged != nil { // otherwise the API server rejects the apply, and the caller plans again
		exclusions = s.exclusions(intent, merged)
	}
	type claim struct {
		field string
		owner managedfields.Manager
	}
	listed := map[claim]bool{}
	for _, c := range direct {
		listed[claim{c.Field, c.Owner()}] = true
		if c.Owner() != s.handover {
			plan.Conflicts = append(plan.Conflicts, c)
		}
	}
	for _, e := range exclusions {
		for _, c := range e.conflicts {
			if !listed[claim{c.Field, c.Owner()}] { // a discriminator may be a direct conflict, too
				plan.Conflicts = append(plan.Conflicts, c)
			}
		}
	}
	plan.Conflicts = ownership.SortConflicts(plan.Conflicts)
	return exclusions, nil
}

var ownerReferencesPath = fieldpath.MakePathOrDie("metadata", "ownerReferences")

// cannotYield reports whether omitting a field would defeat the apply: the old container would keep running, or an adopted object would
// stay without its controller. A field without a Path cannot be omitted.
func (p *Plan) cannotYield(c ownership.Conflict) bool {
	if c.Path == nil || c.IsFirm() {
		return true
	}
	return managedfields.IsWithin(c.Path, ownerReferencesPath) && metav1.GetControllerOfNoCopy(p.Live) == nil
}

// yield removes the conflicting fields from the plan's Target.
func (s *liveState) yield(plan *Plan, exclusions []Exclusion) (err error) {
	plan.Target, err = plan.Target.Without(plan.Conflicts)
	if err != nil {
		return err
	}
	plan.Target, err = s.withoutExcluded(plan.Target, exclusions)
	if err != nil {
		return err
	}
	plan.Difference, err = plan.Target.Compare(s.live)
	return err
}

// addSteps fills the plan's steps for a Target without conflicts.
func (s *liveState) addSteps(plan *Plan, exclusions []Exclusion) error {
	target := plan.Target
	claimed := unownedExclusions(target, exclusions).Union(s.accountFieldsToClaim(target)).Union(s.reclaimedReplicas(target))
	claim, err := s.claimSteps(claimed)
	if err != nil {
		return fmt.Errorf("planning the claim of unowned fields: %w", err)
	}
	handover, err := s.handoverSteps(target)
	if err != nil {
		return fmt.Errorf("planning the hand-over: %w", err)
	}
	emptying, err := s.emptyingSteps(plan)
	if err != nil {
		return fmt.Errorf("planning the emptied structs: %w", err)
	}
	plan.Steps = slices.Concat(claim, handover, emptying)
	if !plan.Difference.Empty() {
		plan.Steps = append(plan.Steps, target)
	}
	if len(plan.Steps) > 1 && plan.immediate != nil && plan.immediate.DryRun {
		if len(handover) > 0 {
			claimed.Insert(replicasPath)
		}
		return plan.useSingleDryRun(claimed)
	}

	// This step already has the whole effect of the plan, so it also serves as its dry run.
	deriving, err := s.policyTypesSteps(target)
	if err != nil {
		return fmt.Errorf("planning the policy types: %w", err)
	}
	if len(deriving) > 0 {
		plan.Steps = slices.Concat(claim, deriving, []*ownership.Intent{target})
	}
	return nil
}
