// Package reassign plans how the take, keep, resolve, give and transfer commands change the ownership of fields. A plan
// edits either an object's managedFields, which changes no value, or an Application's spec. Package write sends the
// patches.
package reassign
