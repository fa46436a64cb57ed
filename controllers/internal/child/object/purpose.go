package object

import (
	"context"

	"mycompany.io/application-operator/controllers/internal/ratelimit"
)

// Purpose says why a child is written.
type Purpose string

// The purposes of writes.
const (
	ApplySpec        Purpose = "ApplySpec"
	RecheckMutations Purpose = "RecheckMutations"
	EndRetiredClaims Purpose = "EndRetiredClaims"
	EndOneTimeClaims Purpose = "EndOneTimeClaims"
	PinAutoscaler    Purpose = "PinAutoscaler"
	FollowPods       Purpose = "FollowPods"
	Prune            Purpose = "Prune"
	Orphan           Purpose = "Orphan"
)

// rule describes the checks for one purpose. By default, a write waits for the back-off, and is charged as ratelimit.Required.
type rule struct {
	confirm      confirmMode
	priority     ratelimit.Priority
	skipsBackOff bool
}

var rules = map[Purpose]rule{
	ApplySpec:        {confirm: ifInDoubt},
	RecheckMutations: {confirm: ifInDoubt, priority: ratelimit.Deferrable},
	EndRetiredClaims: {confirm: never},
	// The cached spec may have the value of a hotfix while the current spec does not. The hotfix would then lose its claim.
	EndOneTimeClaims: {confirm: beforeCharge},
	PinAutoscaler:    {confirm: never},
	// The back-off belongs to the rejected apply of the spec.
	FollowPods: {confirm: never, skipsBackOff: true},
	// A Service that is deleted by mistake loses its address.
	Prune: {confirm: always},
	// An Application that is being deleted never counts as current.
	Orphan: {confirm: never},
}

// Writer allows one write to a child, with the requests that prepare it.
type Writer struct {
	client  *Client
	purpose Purpose
	// hasApplied is set after the first apply request. Each further one is charged.
	hasApplied bool
}

// BeginWrite checks the back-off, charges the write budget, and confirms that the cached Application is current, as far as the rule for
// the purpose asks. toDryRun are the later children whose dry runs precede the write.
func (c *Client) BeginWrite(ctx context.Context, purpose Purpose, toDryRun ...*Client) (*Writer, error) {
	r := rules[purpose]
	if r.confirm == beforeCharge {
		if err := c.checkCurrent(ctx, c.config.APIReader); err != nil {
			return nil, err
		}
	}
	if err := c.charge(r, toDryRun); err != nil {
		return nil, err
	}

	var err error
	switch r.confirm {
	case always:
		err = c.checkCurrent(ctx, c.config.APIReader)
	case ifInDoubt:
		err = c.confirmIfInDoubt(ctx)
	}
	if err != nil {
		return nil, err
	}
	return &Writer{client: c, purpose: purpose}, nil
}

// chargeApply charges each apply request except the first, for which the writer has paid.
func (p *Writer) chargeApply(context.Context) error {
	if p.hasApplied {
		return p.client.spend(ratelimit.Required)
	}
	p.hasApplied = true
	return nil
}
