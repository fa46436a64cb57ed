// Package owners selects the objects and fields whose managers are shown by the command owners and by the web page. Only
// read.go reads the cluster.
package owners
