// Package outcome defines the result of a reconcile for one object, the names of outcomes in logs and metrics, and the
// classes of errors. It has no side effects.
package outcome
