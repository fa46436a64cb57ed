// Package ratelimit decides when the operator may work and write: back-off after failures, a budget of writes for each Application, and the lock
// for large objects.
package ratelimit
