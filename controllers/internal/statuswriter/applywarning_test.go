package statuswriter

import (
	"strings"
	"testing"

	"k8s.io/client-go/tools/events"

	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/test/support/fixture"
)

func TestWarningsAreRepeatedOncePerGenerationAsBoundedText(t *testing.T) {
	recorder := events.NewFakeRecorder(10)
	reporter := &Reporter{Recorder: recorder}
	app, mem := fixture.App(), &Memory{}
	child := &outcome.Result{Kind: "Deployment", Name: "web", Warnings: []string{"a\x1b[2J\nb", strings.Repeat("long ", 1000), "last"}}
	for _, generation := range []int64{4, 4, 5} {
		app.Generation = generation
		reporter.AnnounceApplies(app, mem, []*outcome.Result{child})
	}
	if count := len(recorder.Events); count != 2 {
		t.Fatalf("got %d Events for two generations", count)
	}
	note := strings.TrimPrefix(<-recorder.Events, "Warning ApplyWarning ")
	if len(note) > 1024 {
		t.Errorf("got a note of %d bytes, want at most 1024", len(note))
	}
	if strings.ContainsAny(note, "\x1b\n") {
		t.Errorf("got note %q, want no control characters", note)
	}
	if want := "last (generation 4)"; !strings.HasSuffix(note, want) {
		t.Errorf("got note %q, want it to end with %q", note, want)
	}
}
