package cluster

import (
	"os"
	"strconv"
)

const (
	// EnvAssets is the environment variable that names the first directory to search for the components' binaries.
	EnvAssets = "KUBEBUILDER_ASSETS"
	// EnvExisting is the environment variable that, if true, makes Start use the cluster of the current kubeconfig.
	EnvExisting = "USE_EXISTING_CLUSTER"
	// DefaultNodes is the default number of fake nodes in a cluster with controllers.
	DefaultNodes = 3
)

// Options configures a cluster. The zero value runs only etcd and kube-apiserver.
type Options struct {
	// Controllers also runs kube-controller-manager, kube-scheduler and kwok.
	Controllers bool
	// Nodes is the number of fake nodes, DefaultNodes if 0. Only with Controllers.
	Nodes int
	// CRDs are directories or files of CustomResourceDefinitions to install. They are established before the
	// controllers start, because the garbage collector discovers later resources only every 30 seconds.
	CRDs []string
	// AuditPolicy is the YAML of an audit.k8s.io/v1 Policy that replaces the default. The default logs the bodies of
	// writes and the metadata of other requests, and omits the admin's reads.
	AuditPolicy string
	// APIServerArgs are additional flags for kube-apiserver, such as "--feature-gates=…". They override the flags that
	// this package sets.
	APIServerArgs []string
	// Dir is the directory for data, logs, certificates and kubeconfigs. Start replaces the files of an earlier
	// cluster, and Stop deletes only etcd's data. The default is a temporary directory, which Stop removes entirely.
	Dir string
	// Kubeconfig is the path of the kubeconfig of an existing cluster to use. If it is empty, a new cluster is started
	// unless EnvExisting is true.
	Kubeconfig string
}

func (o Options) withDefaults() Options {
	if o.Nodes == 0 {
		o.Nodes = DefaultNodes
	}
	if o.AuditPolicy == "" {
		o.AuditPolicy = defaultAuditPolicy
	}
	return o
}

// UsesExisting reports whether EnvExisting is true, so that Start uses the cluster of the current kubeconfig.
func UsesExisting() bool { return Options{}.useExisting() }

// useExisting reports whether to connect to an existing cluster instead of starting one.
func (o Options) useExisting() bool {
	asked, err := strconv.ParseBool(os.Getenv(EnvExisting))
	return o.Kubeconfig != "" || (err == nil && asked)
}
