// Package fileconflicts serves conflicts -f: it names the conflicts that applying a file would cause, and advises on each.
// The packages toolapply and operatorapply supply the predictions. It sends no requests.
package fileconflicts
