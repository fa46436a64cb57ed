// Package snapshot reads an Application with its children and, on request, its pods, endpoints and Events. The result is a
// [State], from which the other models derive their answers. Only the files read*.go read the cluster.
package snapshot
