// Package envtest tests Server-Side Apply conflicts on a real API server, started by controller-runtime's envtest.
//
// The package depends only on applyconfigs/ssa, so it can be copied into another operator: replace the table in kinds_test.go with the
// kinds of that operator. KUBEBUILDER_ASSETS must name a directory with etcd and kube-apiserver.
package envtest
