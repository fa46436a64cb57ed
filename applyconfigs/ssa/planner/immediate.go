package planner

import (
	"fmt"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/applyconfigs/ownership"
)

// Package ssa exports Plan, so the accessors in this package are functions: a method would become public API.

// ImmediateApply describes a call that plans and applies at once. Its caller does not inspect the plan, and may have read
// the live object through any client. So the plan does not take missing managedFields for cleared ones, and leaves the
// verdict to the API server.
type ImmediateApply struct {
	// Given is the caller's live object, even if it is empty. It may be nil.
	Given ownership.Object
	// DryRun limits the plan to one step.
	DryRun bool
}

// GivenObject returns an object of the Go type that the caller of a plan uses, or nil if that type is unknown.
func GivenObject(p *Plan) ownership.Object {
	if p.Live == nil && p.immediate != nil {
		return p.immediate.Given
	}
	return p.Live
}

// MayBeFake reports whether the client of a plan may be controller-runtime's fake client. That client sets no UID, but a test can.
func MayBeFake(p *Plan) bool { return p.immediate != nil || p.Live == nil || p.Live.GetUID() == "" }

// IsSingleDryRun reports whether the only step of a plan is a dry run that stands in for several steps, which would change the object.
func IsSingleDryRun(p *Plan) bool { return p.isSingleDryRun }

// useSingleDryRun replaces the steps by one, because a dry run cannot build on an earlier one. That step is the Target,
// except that the fields which the earlier steps prepare keep their live values.
func (p *Plan) useSingleDryRun(prepared *fieldpath.Set) error {
	step, err := p.Target.WithoutFields(prepared)
	if err == nil {
		step, err = step.WithLive(p.Live, prepared)
	}
	if err != nil {
		return fmt.Errorf("planning the dry run: %w", err)
	}
	p.Steps, p.isSingleDryRun = []*ownership.Intent{step}, true
	return nil
}
