// Package planner computes the unforced applies that take a live object to its desired state.
//
// Most plans have one apply or none. A plan has more where a single apply would do harm: a replica count that loses its
// last owner falls back to the API server's default, and an unowned field can make the object invalid. Each step leaves
// a valid object from which the rest can be planned again, so a crash between two steps loses nothing.
//
// The planner also knows constraints that a schema does not express, such as mutually exclusive fields. If another manager owns a field
// that excludes a desired one, that is a conflict.
//
// The package is pure and works on any kind. kinds.go has the rules of individual kinds.
package planner
