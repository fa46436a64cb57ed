// Package health summarizes the state of a Deployment, a pod or the condition Synced in a few words, and rates it with a
// [Severity]. It also finds the cause of a pod's problem. It sends no requests.
package health
