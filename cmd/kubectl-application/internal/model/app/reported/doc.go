// Package reported reads the operator's reports on an Application: its conditions, their messages and its
// Events. It sends no requests.
//
// Users mix releases of the operator and the plugin, so code that depends on the operator's wording belongs here, and must
// keep reading the wording of each released operator. The files released_test.go in the packages status and wait have
// those messages.
package reported
