// Package transfer has the commands that end conflicts: take, keep, resolve and release. They patch the managedFields of a child, which
// changes no value, or the spec of the Application, each under an optimistic lock. They never force an apply.
package claims
