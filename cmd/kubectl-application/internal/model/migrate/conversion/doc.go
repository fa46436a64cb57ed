// Package conversion converts an existing Deployment and Service to an Application (convert.go), and an Application's
// children to plain manifests (export.go). It accepts a spec only if the operator's own code builds exactly the original
// objects from it. It sends no requests.
package conversion
