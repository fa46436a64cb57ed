// Package releasestories describes the pods of a release over time. The unit tests of the CI job, of the operator's mark
// in status.history, and of the ranking of revisions all play the same stories, so that those three agree.
package releasestories

import (
	"fmt"
	"slices"
	"testing"
)

// Story is one release with the right results.
type Story struct {
	name string
	// pods are the changes of each pod. Each pod follows the previous one by a second. firstPod has further changes of
	// only the first pod, and addedPod those of a pod that a scale-up adds.
	pods, firstPod, addedPod []change

	Replicas int
	// Seconds is the length of the story. By then, the job has its verdict.
	Seconds int
	// Passes is the job's verdict. The job rolls every other release back.
	Passes bool
	// IsMarked is set if the operator marks the revision as crashed.
	IsMarked bool
}

// IsTarget reports whether a rollback at the end of the story returns to this release. Only its running pods can
// outweigh a mark.
func (s *Story) IsTarget(hasPods bool) bool {
	if hasPods {
		return s.Passes
	}
	return s.Passes && !s.IsMarked
}

var (
	quickStart = []change{{0, starts}, {5, turnsReady}}
	slowStart  = []change{{0, starts}, {100, turnsReady}}
	twoExits   = []change{{0, starts}, {4, exits}, {5, starts}, {9, exits}, {20, starts}, {25, turnsReady}}
)

var stories = []Story{
	{name: "a quick start", pods: quickStart, Seconds: 75, Passes: true},
	{name: "a slow start", pods: slowStart, Seconds: 170, Passes: true},
	{name: "an outage of 6 seconds", pods: slices.Concat(quickStart, outage(20, 6)), Seconds: 95, Passes: true},
	{name: "an outage of 29 seconds", pods: slices.Concat(quickStart, outage(20, 29)), Seconds: 120, Passes: true},
	{name: "a deleted pod", pods: quickStart, firstPod: []change{{20, isReplaced}, {70, turnsReady}}, Seconds: 135, Passes: true},
	{name: "two restarts before the first readiness", pods: twoExits, Seconds: 95, Passes: true},
	{name: "two restarts before the first readiness, and a slow scale-up", pods: twoExits, addedPod: after(35, slowStart), Seconds: 200, Passes: true},
	{name: "two restarts in the new pod of a scale-up", pods: quickStart, addedPod: after(20, twoExits), Seconds: 110, Passes: true},

	{name: "an outage of 55 seconds", pods: slices.Concat(quickStart, outage(20, 55)), Seconds: 145, Passes: true, IsMarked: true},
	{name: "two outages", pods: slices.Concat(quickStart, outage(20, 10), outage(50, 10)), Seconds: 130, Passes: true, IsMarked: true},

	{name: "a lasting outage", pods: slices.Concat(quickStart, outage(20, 600)), Seconds: 85, IsMarked: true},
	{name: "readiness that flaps", pods: slices.Concat(quickStart, outage(20, 10), outage(50, 10), outage(80, 10)), Seconds: 100, IsMarked: true},
	{name: "a crash loop that is ready between its exits", pods: crashLoop(15), Seconds: 95, IsMarked: true},
	{name: "a crash loop with runs of 50 seconds", pods: crashLoop(50), Seconds: 200, IsMarked: true},
	{name: "a crash loop that is ready only once", pods: slices.Concat(quickStart, withoutReadiness(crashLoop(15))[1:]), Seconds: 95, IsMarked: true},
	{name: "a crash loop that is never ready", pods: withoutReadiness(crashLoop(15)), Seconds: 95},
}

// Run plays each story with 1, 2, 3 and 6 replicas, as subtests.
func Run(t *testing.T, play func(*testing.T, *Story)) {
	t.Helper()
	for _, story := range stories {
		for _, replicas := range []int{1, 2, 3, 6} {
			story.Replicas = replicas
			t.Run(fmt.Sprintf("%s/%d replicas", story.name, replicas), func(t *testing.T) { play(t, &story) })
		}
	}
}

func outage(from, seconds int) []change {
	return []change{{from, turnsUnready}, {from + seconds, turnsReady}}
}

// crashLoop returns the changes of a container that exits after each run of the given length, with the kubelet's back-off.
func crashLoop(seconds int) []change {
	var changes []change
	start := 0
	for _, backOff := range []int{1, 10, 20, 40, 80} {
		changes = append(changes, change{start, starts}, change{start + 5, turnsReady}, change{start + seconds, exits})
		start += seconds + backOff
	}
	return changes
}

func withoutReadiness(changes []change) []change {
	return slices.DeleteFunc(changes, func(c change) bool { return c.event == turnsReady })
}

// after postpones changes.
func after(seconds int, changes []change) []change {
	later := slices.Clone(changes)
	for i := range later {
		later[i].second += seconds
	}
	return later
}
