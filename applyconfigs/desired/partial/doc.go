// Package partial parses partial objects, which contain some fields of a kind, and merges them over apply
// configurations by the rules of Server-Side Apply.
//
// Partial objects are unvalidated user input, so [Parse] is strict. It reports every unknown field, every value of the
// wrong type, and every list entry with a missing or duplicate key, each with its path.
//
// [Object.MergeOver] uses the API server's merge code (sigs.k8s.io/structured-merge-diff) and schema. Maps and keyed
// lists are merged by key; all other values are replaced as a whole.
//
// The package is pure.
package partial
