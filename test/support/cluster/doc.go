// Package cluster runs Kubernetes control planes for test suites and local development: etcd and kube-apiserver, and
// optionally kube-controller-manager, kube-scheduler and kwok with fake nodes, so that Deployments roll out and Pods
// become Ready.
//
// A cluster never outlives the process that started it, even if that process is killed. Any number of clusters can run
// side by side.
//
// The binaries come from $KUBEBUILDER_ASSETS, or else from bin/controlplane or bin/controlplane-download, which make fills.
// With USE_EXISTING_CLUSTER=true, no process is started and the cluster of the current kubeconfig is used instead.
package cluster
