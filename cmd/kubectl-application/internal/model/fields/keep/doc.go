// Package keep finds the edit of an Application's spec that ends a conflict and keeps the live value. Start at [FindEdit].
// Package reassign turns that edit into the patches of the command keep.
//
// It has no client: the caller's functions in [Options] send the dry runs.
package keep
