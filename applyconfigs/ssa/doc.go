// Package ssa keeps objects of any kind in sync by Server-Side Apply, without force.
//
// [Applier.ApplySet] reconciles all children of an owner: it reads them, sets their controller reference, applies them, and prunes those
// that are no longer wanted. [SetResult.Condition] reports the outcome, and [IsImmutable] recognizes an error that a retry cannot fix.
// [Applier.Apply] handles one object, or its status. Options.FormerManagers migrates objects that earlier releases wrote by Update.
// [CreateOnly] marks values that are set once, such as a generated password.
//
// Both calls compare the configuration with the live object, usually from a cache, and send no request for a no-op or a predictable
// conflict. A conflict is a result, not an error: the caller reports it, and the next change of the object triggers the retry. With
// [Yield], the conflicting fields are omitted and the rest is applied.
//
// Every request is conditional on the live object, so it neither re-creates a deleted object nor reverts a concurrent change. If the live
// object is out of date, the error satisfies apierrors.IsConflict.
//
// Keep managedFields in the cache. Without them, only a request finds a no-op or a conflict, and nothing is migrated.
//
// # Low-level calls
//
// [Applier.Intent], [Applier.Migrate], [Applier.Plan], [Applier.Execute], [Applier.Recall] and [Applier.Delete] are the stages of those
// calls, for a controller that orders or paces its writes itself.
//
// # Rare limits
//
//   - If the managedFields of a response are too large to decode safely, the error is a *managedfields.TooLargeError, although the write
//     has succeeded.
//   - If a webhook pins image tags and a tag has moved, a restart of the Applier or a scale of the object replaces the pods, and an
//     unchanged Job gives ImmutableField. Use digests, and mark Jobs with CreateOnly. Do not give such a Job ttlSecondsAfterFinished,
//     because a deleted Job runs again.
//   - If the platform appends a pull secret to a ServiceAccount whose imagePullSecrets you set, the conflict stops the pruning. Put your
//     pull secrets into the pod template instead.
//   - If a child moves to an API version with a new default, each apply can fail with field not declared in schema, as kubectl's does.
//     Rewrite apiVersion in the child's managedFields.
//   - A memo does not notice a change of admission webhooks or of a CRD's defaults.
//   - The stringData of a Secret is applied as data. Another manager that applies stringData does not own the stored keys, so neither side
//     gets a conflict.
//   - Yield cannot omit a field whose owner uses an API version with a different path for it. That conflict blocks the apply.
//   - The Go type of a custom resource hides whether a nullable omitempty string is null or "", so a change to "" is missed. An
//     unstructured live object is exact.
//   - A custom resource with a status field must enable the status subresource.
package ssa
