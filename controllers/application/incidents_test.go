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
			checkIncidents(t, strings.ToLower(string(policy))+".txt", playAll(t, policy, 3))
		})
	}
}

func TestIncidentsOfFourSteps(t *testing.T) {
	if testing.Short() {
		t.Skip("replays thousands of sequences")
	}
	for _, policy := range incidentPolicies {
		t.Run(string(policy), func(t *testing.T) {
			if policy == v1alpha1.ConflictYield && os.Getenv("FULL") == "0" {
				t.Skip("FULL=0 plays only the default policy")
			}
			t.Parallel()
			isShorter := func(i incidents.Incident) bool { return len(i.Steps) <= 4 } // the first release is a step too
			checkIncidents(t, strings.ToLower(string(policy))+"-four-steps.txt", slices.DeleteFunc(playAll(t, policy, 4), isShorter))
		})
	}
}

// playAll returns each incident of up to a number of commands, followed by its continuations. It plays each from its start,
// because the operator's memory cannot be copied. It also checks the promise that compares two incidents.
func playAll(t *testing.T, policy v1alpha1.ConflictPolicy, commands int) (all []incidents.Incident) {
	cluster := newIncidentCluster(t)
	var extend func(incidents.Incident)
	extend = func(start incidents.Incident) {
		cluster.play(start)
		all = append(all, start)
		if len(start.Steps) > commands {
			return
		}
		for _, command := range incidents.Commands {
			if next, hasEffect := start.Then(command); hasEffect {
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

// checkIncidents checks the promises on each incident, and compares their rows with a recorded table.
func checkIncidents(t *testing.T, file string, played []incidents.Incident) {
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
	if differences := table.Differences(recorded); len(differences) > 0 {
		t.Errorf("%d rows of testdata/incidents/%s differ, and each is a user who is better or worse off. The shortest are:\n%s\n"+
			"If that is intended, renew the tables, and read their diff:\n  go test ./controllers/application -run TestIncidents -update",
			len(differences), file, strings.Join(differences[:min(len(differences), shown)], "\n"))
	}
}
