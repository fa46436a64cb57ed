package application

import (
	"strings"
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/incidents"
)

// playCommands plays one sequence of the table of incidents under the default policy.
func playCommands(t *testing.T, commands ...incidents.Command) *incidentCluster {
	t.Helper()
	cluster := newIncidentCluster(t)
	incident := incidents.Start(v1alpha1.ConflictAbort)
	cluster.play(incident)
	for _, command := range commands {
		incident, _ = incident.Then(command)
		cluster.play(incident)
	}
	return cluster
}

func TestAdviceToRevertWarnsOnlyOfALoadBalancerThatWaits(t *testing.T) {
	const caution = "take back any new or changed load balancer"
	for name, row := range map[string]struct {
		commands []incidents.Command
		want     bool
	}{
		"it waits behind the undo":           {commands: []incidents.Command{incidents.ReleaseImage, incidents.Undo, incidents.Publish}, want: true},
		"it waits behind an undone variable": {commands: []incidents.Command{incidents.ReleaseEnv, incidents.Undo, incidents.Publish}, want: true},
		"it exists already":                  {commands: []incidents.Command{incidents.Publish, incidents.ReleaseImage, incidents.Undo}},
		"there is none":                      {commands: []incidents.Command{incidents.ReleaseImage, incidents.Undo}},
	} {
		if got := playCommands(t, row.commands...).state().Message; strings.Contains(got, caution) != row.want {
			t.Errorf("%s: got %q, want the caution to be present: %t", name, got, row.want)
		}
	}
}
