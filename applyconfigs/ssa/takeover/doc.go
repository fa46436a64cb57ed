// Package takeover decides whether an owner may write an existing object, and rewrites managedFields so that an applier
// takes over the fields of managers that will never release them. It works for any kind and sends no request. Package
// ssa and the operator both use it.
package takeover
