// Package spec knows where the spec of an Application has a value, in a short field or in spec.deployment, and writes
// values there. It sends no requests.
package spec
