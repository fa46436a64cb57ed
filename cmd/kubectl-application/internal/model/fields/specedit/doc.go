// Package specedit finds the edit of an Application's spec that ends a conflict and keeps the live value. Start at [FindEdit].
// The command keep starts in package reassign, which turns that edit into patches.
//
// It has no client: the caller's functions in [Options] send the dry runs.
package specedit
