// Package reassign plans how the commands take, keep, resolve, give and transfer change the owners of fields. A plan edits
// either an object's managedFields, which changes no value, or an Application's spec. The package sends reads and dry
// runs, and package write sends the patches.
//
// The files are named after the commands. selection*.go validate --field and --manager, and effects*.go predict what else
// a plan changes.
package reassign
