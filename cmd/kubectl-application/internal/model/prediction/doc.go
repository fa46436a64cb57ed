// Package prediction predicts the operator's writes to the children of an Application. The operator's own code builds, plans and checks the
// applies, and the API server answers them in unforced dry runs, so that defaults, admission and validation count.
package prediction
