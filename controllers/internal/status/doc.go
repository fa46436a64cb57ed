// Package status derives the status of an Application. It is pure and deterministic, so an unchanged state causes no write.
//
// It decides first, and writes the sentences last:
//
//	verdict            decides each condition and the phase, in one file for each. It has no sentence
//	message            writes each message, in one file for each. It decides no condition
//	message/conflict   has the sentences on fields that other managers own, in one file for each situation
//	message/phrase     joins, names and bounds the parts of a message
//	history            keeps status.history, and is the only part with a memory
package status
