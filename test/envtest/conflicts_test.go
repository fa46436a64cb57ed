package envtest

import (
	"testing"

	"mycompany.io/application-operator/applyconfigs/ssa"
)

var (
	created    = outcome{action: ssa.Created, requests: 1}
	configured = outcome{action: ssa.Configured, requests: 1}
	unchanged  = outcome{action: ssa.Unchanged}
)

// forEachKind runs a scenario on a new object of each kind.
func forEachKind(t *testing.T, scenario func(f *fixture)) {
	t.Helper()
	for _, k := range kinds {
		t.Run(k.gvk.Kind, func(t *testing.T) { scenario(newFixture(t, k)) })
	}
}

// createWithRival creates the object, and lets the other manager own the first field.
func (f *fixture) createWithRival(first string) {
	f.t.Helper()
	f.apply(values{second: "old"}, ssa.Abort, created)
	f.rivalApplies(first)
}

// probe returns the number of requests that it takes to find a conflict: one if the other manager wrote at another API
// version, and otherwise none.
func (f *fixture) probe() int64 { return oneIf(f.rivalVersion != "") }

func TestApplyCreatesMissingObjectAndOwnsItsFields(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		f.apply(values{"ours", "old"}, ssa.Abort, created)
		f.wantState(values{"ours", "old"}, owners{operator: f.fields(f.firstField, f.secondField)})
	})
}

func TestRepeatedApplyLeavesObjectUnchanged(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		desired := values{"ours", "old"}
		f.apply(desired, ssa.Abort, created)
		f.apply(desired, ssa.Abort, unchanged)

		f.restart()
		f.apply(desired, ssa.Abort, outcome{action: ssa.Unchanged, requests: oneIf(f.atomicDefaults)})
		f.apply(desired, ssa.Abort, unchanged)
		f.apply(desired, ssa.Abort, unchanged)
		f.wantState(desired, owners{operator: f.fields(f.firstField, f.secondField)})
	})
}

func TestSharedValueCannotBeChangedAndStaysWithItsOtherOwner(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		f.createWithRival("same")
		f.apply(values{"same", "old"}, ssa.Abort, configured)
		f.apply(values{"same", "old"}, ssa.Abort, unchanged)
		f.wantState(values{"same", "old"}, owners{operator: f.fields(f.firstField, f.secondField), rival: {f.firstField}})

		// Neither owner can change a shared value, and the value stays until both have released it.
		f.apply(values{"ours", "old"}, ssa.Abort, outcome{ssa.Blocked, f.probe(), f.firstField})
		f.apply(values{second: "old"}, ssa.Abort, configured)
		f.wantState(values{"same", "old"}, owners{operator: f.fields(f.secondField), rival: {f.firstField}})
	})
}

func TestConflictBlocksWholeApplyUnderAbort(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		f.createWithRival("theirs")
		f.apply(values{"ours", "new"}, ssa.Abort, outcome{ssa.Blocked, f.probe(), f.firstField})
		f.apply(values{"ours", "new"}, ssa.Abort, outcome{ssa.Blocked, 0, f.firstField})
		f.wantState(values{"theirs", "old"}, owners{operator: f.fields(f.secondField), rival: {f.firstField}})
	})
}

func TestYieldAppliesAllButConflictingFields(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		f.createWithRival("theirs")
		f.apply(values{"ours", "new"}, ssa.Yield, outcome{ssa.Configured, f.probe() + 1, f.firstField})
		f.apply(values{"ours", "new"}, ssa.Yield, outcome{ssa.Unchanged, 0, f.firstField})

		f.restart()
		f.apply(values{"ours", "new"}, ssa.Yield, outcome{ssa.Unchanged, f.probe() + oneIf(f.atomicDefaults), f.firstField})
		f.apply(values{"ours", "new"}, ssa.Yield, outcome{ssa.Unchanged, 0, f.firstField})
		f.wantState(values{"theirs", "new"}, owners{operator: f.fields(f.secondField), rival: {f.firstField}})
	})
}

