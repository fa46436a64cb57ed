// Package toolapply predicts how a user's tool, such as kubectl, Helm, Flux or Argo CD, would apply manifests. It sends
// reads and dry runs. Package operatorapply predicts the operator's applies.
//
// [Request.Predict] (manifests.go) serves conflicts -f. For an object of any kind, it computes the object after the apply,
// and compares that with the live object and its owners (findings.go). [PredictApplication] (application.go) serves
// diff -f, which needs only the Application after the apply.
//
// A dry run of the apply gives the result where it can. The plugin never forces, and a dry run cannot migrate
// managedFields, so in the other cases both use the same local merges (serverside.go, clientside.go). Request.Predict
// then has the API server default and validate the result in a dry run of a plain patch (dryrun.go). If the result is
// invalid, further dry runs find the fields that cause it (dryrun_blame.go).
package toolapply
