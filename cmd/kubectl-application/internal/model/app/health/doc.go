// Package health summarizes the state of a Deployment, a pod or the condition Synced in a few words, and rates it with a
// [Severity]. It also finds the cause of a pod's problem. It sends no requests.
//
// The verdict on a whole Application, with its main problem and the next command, is in package overview/status.
package health
