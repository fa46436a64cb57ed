// Package wait decides whether a release of an Application has rolled out, has failed, or is still in progress, and
// whether a failed release may be rolled back. It sends no requests.
//
// # The verdict
//
// The command passes each read of the cluster to [Tracker.Judge]. The function judge gives a first verdict on that read. Then seven
// rules revise it, in this order:
//
//  1. awaitStability holds a success back until the pods have stayed up for their period (rule_stability.go).
//  2. failFast fails the release once the pods clearly do not keep serving (rule_failfast.go).
//  3. keepDeadline enforces the progress deadline where the Deployment controller does not (rule_deadline.go).
//  4. explainTimeout adds the outages and evictions to a verdict that is pending at the timeout (rule_timeout.go).
//  5. awaitResume keeps waiting while another tool has paused the Deployment (rule_pause.go).
//  6. failAtZero fails a release that was scaled to zero while its pods were failing (rule_zero.go).
//  7. addConflict reports a conflict on another child, which was set aside to judge the pods first (rule_conflict.go).
//
// The rules rely on the Tracker's record of the pods from earlier reads (pods_*.go).
//
// # The automatic rollback
//
// A verdict also says whether the pods of the release are its cause, in isCausedByPods. That holds for a crash, but not for a
// conflict or a rejected route, which an earlier revision would not cure. The rules read it to tell these cases apart, and
// [Tracker.CheckRollback] (autorollback.go) refuses without it. A pending verdict has it too, because the timeout can turn it
// into a failure.
//
// For example, a pod becomes ready and then crashes, under FailFast and a period of a minute:
//
//	the pod                   judge       revised by       verdict
//	is starting               pending                      pending
//	is ready                  succeeded   awaitStability   pending
//	has restarted once        pending                      pending
//	has restarted 3 times     pending     failFast         failed
//
// The pods cause all four verdicts. CheckRollback then finds that the spec is still that of the release, that the revision is new
// with it, and that its container is failing, so it allows the rollback.
package wait
