// Package spec edits the spec of an Application so that it agrees with the changes that other managers have made to its
// children.
package spec
