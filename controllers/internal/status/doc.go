// Package status derives the conditions, phase, messages and remedies of an Application. It is pure and deterministic, so an unchanged
// state causes no write.
package status
