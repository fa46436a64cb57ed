// Package spec changes the spec of an Application so that it agrees with what others have made of its children.
package spec
