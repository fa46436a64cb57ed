package cli

import (
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"k8s.io/cli-runtime/pkg/genericiooptions"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

func TestProgressAppearsAfterTwoSecondsAndIsErasedBeforeOtherOutput(t *testing.T) {
	for name, tt := range map[string]struct {
		step  time.Duration
		width int
		want  string
	}{
		"a quick list":      {step: 600 * time.Millisecond, want: "warning\nline\n"},
		"a slow list":       {step: 3 * time.Second, want: "1 of 3\r      \rwarning\n1 of 3\r      \rline\n3 of 3\r      \r"},
		"a narrow terminal": {step: 3 * time.Second, width: 5, want: "1 of\r    \rwarning\n1 of\r    \rline\n3 of\r    \r"},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var screen strings.Builder
				f := NewFactory(genericiooptions.IOStreams{Out: &screen, ErrOut: &screen})
				advance := func() {
					synctest.Sleep(tt.step)
				}

				stop := f.progress.start(tt.width)
				f.progress.set("1 of 3")
				advance()
				fmt.Fprintln(f.ErrOut, "warning")
				advance()
				fmt.Fprintln(f.Out, "line")
				f.progress.set("3 of 3")
				advance()
				stop()

				if screen.String() != tt.want {
					t.Errorf("got %q, want %q", screen.String(), tt.want)
				}
			})
		})
	}
}

func TestProgressIsNotShownWithoutATerminal(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var output strings.Builder
		c, stop := NewFactory(genericiooptions.IOStreams{Out: &output, ErrOut: &output}).ShowProgress(&kube.Client{})
		c.ReportProgress("%d of %d", 1, 3)
		time.Sleep(time.Minute)
		stop()
		if output.Len() > 0 {
			t.Errorf("got %q", output.String())
		}
	})
}
