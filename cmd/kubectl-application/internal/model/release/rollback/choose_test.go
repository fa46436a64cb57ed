package rollback

import (
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/revision"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/snapshot"
)

// release is a pod template that the Deployment has had, written as the spec that yields it.
type release struct {
	spec                     string
	isUnrecorded, hasCrashed bool
}

// unrecorded returns a release that status.history lacks, because it has stalled or had no pods.
func (r release) unrecorded() release { return release{spec: r.spec, isUnrecorded: true} }

func (r release) crashed() release { return release{spec: r.spec, hasCrashed: true} }

// addHistory numbers releases from 1. A repeated release reuses its ReplicaSet, as in the Deployment controller.
func addHistory(t *testing.T, s *snapshot.State, history []release) {
	t.Helper()
	firstNumbers := map[string]int64{}
	for i, r := range history {
		rs := revisionOf(t, i+1, r.spec, "")
		if first, isReused := firstNumbers[r.spec]; isReused {
			rs.Annotations["deployment.kubernetes.io/revision-history"] = strconv.FormatInt(first, 10)
			*revision.Find(s.ReplicaSets, first) = *rs
		} else {
			firstNumbers[r.spec] = revision.Number(rs)
			s.ReplicaSets = append(s.ReplicaSets, *rs)
		}
		if !r.isUnrecorded {
			entry := v1alpha1.Revision{Number: revision.Number(rs), Image: revision.Image(s.App, rs), Crashed: r.hasCrashed}
			s.App.Status.History = append(s.App.Status.History, entry)
		}
	}
}

func describeChoice(p *Plan, err error) string {
	hotfix, isHotfix := errors.AsType[*HotfixError](err)
	switch {
	case isHotfix && hotfix.previous != nil:
		return fmt.Sprint("refuses a hotfix, and offers ", hotfix.previous.Revision())
	case isHotfix:
		return "refuses a hotfix"
	case err != nil:
		return "refuses: " + err.Error()
	case p.Running != nil && p.Running.MayBeRemovalByHand:
		return fmt.Sprintf("offers the running %d and the spec's %d", p.Running.Revision(), p.Revision())
	case p.Running != nil:
		return fmt.Sprintf("offers the spec's %d and the running %d", p.Revision(), p.Running.Revision())
	case len(p.Steps) == 0:
		return "changes nothing"
	}
	return strings.Join(append([]string{fmt.Sprint("restores ", p.Revision())}, p.Warnings...), "; ")
}

