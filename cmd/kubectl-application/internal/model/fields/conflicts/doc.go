// Package conflicts finds the fields of an Application's children that conflict now, the commands that end each conflict,
// and the cautions to read first. It uses the operator's own planning code, so its result does not depend on a running
// operator. It sends no requests.
//
// Package fileconflicts has the conflicts of an apply that has not happened yet.
package conflicts
