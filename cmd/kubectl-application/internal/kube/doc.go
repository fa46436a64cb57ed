// Package kube is the plugin's client for the API server. It resolves references, reads, lists and watches objects, and
// adds advice for the user to errors.
package kube
