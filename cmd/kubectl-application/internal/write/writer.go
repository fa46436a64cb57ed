package write

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/redact"
)

// Writer changes a cluster for one run of a command.
type Writer struct {
	factory *cli.Factory
	client  *kube.Client
	// sender sends the writes. With --dry-run, it is a dry-run client.
	sender  client.Writer
	options cli.WriteOptions
	// patched holds the running job's successful patches, whose Events are recorded when the job ends.
	patched []*patch
	// incomplete is set if admission has reverted part of a spec patch. The running job continues, and returns this
	// error at its end.
	incomplete error
	// user caches the user's name for Events.
	user string
}

// New returns a writer that obeys the command's --yes and --dry-run.
func New(factory *cli.Factory, c *kube.Client, options cli.WriteOptions) *Writer {
	w := &Writer{factory: factory, client: c, sender: c, options: options}
	if options.IsDryRun() {
		w.sender = client.NewDryRunClient(c)
	}
	return w
}

// ErrCancelled means that the user did not confirm the preview.
var ErrCancelled = errors.New("cancelled, nothing was changed")

// Job is the work for one Application or object.
type Job struct {
	Name string
	// Send sends the job's requests. It is nil if there is nothing to change.
	Send func(context.Context) error
	// Err is the reason why the job could not be planned or sent.
	Err error
}

// Flow is the work of a command whose preview has been printed.
type Flow struct {
	Jobs []*Job
	// IsConfirmed skips the confirmation, because the user has already agreed, for example in the prompts of the resolve
	// command.
	IsConfirmed bool
	// Begin, if set, runs between the confirmation and the first job.
	Begin func(context.Context)
	// Progress, if set, is called after each job that was sent, with a label such as "[2/5]". A failed job then does not stop the others.
	Progress func(label string, job *Job)
}

// Run asks once for confirmation, and sends the jobs in order. It does not ask if no job has work, or in a dry run. In
// a client dry run, it sends nothing.
func (w *Writer) Run(ctx context.Context, flow Flow) error {
	pending := slices.DeleteFunc(slices.Clone(flow.Jobs), func(job *Job) bool { return job.Send == nil || job.Err != nil })
	if len(pending) == 0 || w.options.DryRun == cli.DryRunClient {
		return nil
	}
	if !flow.IsConfirmed && !w.options.Yes && !w.options.IsDryRun() && !w.factory.Confirm(ctx) {
		return fmt.Errorf("%w; --yes skips the question", ErrCancelled)
	}
	if flow.Begin != nil {
		flow.Begin(ctx)
	}
	for n, job := range pending {
		job.Err = w.runJob(ctx, job)
		if flow.Progress == nil {
			if job.Err != nil {
				return job.Err
			}
			continue
		}
		flow.Progress(fmt.Sprintf("[%d/%d]", n+1, len(pending)), job)
		if ctx.Err() != nil {
			return fmt.Errorf("interrupted after %d of %d Applications: repeat the command to finish", n+1, len(pending))
		}
	}
	return nil
}

// runJob sends a job and then records its Events. The Events come last, so that they do not delay the patches of an
// interrupted command.
func (w *Writer) runJob(ctx context.Context, job *Job) error {
	err := job.Send(ctx)
	err = errors.Join(err, w.incomplete)
	for _, p := range w.patched {
		w.record(context.WithoutCancel(ctx), p.event, p.live)
	}
	w.patched, w.incomplete = nil, nil
	return err
}

// RunBatch is Run for many Applications. It prints a line for each job that it sends and a total, and returns an error
// if any job has failed. The word done is printed for each successful job, and the word changed labels their count in
// the total.
func (w *Writer) RunBatch(ctx context.Context, jobs []*Job, done, changed string) error {
	progress := func(label string, job *Job) {
		result := done
		if job.Err != nil {
			result = w.failure(job.Err)
		}
		w.Println(label + " " + job.Name + ": " + result)
	}
	if err := w.Run(ctx, Flow{Jobs: jobs, Progress: progress}); err != nil {
		return err
	}
	sent, failed := 0, 0
	for _, job := range jobs {
		if job.Err != nil {
			failed++
		} else if job.Send != nil {
			sent++
		}
	}
	w.Println(fmt.Sprintf("Total: %d %s, %d unchanged, %d failed.", sent, changed, len(jobs)-sent-failed, failed))
	if failed > 0 {
		return errors.New("some Applications failed, as shown above: correct the cause and repeat the command")
	}
	return nil
}

// Println prints one escaped line to the standard output. It wraps only in a terminal, because scripts read one result from each line.
func (w *Writer) Println(line string) { w.factory.Screen().UnwrappedInPipe().Text(line) }

func (w *Writer) warn(format string, args ...any) {
	w.factory.ErrScreen().Warnf(format, args...)
}

// failure describes a failed job on the standard output.
func (w *Writer) failure(err error) string {
	if w.factory.HidesDenials() {
		return "failed: " + redact.Denial(err.Error())
	}
	return "failed: " + err.Error()
}
