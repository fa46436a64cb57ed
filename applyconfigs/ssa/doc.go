// Package ssa applies an apply configuration of any kind by Server-Side Apply, without force.
//
// [Applier.Apply] compares the configuration with a live object, usually from a cache, and sends no request for a no-op or a predictable
// conflict. A conflict is a result, not an error: the caller reports it, and the next change of the object triggers the retry. With
// [Yield], the conflicting fields are omitted and the rest is applied.
//
// Every request carries the UID and resourceVersion of the live object, so it neither re-creates a deleted object nor reverts a concurrent
// change. If the live object is out of date, the error satisfies apierrors.IsConflict.
//
// The live object must have its managedFields: do not strip them from the cache.
package ssa
