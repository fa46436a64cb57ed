// Package diff implements "kubectl application diff", which shows the predicted changes to an Application's children.
package diff
