package harness

import (
	"mycompany.io/application-operator/test/support/cluster"
)

// OperatorRequests returns the operator's requests since mark, in order of completion. It omits watches and Lease
// requests, which an idle operator also sends, and the operator's checks of its own permissions.
func (e *Environment) OperatorRequests(mark cluster.Mark, filters ...cluster.Filter) (cluster.Events, error) {
	return e.Audit().Since(mark, append(filters,
		cluster.ByUser(OperatorUser),
		cluster.Complete(),
		cluster.Except(cluster.WithVerb("watch")),
		cluster.Except(cluster.OnResource("leases")),
		cluster.Except(cluster.OnResource("selfsubjectaccessreviews")), // the permission check at start-up
	)...)
}

// OperatorWrites returns the operator's writes since mark, except writes of Events.
func (e *Environment) OperatorWrites(mark cluster.Mark, filters ...cluster.Filter) (cluster.Events, error) {
	return e.OperatorRequests(mark, append(filters, cluster.Writes(), cluster.Except(cluster.OnResource("events")))...)
}
