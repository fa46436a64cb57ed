// Package claims plans how take, keep, resolve, release and transfer change the ownership of fields. A plan edits the managedFields of
// an object, which changes no value, or the spec of an Application. Package write sends it.
package claims
