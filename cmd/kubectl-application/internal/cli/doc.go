// Package cli holds the parts of the command line that all commands share: the factory, common flags, exit codes, the terminal and
// completion.
package cli
