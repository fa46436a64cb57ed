// Package conversion makes an Application of a Deployment and a Service that exist already, and plain manifests of what an
// Application has made. It asks no cluster: the operator's own code says what becomes of a spec, and so a spec is right if
// that code makes of it just the objects that were there.
package conversion
