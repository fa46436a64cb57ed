// Package oracle runs long random programs against the operator, and checks the cluster against a model each time that
// it comes to rest, that is, when the operator has stopped sending requests.
//
// A program is a list of steps by several actors: the author of an Application, two other appliers, a person who
// updates and patches, and an autoscaler. Further steps delete children, clear managedFields, and restart the operator
// or the API server. Many programs run at once, each in its own namespace, against one API server and one operator.
//
// The model shares no code with the operator. It reads the live objects (values, managedFields and status), all their
// earlier versions, and the audit log, and checks the invariants that are listed in run.go:
//
//   - expect.go and check.go: the state that the children and the status must reach
//   - addedpods.go: the count that blocks no release, and its record in the status
//   - transitions.go: the changes that a single write of the operator may make
//   - sent.go: that the values which other managers have sent stay, even if their claims end
//   - rest.go: that the operator then stays idle, even after a restart
//
// A failing program is reduced to the steps that are needed to fail, and printed in the format of the files in testdata.
package oracle
