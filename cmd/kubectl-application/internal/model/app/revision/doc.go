// Package revision finds the revisions of a Deployment in its ReplicaSets, and ranks them by whether they have worked. It
// sends no requests.
package revision
