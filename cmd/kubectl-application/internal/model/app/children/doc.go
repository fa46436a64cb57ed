// Package children models the children of an Application as the operator does: their desired state, whether the operator
// may write to them, and the applies that it would send. It sends no requests.
package children
