// Package dryrundefaults finds the fields of an object that the API server has defaulted. No static list covers every
// Kubernetes version, so the package creates the object in dry runs without some of its fields. A field that comes back
// with its original value is a default, unless the object's manifest has it.
//
// It has no client: the caller's [Create] sends the dry runs.
package dryrundefaults
