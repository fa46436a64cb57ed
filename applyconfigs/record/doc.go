// Package record defines the operator's field managers, and edits managedFields where an apply cannot: to take over the
// fields of an older operator, to orphan a child without changing it, and to reclaim a status after a client cleared
// managedFields. It only builds JSON patches; the caller sends them. It also knows the API server's defaults, and
// the keys by which Argo CD and Flux track an object.
package record
