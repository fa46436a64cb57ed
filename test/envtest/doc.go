// Package envtest tests Server-Side Apply conflicts on a real API server, started by controller-runtime's envtest.
//
// The package depends only on the public packages ssa and ownership, so it can be copied into another operator: replace the table in
// kinds_test.go with the kinds of that operator. There, KUBEBUILDER_ASSETS must name a directory with etcd and kube-apiserver.
//
// The test in differential_test.go changes objects at random, and compares each result with a dry run. SSA_SEEDS sets its number of seeds
// for each kind. A failure prints the history of the object, and the command that repeats it.
//
// The test in lag_test.go runs an operator under a manager whose cache lags, while other managers edit, create and delete its objects. It
// checks every stored revision for a lost value, finalizer or object, and for a wrong condition. SSA_LAG_SEEDS sets its number of seeds.
package envtest
