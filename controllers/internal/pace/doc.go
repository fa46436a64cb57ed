// Package pace decides when the operator may work and write: back-off after failures, a budget of writes for each Application, and the turn
// for large objects.
package pace