func TestRollbackChoosesARevisionOrRefuses(t *testing.T) {
	const restart = ", podAnnotations: {restarted: now}"
	const variable = ", env: [{name: HARMFUL, value: x}]"
	a, b, c := release{spec: "image: a"}, release{spec: "image: b"}, release{spec: "image: c"}
	for _, row := range []struct {
		name    string
		history []release
		world   world
		named   int64
		isJob   bool
		// want is a regular expression for the whole result of describeChoice.
		want string
	}{
		// A named revision.
		{
			name:    "a named revision is restored",
			history: []release{a, b, c},
			world:   world{spec: "image: c"},
			named:   1,
			want:    "restores 1",
		},
		{
			name:    "a named revision that has stalled gets a warning",
			history: []release{a, b.unrecorded(), c},
			world:   world{spec: "image: c"},
			named:   2,
			want:    "restores 2; revision 2 is not in status.history.*",
		},
		{
			name:    "a named revision that has crashed gets a warning",
			history: []release{a, b.crashed(), c},
			world:   world{spec: "image: c"},
			named:   2,
			want:    "restores 2; revision 2 crashed.*",
		},
		{
			name:    "a missing revision is refused",
			history: []release{a, b},
			world:   world{spec: "image: b"},
			named:   7,
			want:    "refuses: .*has no revision 7.*",
		},

		// A hotfix has overwritten the pod template.
		{
			name:    "after a hotfix, the previous release is offered",
			history: []release{a, b, c},
			world:   world{spec: "image: b", applied: "image: b", edited: "image: c"},
			want:    "refuses a hotfix, and offers 1",
		},
		{
			name:    "after an undo, no older release is offered",
			history: []release{a, b, c, b},
			world:   world{spec: "image: c", applied: "image: c", edited: "image: b"},
			want:    "refuses a hotfix",
		},
		{
			name:    "after an undo and a restart, the previous release is offered under its new number",
			history: []release{a, b, c, b, {spec: "image: b" + restart}},
			world:   world{spec: "image: c", applied: "image: c", edited: "image: b" + restart},
			want:    "refuses a hotfix, and offers 4",
		},
		{
			name:    "the running hotfix of a stalled release enters the spec",
			history: []release{a, b.unrecorded(), c},
			world:   world{spec: "image: b", applied: "image: b", edited: "image: c"},
			want:    "restores 3",
		},

		// An earlier release is held back.
		{
			name:    "an earlier file under a pause gives two choices",
			history: []release{a, b},
			world:   world{spec: "image: a, paused: true", applied: "image: b"},
			want:    "offers the spec's 1 and the running 2",
		},
		{
			name:    "an earlier file behind a changed count gives two choices",
			history: []release{a, b},
			world:   world{spec: "image: a, replicas: 2", applied: "image: b, replicas: 2", edited: "image: b, replicas: 4"},
			want:    "offers the spec's 1 and the running 2",
		},
		{
			name:    "a job gets no choices",
			history: []release{a, b},
			world:   world{spec: "image: a, paused: true", applied: "image: b"},
			isJob:   true,
			want:    "restores 2",
		},
		{
			name:    "an earlier file that nothing holds back is undone",
			history: []release{a, b},
			world:   world{spec: "image: a", applied: "image: b"},
			want:    "restores 2",
		},
		{
			name:    "a held-back file that was rolled back before is undone",
			history: []release{a, b, a},
			world:   world{spec: "image: b, paused: true", applied: "image: a"},
			want:    "restores 3",
		},
		{
			name:    "a restart is no later release",
			history: []release{a, b, {spec: "image: b" + restart}},
			world:   world{spec: "image: b, paused: true", applied: "image: b", edited: "image: b" + restart},
			want:    "restores 1",
		},
		{
			name:    "a variable that was removed by hand under a pause leaves the spec",
			history: []release{a, {spec: "image: b" + variable}, b},
			world:   world{spec: "image: b, paused: true" + variable, applied: "image: b" + variable, edited: "image: b"},
			want:    "restores 3",
		},
		{
			name:    "that variable also leaves the spec behind a changed count",
			history: []release{a, {spec: "image: b" + variable}, b},
			world: world{
				spec:    "image: b, replicas: 2, paused: true" + variable,
				applied: "image: b, replicas: 2" + variable,
				edited:  "image: b, replicas: 4",
			},
			want: "restores 3",
		},
		{
			name:    "under a pause, a crashed release that only removed a variable gives two choices, with the spec first",
			history: []release{a, {spec: "image: b" + variable}, b.crashed()},
			world:   world{spec: "image: b, paused: true" + variable, applied: "image: b"},
			want:    "offers the spec's 2 and the running 3",
		},
		{
			name:    "under a pause, a removal by hand that has not rolled out gives two choices, with staying first",
			history: []release{a, {spec: "image: b" + variable}, b.unrecorded()},
			world:   world{spec: "image: b, paused: true" + variable, applied: "image: b" + variable, edited: "image: b"},
			want:    "offers the running 3 and the spec's 2",
		},
		{
			name:    "without a pause, a release that only removed a variable gives two choices",
			history: []release{{spec: "image: b" + variable}, b},
			world:   world{spec: "image: b, replicas: 2" + variable, applied: "image: b, replicas: 2", edited: "image: b, replicas: 4"},
			want:    "offers the spec's 1 and the running 2",
		},

		// The default.
		{
			name:    "the default is the previous release",
			history: []release{a, b, c},
			world:   world{spec: "image: c"},
			want:    "restores 2",
		},
		{
			name:    "stalled and crashed releases are skipped",
			history: []release{a, b.unrecorded(), c.crashed(), {spec: "image: d"}},
			world:   world{spec: "image: d"},
			want:    "restores 1",
		},
		{
			name:    "a second rollback undoes the first",
			history: []release{a, b, c, b},
			world:   world{spec: "image: b"},
			want:    "restores 3",
		},
		{
			name:    "the first release cannot be rolled back",
			history: []release{a},
			world:   world{spec: "image: a"},
			want:    "refuses: .*has no earlier revision. Correct.*",
		},
		{
			name:    "a previous release that cannot be restored is not skipped",
			history: []release{{spec: "image: a, port: 80"}, b, {spec: "image: c, port: 80"}},
			world:   world{spec: "image: c, port: 80, expose: ClusterIP"},
			want:    "refuses: .*to revision 2: .*no port for spec.port.*",
		},
		{
			name:    "a previous release that differs only in a yielded hotfix is not skipped",
			history: []release{{spec: "image: a, args: [old]"}, b, c, {spec: "image: fix"}},
			world:   world{spec: "image: c, conflictPolicy: Yield", edited: "image: fix"},
			want:    "refuses a hotfix, and offers 2",
		},
		{
			name:    "a previous release that differs beyond a yielded hotfix is restored",
			history: []release{{spec: "image: a, args: [old]"}, b, c},
			world:   world{spec: "image: b, conflictPolicy: Yield", edited: "image: c"},
			want:    "restores 1",
		},
		{
			name:    "a previous release that cannot be restored is not skipped behind a yielded hotfix",
			history: []release{a, {spec: "image: b, port: 80"}, {spec: "image: c, port: 80"}},
			world:   world{spec: "image: b, port: 80, expose: ClusterIP, conflictPolicy: Yield", edited: "image: c, port: 80"},
			want:    "refuses: .*to revision 1: .*no port for spec.port.*",
		},
		{
			name:    "a blocking hotfix ends the search for an older release",
			history: []release{{spec: "image: a, args: [old]"}, a, b.unrecorded(), c.unrecorded()},
			world:   world{spec: "image: b", applied: "image: b", edited: "image: c"},
			want:    "refuses a hotfix.*",
		},
		{
			name:    "a held-back spec that is older than the history is undone",
			history: []release{a.unrecorded(), b},
			world:   world{spec: "image: a, paused: true", applied: "image: b"},
			want:    "restores 2",
		},

		// Zero replicas.
		{
			name:    "at zero replicas, a release that ran under a canary tool is not skipped",
			history: []release{a, b.unrecorded(), c.unrecorded()},
			world:   world{spec: "image: c, replicas: 0"},
			want:    "refuses: .*the previous release, revision 2, with image b.*",
		},
		{
			name:    "at zero replicas, a restart of the chosen release is skipped",
			history: []release{a, {spec: "image: a" + restart, isUnrecorded: true}, c.unrecorded()},
			world:   world{spec: "image: c, replicas: 0", edited: "image: c, replicas: 0" + restart},
			want:    "restores 1",
		},
		{
			name:    "at zero replicas, the previous release is restored if the history has it",
			history: []release{a, c.unrecorded()},
			world:   world{spec: "image: c, replicas: 0"},
			want:    "restores 1",
		},
	} {
		t.Run(row.name, func(t *testing.T) {
			r := row.world.request(t)
			r.isManual = !row.isJob
			addHistory(t, r.state, row.history)

			got := describeChoice(r.planFor(row.named))

			if !regexp.MustCompile("(?s)^" + row.want + "$").MatchString(got) {
				t.Errorf("the rollback %s\nwant: %s", got, row.want)
			}
		})
	}
}
