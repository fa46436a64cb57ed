// Package child takes the children of one Application through the stages of a reconcile: build, read, plan, apply. It also prunes and
// orphans them. Package ssa sends the applies. Start at [Syncer.Sync], and then read Set.plan and Set.apply.
//
// Each mechanism keeps its state beside its code, and only that file writes it. Other files report an event through a method.
//
// Most tests of this package are in controllers/application, whose fake server loses races and fails requests on demand. Ownership is
// tested on a real API server, in test/suites/integration. test/README.md has the command for the coverage.
package child
