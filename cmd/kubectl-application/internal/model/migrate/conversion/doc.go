// Package conversion converts an existing Deployment and Service to an Application, and an Application's children to
// plain manifests. It sends no requests. It accepts a spec only if the operator's own code builds exactly the original
// objects from it.
package conversion
