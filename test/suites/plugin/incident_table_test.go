package plugin

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"
	. "github.com/onsi/gomega"
	corev1 "k8s.io/api/core/v1"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/incidents"
)

// replayedRow is a row of the table of incidents, which one Application replays with kubectl.
type replayedRow struct {
	recorded incidents.Row
	app      namedApp
	incident incidents.Incident
}

// recordedRows returns the recorded tables of a policy.
func recordedRows(policy v1alpha1.ConflictPolicy) incidents.Table {
	table, err := incidents.Recorded("../../..", policy)
	if err != nil {
		panic(err)
	}
	return table
}

// sampleOfRows returns INCIDENT_ROWS rows of the recorded tables, in a seeded order.
func sampleOfRows() (rows []*replayedRow) {
	size, err := strconv.Atoi(cmp.Or(os.Getenv("INCIDENT_ROWS"), "0"))
	if err != nil {
		panic("INCIDENT_ROWS must be a number")
	}
	for _, policy := range []v1alpha1.ConflictPolicy{v1alpha1.ConflictAbort, v1alpha1.ConflictYield} {
		for _, row := range recordedRows(policy) {
			rows = append(rows, &replayedRow{recorded: row, app: namedApp(fmt.Sprint("row-", len(rows))), incident: incidents.Start(policy)})
		}
	}
	rand.New(rand.NewPCG(1, 0)).Shuffle(len(rows), func(i, j int) { rows[i], rows[j] = rows[j], rows[i] })
	return rows[:min(size, len(rows))]
}

var _ = Describe("The table of incidents shows the results of a real cluster:", withControllers, func() {
	for _, scenario := range incidents.Scenarios {
		It(scenario.Title, func(ctx SpecContext) {
			recorded := recordedRows(scenario.Policy).Find(scenario.Commands)
			expectRecordedResults(ctx, &replayedRow{recorded: recorded, app: "web", incident: incidents.Start(scenario.Policy)})
		})
	}

	const batchSize = 20
	for batch := range slices.Chunk(sampleOfRows(), batchSize) {
		It("the batch of "+string(batch[0].app), func(ctx SpecContext) { expectRecordedResults(ctx, batch...) })
	}
})

// expectRecordedResults replays some rows side by side.
func expectRecordedResults(ctx context.Context, rows ...*replayedRow) {
	GinkgoHelper()
	awaitOperator := newBarrier(ctx)
	needsTimes := slices.ContainsFunc(rows, func(row *replayedRow) bool {
		return strings.Contains(row.recorded.Commands, string(incidents.ReleaseFix))
	})
	for playing := rows; len(playing) > 0; {
		if needsTimes {
			awaitNextSecond(ctx)
		}
		for _, row := range playing {
			row.send(ctx)
		}
		awaitOperator(ctx)
		for _, row := range playing {
			row.record(ctx)
		}
		playing = slices.DeleteFunc(slices.Clone(playing), func(row *replayedRow) bool { return !row.advance() })
	}

	var wrong []string
	for _, row := range rows {
		if got := row.incident.Row(); got != row.recorded {
			wrong = append(wrong, fmt.Sprintf("under %s\n  the table:   %s\n  the cluster: %s", row.incident.Policy, row.recorded, got))
		}
	}
	expectNoWrongCase(wrong, len(rows))
}

// advance adds the row's next command to the incident. It returns false if there is none, or if that command has nothing to do.
func (r *replayedRow) advance() bool {
	remaining := strings.Fields(r.recorded.Commands)[len(r.incident.Steps)-1:]
	if len(remaining) == 0 {
		return false
	}
	next, hasEffect := r.incident.Then(incidents.Command(remaining[0]))
	if hasEffect {
		r.incident = next
	}
	return hasEffect
}

func (r *replayedRow) send(ctx context.Context) {
	deployment := "deployment/" + string(r.app)
	switch request := r.incident.Last().Request; {
	case request.File != nil:
		spec, err := json.Marshal(request.File)
		Expect(err).NotTo(HaveOccurred())
		kubectlInNamespace(ctx, strings.Replace(manifest(string(spec)), "name: web", "name: "+string(r.app), 1), "apply", serverSide, "--filename=-")
	case request.Count != nil:
		mustKubectl(ctx, "scale", deployment, fmt.Sprint("--replicas=", *request.Count))
	case request.IsUndo:
		mustKubectl(ctx, "rollout", "undo", deployment)
	case request.Image != "":
		mustKubectl(ctx, "set", "image", deployment, "app="+request.Image)
	default:
		mustKubectl(ctx, "set", "env", deployment, request.Variable+"="+incidents.Value)
	}
}

// record waits for the end of the rollout, as the simulation does, and records the state.
func (r *replayedRow) record(ctx context.Context) {
	r.app.awaitObserved(ctx)
	Eventually(ctx, func(g Gomega, ctx context.Context) {
		live := r.app.deployment(ctx)
		count := *live.Spec.Replicas
		g.Expect([]int32{live.Status.Replicas, live.Status.UpdatedReplicas, live.Status.AvailableReplicas}).To(HaveEach(count))
	}).Should(Succeed(), string(r.app))

	service := &corev1.Service{}
	Expect(env.Client.Get(ctx, r.app.key(), service)).To(Succeed())
	r.incident.Last().Result = incidents.StateOf(r.app.read(ctx), r.app.deployment(ctx), service)
}
