package write

import (
	"context"
	"errors"
	"fmt"
	"regexp"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/release/rollback"
	"mycompany.io/application-operator/controllers/decode"
)

// Rollback drops the one-time claims that would block a rollback, and restores the spec. It reports whether these claims are gone.
func (w *Writer) Rollback(ctx context.Context, p *rollback.Plan) (claimsDropped bool, err error) {
	ctx = context.WithoutCancel(ctx) // the two patches belong together
	plan := func(ctx context.Context) (*patch, error) {
		live, err := w.reread(ctx, p.State.Application)
		if err != nil {
			return nil, err
		}
		edited, err := p.Edit(live)
		if err == nil {
			err = checkKeepsUnread(live, edited)
		}
		note := fmt.Sprintf("rolled Application %s back to revision %d", live.GetName(), p.Revision())
		return &patch{
			live: live, edited: edited, recipients: rollback.Recipient,
			event: &event{regarding: live, action: "Rollback", reason: "RolledBack", note: note, isOptional: true},
		}, err
	}
	first, err := plan(ctx)
	if err != nil {
		return false, err
	}
	// The claims go first. Otherwise the operator could release a field that has left the spec, and the claim would keep it.
	claimsDropped = true
	if len(p.OneTime) > 0 && !w.options.IsDryRun() {
		if err := w.rewrite(ctx, p.Deployment(), p.DropOneTimeClaims); err != nil {
			w.warn("cannot drop the one-time claims on Deployment %s, so their fields keep their values: %v", p.State.App.Name, err)
			claimsDropped = false
		}
	}
	return claimsDropped, w.send(ctx, first, plan)
}

var listIndex = regexp.MustCompile(`\[\d+\]`)

// checkKeepsUnread fails if an edit of an Application removes a field that the plugin does not know, as when it replaces the
// list or the probe that has the field. The edit may move a list item.
func checkKeepsUnread(live, edited *unstructured.Unstructured) error {
	_, before, beforeErr := decode.Unstructured(live)
	_, after, afterErr := decode.Unstructured(edited)
	if err := errors.Join(beforeErr, afterErr); err != nil {
		return err
	}
	kept := map[string]int{}
	for _, field := range after {
		kept[listIndex.ReplaceAllString(field.Path, "[]")]++
	}
	var lost decode.Unread
	for _, field := range before {
		path := listIndex.ReplaceAllString(field.Path, "[]")
		kept[path]--
		if kept[path] < 0 {
			lost = append(lost, field)
		}
	}
	if len(lost) > 0 {
		return fmt.Errorf("the spec of Application %s was not changed, because it would lose a field: %s", live.GetName(), lost.Explain("plugin"))
	}
	return nil
}
