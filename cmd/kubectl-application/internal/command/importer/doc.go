// Package importer implements "kubectl application import". It prints the Applications for Deployments and the effect of their
// adoption, and carries the adoption out.
package importer
