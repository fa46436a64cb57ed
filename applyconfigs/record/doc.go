// Package record defines the operator's field managers, and edits managedFields where an apply cannot: to take over the
// fields of an older operator, to orphan a child without changing it, and to reclaim a status after a client cleared
// managedFields. It only builds JSON patches; the caller sends them.
package record
