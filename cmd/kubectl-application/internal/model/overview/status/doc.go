// Package status derives the report on an Application: whether it is in sync, why its pods do not run, and the next
// command to run. Start at diagnosis.go, which chooses the main problem among those of cause*.go. It sends no requests.
package status
