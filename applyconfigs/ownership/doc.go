// Package ownership predicts the result of an unforced Server-Side Apply: whether it would change a live object, and
// with which field managers it would conflict.
//
// The package is pure and never contacts an API server. It computes every result from a live object, its managedFields
// and an apply configuration, with the merge code that the API server runs (sigs.k8s.io/structured-merge-diff).
//
// An [Intent] is an apply configuration together with the manager that applies it. [Intent.Compare] reports whether
// applying it would change anything, [Intent.Conflicts] predicts its conflicts, and [Intent.Without] removes the
// conflicting fields from it.
package ownership
