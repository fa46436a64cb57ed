package write

import (
	"context"
	"fmt"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/rollback"
)

// Rollback restores the spec, and then drops the one-time claims that would block it. It reports whether these claims are gone.
func (w *Writer) Rollback(ctx context.Context, p *rollback.Plan) (claimsDropped bool, err error) {
	ctx = context.WithoutCancel(ctx) // an interruption after the spec patch could leave the rollout blocked
	err = w.planAndSend(ctx, func(ctx context.Context) (*patch, error) {
		live, err := w.reread(ctx, p.State.Application)
		if err != nil {
			return nil, err
		}
		edited, err := p.Edit(live)
		note := fmt.Sprintf("rolled Application %s back to revision %d", live.GetName(), p.Revision())
		return &patch{
			live: live, edited: edited, recipients: rollback.Recipient,
			event: &event{regarding: live, action: "Rollback", reason: "RolledBack", note: note, isOptional: true},
		}, err
	})
	if err != nil || len(p.OneTime) == 0 || w.options.IsDryRun() {
		return err == nil, err
	}
	if err := w.rewrite(ctx, p.Deployment(), p.DropOneTimeClaims); err != nil {
		w.warn("cannot drop the one-time claims on Deployment %s: %v", p.State.App.Name, err)
		return false, nil
	}
	return true, nil
}
