package write

import (
	"bytes"
	"context"
	"errors"
	"io"
	"strings"
	"testing"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/cli"
)

func TestRunAsksForConfirmation(t *testing.T) {
	never, stop := io.Pipe()
	defer stop.Close()
	for name, tc := range map[string]struct {
		in          io.Reader
		interrupted bool
		options     cli.WriteOptions
		wantSent    bool
		want        error
	}{
		"the reply y":      {in: strings.NewReader("y\n"), wantSent: true},
		"the reply YES":    {in: strings.NewReader(" YES \n"), wantSent: true},
		"the reply n":      {in: strings.NewReader("n\n"), want: ErrCancelled},
		"an empty reply":   {in: strings.NewReader("\n"), want: ErrCancelled},
		"no input":         {in: strings.NewReader(""), want: ErrCancelled},
		"an interrupt":     {in: never, interrupted: true, want: ErrCancelled},
		"--yes":            {in: never, options: cli.WriteOptions{Yes: true}, wantSent: true},
		"a client dry run": {in: never, options: cli.WriteOptions{DryRun: cli.DryRunClient}},
		"a server dry run": {in: never, options: cli.WriteOptions{DryRun: cli.DryRunServer}, wantSent: true},
	} {
		ctx, interrupt := context.WithCancel(t.Context())
		if tc.interrupted {
			interrupt()
		}
		sent := false
		job := &Job{Send: func(context.Context) error { sent = true; return nil }}
		w := New(cli.NewFactory(genericiooptions.IOStreams{In: tc.in, Out: io.Discard, ErrOut: io.Discard}), nil, tc.options)
		if err := w.Run(ctx, Flow{Jobs: []*Job{job}}); !errors.Is(err, tc.want) || sent != tc.wantSent {
			t.Errorf("%s: got %v, sent: %t", name, err, sent)
		}
		interrupt()
	}
}

func TestRunBatchContinuesAfterFailure(t *testing.T) {
	var out bytes.Buffer
	w := New(cli.NewFactory(genericiooptions.IOStreams{Out: &out, ErrOut: &out}), nil, cli.WriteOptions{Yes: true})
	err := w.RunBatch(t.Context(), []*Job{
		{Name: "unplanned", Err: errors.New("invalid")},
		{Name: "rejected", Send: func(context.Context) error { return errors.New("forbidden") }},
		{Name: "idle"},
		{Name: "sent", Send: func(context.Context) error { return nil }},
	}, "done", "changed")
	const want = "[1/2] rejected: failed: forbidden\n[2/2] sent: done\nTotal: 1 changed, 1 unchanged, 2 failed.\n"
	if err == nil || out.String() != want {
		t.Errorf("got %v, and the output:\n%s", err, out.String())
	}
}
