// Package uninstall finds the objects that would be deleted with the operator. It reads the cluster.
package uninstall