func TestBlockedApplySucceedsAfterOtherManagerReleasesField(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		f.createWithRival("theirs")
		f.apply(values{"ours", "new"}, ssa.Abort, outcome{ssa.Blocked, f.probe(), f.firstField})
		f.rivalReleases()
		f.apply(values{"ours", "new"}, ssa.Abort, configured)
		f.wantState(values{"ours", "new"}, owners{operator: f.fields(f.firstField, f.secondField)})
	})
}

func TestYieldedFieldIsAppliedAfterOtherManagerReleasesIt(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		f.createWithRival("theirs")
		f.apply(values{"ours", "new"}, ssa.Yield, outcome{ssa.Configured, f.probe() + 1, f.firstField})
		f.rivalReleases()
		f.apply(values{"ours", "new"}, ssa.Yield, configured)
		f.wantState(values{"ours", "new"}, owners{operator: f.fields(f.firstField, f.secondField)})
	})
}

func TestFieldThatLeavesIntentIsRemovedFromObject(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		f.apply(values{"ours", "old"}, ssa.Abort, created)
		f.apply(values{first: "ours"}, ssa.Abort, configured)
		f.apply(values{first: "ours"}, ssa.Abort, unchanged)
		f.wantState(values{first: "ours"}, owners{operator: f.fields(f.firstField)})
	})
}

func TestSpecAndStatusManagersCauseEachOtherNoRequests(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		if f.status == nil {
			f.t.Skip("the kind has no status")
		}
		status := f.newApplier(statusManager, "status")
		f.apply(values{second: "old"}, ssa.Abort, created)
		f.applyWith(status, f.status(f.name), ssa.Options{}, configured)

		// A write of one manager costs the other no request.
		f.apply(values{second: "old"}, ssa.Abort, unchanged)
		f.apply(values{second: "new"}, ssa.Abort, configured)
		f.applyWith(status, f.status(f.name), ssa.Options{}, unchanged)
		f.wantState(values{second: "new"}, owners{operator: f.fields(f.secondField), statusManager + "/status": {f.statusField}})
	})
}

func TestDryRunDoesNotAffectObjectOrLaterApplies(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		dryRun := ssa.Options{DryRun: true}
		f.applyWith(f.applier, f.desired(f.name, values{second: "old"}), dryRun, created)
		f.apply(values{second: "old"}, ssa.Abort, created)
		f.applyWith(f.applier, f.desired(f.name, values{second: "new"}), dryRun, configured)
		f.apply(values{second: "old"}, ssa.Abort, unchanged)

		f.restart()
		f.applyWith(f.applier, f.desired(f.name, values{second: "old"}), dryRun, outcome{action: ssa.Unchanged, requests: oneIf(f.atomicDefaults)})
		f.apply(values{second: "new"}, ssa.Abort, configured)
		f.wantState(values{second: "new"}, owners{operator: f.fields(f.secondField)})
	})
}

func TestStaleObjectIsNotChanged(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		f.apply(values{second: "old"}, ssa.Abort, created)
		stale := f.live()
		f.rivalApplies("theirs")
		f.applyStale(values{second: "new"}, stale)
		f.applyStale(values{"ours", "new"}, stale)
	})
}

func TestDeletedObjectIsNotRecreated(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		f.apply(values{second: "old"}, ssa.Abort, created)
		stale := f.live()
		f.must(admin.Delete(f.t.Context(), f.identity(f.name)))
		f.applyStale(values{second: "new"}, stale)

		// The stale object does not match a successor of the same name either.
		f.apply(values{second: "old"}, ssa.Abort, created)
		f.applyStale(values{second: "new"}, stale)
	})
}

func TestCreateDoesNotChangeAnExistingObject(t *testing.T) {
	forEachKind(t, func(f *fixture) {
		f.apply(values{second: "old"}, ssa.Abort, created)
		f.applyStale(values{second: "new"}, nil)
	})
}
