// Package fieldtree combines an object's content with its managedFields into a tree. Each node is a field, with its
// value and exactly the managers that own it.
//
// The package sends no requests, and accepts any input from a file: managedFields may be absent, malformed, written at
// other API versions, or name fields that the object lacks. If the schema of the kind is known, it determines which
// lists have keys and which values are atomic. Otherwise both are inferred from managedFields.
package fieldtree
