// Package diff is the command that shows the predicted changes to the children of an Application.
package diff
