// Package kustomize knows the configuration with which kustomize updates Applications, and the names that kustomize
// generates. It sends no requests.
package kustomize
