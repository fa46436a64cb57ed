// Package kube is the plugin's client of the API server: it resolves references, reads, lists and watches objects, and adds the
// next step to the errors.
package kube
