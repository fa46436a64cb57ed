// Package tree arranges an Application, its children, and their ReplicaSets and pods as a tree of rows. Only
// [List.Complete] reads the cluster.
package tree
