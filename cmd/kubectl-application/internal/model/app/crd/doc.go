// Package crd checks Applications against the schema of a CustomResourceDefinition, with the API server's own code. Only
// [Read] reads the cluster.
package crd
