package write

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"mycompany.io/application-operator/applyconfigs/fieldmanager"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
)

// finishKeep moves the claims on kept fields. The keep command succeeds without that, so a failure is only a warning,
// and the view prints the remaining step.
func (c *Reassigner) finishKeep(ctx context.Context, plan *reassign.Plan, change *reassign.Change) error {
	err := c.moveKeptClaims(ctx, plan, change)
	if err == nil || ctx.Err() != nil {
		return err
	}
	change.Failed = true
	c.writer.warn("the claims on %s were not changed: %v", change.Child.Reference(), err)
	return nil
}

func (c *Reassigner) moveKeptClaims(ctx context.Context, plan *reassign.Plan, change *reassign.Change) error {
	w, replan := c.writer, c.replanner(plan, change)
	if w.options.IsDryRun() {
		return w.send(ctx, patchOf(change), replan)
	}
	if to, _ := change.MovesTo(); to == fieldmanager.Operator {
		if err := awaitOperator(ctx, w.client, change.Child.App.Name); err != nil {
			return err
		}
	}
	return w.planAndSend(ctx, replan) // the operator has applied the new spec since the preview
}

// operatorTimeout is how long a command waits for the operator to observe a spec.
const operatorTimeout = 10 * time.Second

// awaitOperator waits until the operator has observed the current spec. Until then, only the other manager's claim
// protects a kept value: if that claim went first, the operator would restore the value of the old spec.
func awaitOperator(ctx context.Context, c *kube.Client, name string) error {
	var generation int64
	//nolint:forbidigo // a watch would need an additional permission
	err := wait.PollUntilContextTimeout(ctx, 100*time.Millisecond, operatorTimeout, true, func(context.Context) (bool, error) {
		app, _, err := c.Application(ctx, name)
		if err != nil {
			return false, err
		}
		if generation == 0 {
			generation = app.Generation
		}
		return app.Status.ObservedGeneration >= generation, nil
	})
	if wait.Interrupted(err) && ctx.Err() == nil {
		return fmt.Errorf("the operator has not observed the spec within %s", operatorTimeout)
	}
	return err
}
