// Package outcome has the result of a reconcile for one object, the names of actions in logs and metrics, and the classes of errors. It is
// pure.
package outcome
