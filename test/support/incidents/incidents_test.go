package incidents

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

func TestEachPromiseNoticesItsFault(t *testing.T) {
	state := func(pods string, count int32) State {
		parts := strings.Split(pods, "+")
		return State{Pods: Pods{Image: parts[0], Variables: parts[1:]}, Count: count}
	}
	first, added, fixed, stopped := state("web:0", 2), state("web:0+R1", 2), state("web:fix1", 2), state("web:0", 0)
	public := fixed
	public.Service = corev1.ServiceTypeLoadBalancer
	calledUndo := func(s State) State {
		s.Message = "The last release is undone"
		return s
	}
	printsLine := fixed
	printsLine.Message = `set replacesHotfix: "2027-01-09T03:12:45Z" in the spec`
	released, fixedAgain := state("web:2", 2), state("web:fix3", 2)
	type step struct {
		command      Command
		sent, result State
	}

	for want, steps := range map[string][]step{
		"no value of a hotfix is lost":                           {{SetImage, fixed, first}},
		"after a release with the line, the pods are the file's": {{SetImage, fixed, printsLine}, {ReleaseFix, fixed, fixed}},
		"a line that stays in the file discards no later hotfix": {{SetImage, fixed, printsLine}, {ReleaseFix, fixed, released}, {SetImage, fixedAgain, released}},

		"a scale stays":                           {{Scale0, stopped, first}},
		"no scale up starts a stored release":     {{Scale1, state("web:0", 1), state("web:0", 1)}, {Scale5, state("web:0", 5), state("web:2", 5)}},
		"an undo stays":                           {{ReleaseEnv, first, added}, {Undo, first, calledUndo(added)}},
		"no hotfix is called an undo":             {{SetImage, fixed, calledUndo(fixed)}},
		"the undo of a release is called an undo": {{ReleaseEnv, first, added}, {Undo, first, first}},
		"no old pod starts after a stop":          {{Scale0, stopped, stopped}, {ReleaseImage, stopped, stopped}, {Scale2, first, state("web:2", 2)}},
		"a waiting release publishes nothing":     {{SetImage, fixed, fixed}, {ReleaseEnv, fixed, fixed}, {Publish, fixed, public}},
	} {
		incident := Start(v1alpha1.ConflictAbort)
		incident.Last().Sent, incident.Last().Result = first, first
		for _, step := range steps {
			incident, _ = incident.Then(step.command)
			incident.Last().Sent, incident.Last().Result = step.sent, step.result
		}
		if diff := cmp.Diff([]string{want}, incident.Broken()); diff != "" {
			t.Errorf("the broken promises differ (-want +got):\n%s", diff)
		}
	}
}

func TestReleaseThatAScaleUpBlocksIsNoticed(t *testing.T) {
	then := func(incident Incident, command Command, image string, count int32) Incident {
		incident, _ = incident.Then(command)
		incident.Last().Result = State{Pods: Pods{Image: image}, Count: count}
		return incident
	}
	start := Start(v1alpha1.ConflictAbort)
	start.Last().Result = State{Pods: Pods{Image: "web:0"}, Count: 2}
	scaled := then(start, Scale5, "web:0", 5)
	for image, want := range map[string]int{"web:2": 0, "web:0": 1} {
		played := []Incident{scaled, then(start, ReleaseImage, "web:1", 2), then(scaled, ReleaseImage, image, 5)}
		if got := ChangedByScaleUp(played); len(got) != want {
			t.Errorf("with the image %s after the release, got the differences %q, want %d", image, got, want)
		}
	}
}

func TestDifferencesBeginWithTheShortestSequence(t *testing.T) {
	row := func(commands, reason string) Row {
		return Row{Commands: commands, Result: [...]string{"a", "a", "2", "ClusterIP", reason, "-"}}
	}
	recorded := Parse(Table{row("publish", "Synced"), row("publish undo", "Synced"), row("scale-0", "Synced")}.String())
	now := Table{row("publish", "Synced"), row("scale-0", "FieldConflict")}
	want := []string{
		"scale-0\n  recorded: a | a | 2 | ClusterIP | Synced | -\n  now:      a | a | 2 | ClusterIP | FieldConflict | -",
		"publish undo\n  recorded: a | a | 2 | ClusterIP | Synced | -\n  now:      no row",
	}
	if diff := cmp.Diff(want, now.Differences(recorded)); diff != "" {
		t.Errorf("the differences are wrong (-want +got):\n%s", diff)
	}
}

func TestFileOfATableBeginsWithTheShortSequences(t *testing.T) {
	var got []string
	for _, row := range Parse(Table{{Commands: "undo"}, {Commands: "undo revert"}, {Commands: "commit"}}.String()) {
		got = append(got, row.Commands)
	}
	if diff := cmp.Diff([]string{"undo", "commit", "undo revert"}, got); diff != "" {
		t.Errorf("the order is wrong (-want +got):\n%s", diff)
	}
}

func TestGuideShowsEachScenarioWithItsRecordedRow(t *testing.T) {
	guide, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	squeezed := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	for _, scenario := range Scenarios {
		table, err := Recorded("../../..", scenario.Policy)
		if err != nil {
			t.Fatal(err)
		}
		want := "# " + scenario.Title + "\n" + table.Find(scenario.Commands).String()
		if !strings.Contains(squeezed(string(guide)), squeezed(want)) {
			t.Errorf("test/README.md lacks these lines:\n%s", want)
		}
	}
}
