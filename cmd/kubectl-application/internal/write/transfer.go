package write

import (
	"context"
	"errors"
	"fmt"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/reassign"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/words"
)

// TransferJob returns the job for a previewed transfer. If the object has changed since, the job calls replan, and
// continues only if the new transfer is the same.
func (w *Writer) TransferJob(previewed *reassign.Transfer, replan func(context.Context) (*reassign.Transfer, error)) *Job {
	job := &Job{Name: w.client.Reference(previewed.Live)}
	if previewed.ManagedFields == nil {
		return job
	}
	count := words.Count(len(previewed.Fields()), "field")
	patchOf := func(t *reassign.Transfer) *patch {
		// The note counts the fields, because their paths would reveal the keys of a Secret.
		note := fmt.Sprintf("transferred %s of %s %s from %q to %q", count, t.Live.GetKind(), t.Live.GetName(), t.From, t.To.Name)
		return &patch{
			live: t.Live, managedFields: t.ManagedFields,
			event: &event{regarding: t.Live, action: "Transfer", reason: "FieldTransferred", note: note, isOptional: true},
		}
	}
	job.Send = func(ctx context.Context) error {
		err := w.send(ctx, patchOf(previewed), func(ctx context.Context) (*patch, error) {
			current, err := replan(ctx)
			if err != nil || !current.SameAs(previewed) {
				return nil, errors.New("its owners have changed since the preview, so it was not patched: repeat the command")
			}
			return patchOf(current), nil
		})
		switch {
		case err != nil:
			return fmt.Errorf("%s: %w", job.Name, err)
		case w.options.IsDryRun():
			w.Println(job.Name + ": " + count + " would be transferred (server dry run)")
		default:
			w.Println(job.Name + ": " + count + " transferred")
		}
		return nil
	}
	return job
}
