package application

import (
	"os"
	"slices"
	"strings"
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/golden"
	"mycompany.io/application-operator/test/support/incidents"
)

var incidentPolicies = []v1alpha1.ConflictPolicy{v1alpha1.ConflictAbort, v1alpha1.ConflictYield}

func TestIncidentsOfUpToThreeSteps(t *testing.T) {
	for _, policy := range incidentPolicies {
		t.Run(string(policy), func(t *testing.T) {
			t.Parallel()
			checkIncidents(t, strings.ToLower(string(policy))+".txt", playAll(t, policy, 3, ""), "")
		})
	}
}

func TestIncidentsOfFourSteps(t *testing.T) {
	if testing.Short() {
		t.Skip("replays thousands of sequences")
	}
	for _, policy := range incidentPolicies {
		t.Run(string(policy), func(t *testing.T) {
			var omitted incidents.Command
			if os.Getenv("FULL") == "0" {
				if policy == v1alpha1.ConflictYield {
					t.Skip("FULL=0 plays only the default policy")
				}
				omitted = incidents.Scale1 // its rows are a third of the table, and the shorter ones are still played
			}
			t.Parallel()
			isShorter := func(i incidents.Incident) bool { return len(i.Steps) <= 4 } // the first release is a step too
			played := slices.DeleteFunc(playAll(t, policy, 4, omitted), isShorter)
			checkIncidents(t, strings.ToLower(string(policy))+"-four-steps.txt", played, omitted)
		})
	}
}

// playAll returns each incident of up to a number of commands, followed by its continuations. It plays each from its start,
// because the operator's memory cannot be copied. It also checks the promise that compares two incidents.
func playAll(t *testing.T, policy v1alpha1.ConflictPolicy, commands int, omitted incidents.Command) (all []incidents.Incident) {
	cluster := newIncidentCluster(t)
	var extend func(incidents.Incident)
	extend = func(start incidents.Incident) {
		cluster.play(start)
		all = append(all, start)
		if len(start.Steps) > commands {
			return
		}
		for _, command := range incidents.Commands {
			if next, hasEffect := start.Then(command); hasEffect && command != omitted {
				extend(next)
			}
		}
	}
	extend(incidents.Start(policy))
	for _, difference := range incidents.ChangedByScaleUp(all[1:]) {
		t.Errorf("a scale up changes more than the count:\n%s", difference)
	}
	return all[1:]
}

// checkIncidents checks the promises on each incident, and compares their rows with those of a recorded table that lack the omitted command.
func checkIncidents(t *testing.T, file string, played []incidents.Incident, omitted incidents.Command) {
	t.Helper()
	var table incidents.Table
	for _, incident := range played {
		table = append(table, incident.Row())
		for _, promise := range incident.Broken() {
			t.Errorf("this row breaks the promise that %s:\n%s", promise, incident.Row())
		}
	}

	const shown = 10
	recorded := incidents.Parse(golden.Read(t, "incidents/"+file, table.String()))
	recorded = slices.DeleteFunc(recorded, func(row incidents.Row) bool { return slices.Contains(strings.Fields(row.Commands), string(omitted)) })
	if differences := table.Differences(recorded); len(differences) > 0 {
		t.Errorf("%d rows of testdata/incidents/%s differ, and each is a user who is better or worse off. The shortest are:\n%s\n"+
			"If that is intended, renew the tables, and read their diff:\n  go test ./controllers/application -run TestIncidents -update",
			len(differences), file, strings.Join(differences[:min(len(differences), shown)], "\n"))
	}
}
