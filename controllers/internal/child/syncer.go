// Package child takes the children of one Application through the stages of a reconcile: build, read, migrate, plan, apply. It also
// prunes and orphans them. Package ssa sends the applies.
package child

import (
	"context"
	"time"

	"k8s.io/utils/clock"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/applyconfigs/desired"
	"mycompany.io/application-operator/applyconfigs/ownership"
	"mycompany.io/application-operator/applyconfigs/reach"
	"mycompany.io/application-operator/applyconfigs/ssa"
	"mycompany.io/application-operator/applyconfigs/together"
	"mycompany.io/application-operator/controllers/internal/metrics"
	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/pace"
)

// Syncer holds the clients and settings that the stages of a reconcile share.
type Syncer struct {
	// Client reads from the cache and writes to the API server.
	Client client.Client
	// Foreign reads the metadata of objects that the cache of Client omits.
	Foreign client.Reader
	// Optional has the caches of the optional kinds, which Client only writes.
	Optional OptionalKinds
	// FormerName returns the name of a child that the Application still has under a name other than the one in the spec, or "".
	FormerName func(context.Context, *v1alpha1.Application, *desired.Child) string
	// APIReader reads from the API server.
	APIReader client.Reader
	// Applier applies as the operator's field manager.
	Applier *ssa.Applier
	// LegacyManagers are the field managers whose Update entries are folded into the operator's Apply entry.
	LegacyManagers []string
	// OneTimeManagers are the field managers that lose an Update claim once the spec has the same value.
	OneTimeManagers []string
	Clock           clock.PassiveClock
	Pacer           *pace.Pacer
	Turns           *pace.Turns
	Metrics         *metrics.Instruments
}

// Set is the children of one Application during one reconcile, in the order of desired.Table. Each stage skips a child whose outcome an
// earlier stage has decided.
type Set struct {
	*Syncer

	app      *v1alpha1.Application
	want     *Desired
	mem      *Memory
	children []*child
}

type child struct {
	*desired.Child

	mem *childMemory
	// live is the object with the child's name, even if the Application does not control it. It is nil if none exists.
	live client.Object
	// cached is the resourceVersion of the object in the cache, or empty.
	cached string
	// recalled and planned pass the work of the stage migrate on to the stage plan. planned may be nil.
	recalled recalled
	planned  *together.Planned
	// isPatchWithheld is set if the withheld patch in the memory belongs to the content of live.
	isPatchWithheld bool
	// plan is nil if the spec does not ask for the child.
	plan   *ssa.Plan
	result *outcome.Result
	// sent is set once a write was admitted, and backedOff if a write was skipped because its retry is not due.
	sent, backedOff bool
	// repeats counts how often the current write has been repeated after it lost a race to a status write.
	repeats int
	// preserve are the fields that the plan sends with their live values, because admission has chosen those. It may be nil.
	preserve *fieldpath.Set
	// final is the desired state after the rollout, for a Service that has an interim state.
	final *ownership.Intent
	// passed is set once a dry run of the plan has succeeded.
	passed bool
	// exact is set if the object matches the intent, and has no additional field that the status would report.
	exact bool
	// recheckAt is the time of the next check of a child that has not failed, or zero.
	recheckAt time.Time
}

func (c *child) decided() bool { return c.result.Outcome != "" }

// byID returns the child for a row of desired.Table, or nil if the set does not have it.
func (s *Set) byID(id desired.ID) *child {
	for _, c := range s.children {
		if c.ID == id {
			return c
		}
	}
	return nil
}

func (s *Set) key(c *child) client.ObjectKey {
	return client.ObjectKey{Namespace: s.app.Namespace, Name: c.result.Name}
}

// Memory is the state that the process keeps for the children of one Application. The zero value is empty.
type Memory struct {
	// Budget bounds the writes to all children.
	Budget pace.Budget

	// spec and unscaled are the digests of the last reconciled spec.
	spec, unscaled Digest
	// replicas is the count of the last known Deployment. A re-created Deployment starts with it.
	replicas *int32
	// serving describes the newest pods that were observed as available. The Service must keep reaching them during a rollout.
	serving *reach.Pods
	// children has an element for each row of desired.Table, and one for a child with a former name. It is nil for an unused one.
	children []*childMemory
}

type childMemory struct {
	// memo has the last result of a plan, and retry the last failure.
	memo  ssa.Memo
	retry pace.Retry
	// confirmed is the last generation of the Application that was known to be current at a write; see confirm.
	confirmed int64
	// exists is set if the object existed when it was last read or written.
	exists bool
	// suspect is set while the cache has a version that may be stale. It outlasts retry, which a reconcile without an error resets.
	suspect suspectVersion
	mutated mutatedApply
	// baseline is nil unless the child was in sync with the current spec. Then it lists the yielded and mutated fields.
	baseline []string
	// final is child.final from the last reconcile in which the child was in sync.
	final *ownership.Intent
	pin   pin
	// withoutOneTimeClaim is the last claimsDigest for which there was nothing to absorb.
	withoutOneTimeClaim Digest
	// withheld is the last patch of managedFields, if admission has denied it or would have replaced the pods.
	withheld *claimPatch
	// reorders counts how often the order of a list was restored for the current spec.
	reorders int
}

// suspectVersion is the resourceVersion that the cache had when a request lost its optimistic lock, or when a write got no response and
// may have been stored. The client's reads wait only for the writes that have succeeded.
type suspectVersion struct {
	version string
	// unansweredSpec identifies the spec of the last write that got no response. It is empty if every write was answered. For that
	// spec, the repeated write reveals a stale version. Another spec may match that version and cause no write.
	unansweredSpec string
}

// setSpec drops the state that belongs to an earlier spec. A new replica count alone keeps the counters, because an autoscaler may change it
// all the time.
func (m *Memory) setSpec(want *Desired) {
	if m.children == nil {
		m.children = make([]*childMemory, len(desired.Table)+1)
	}
	if m.spec == want.spec {
		return
	}
	for _, c := range m.children {
		if c == nil {
			continue
		}
		c.baseline = nil
		c.pin.replicas = 0
		c.retry.ForgetError()
		if m.unscaled != want.unscaled {
			c.retry, c.reorders = pace.Retry{}, 0
		}
	}
	m.spec, m.unscaled = want.spec, want.unscaled
}

// Retries returns the scheduled retry of each child; zero means none.
func (m *Memory) Retries() []time.Time {
	times := make([]time.Time, len(m.children))
	for i, c := range m.children {
		if c != nil {
			times[i] = c.retry.At()
		}
	}
	return times
}
