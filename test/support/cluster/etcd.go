package cluster

import "strconv"

const etcdName = "etcd"

// startEtcd starts etcd and returns immediately, because kube-apiserver waits until etcd is ready.
func (c *Cluster) startEtcd() error {
	client, peer := "http://"+c.etcdPort.address(), "http://"+c.peerPort.address()
	// etcd's work is mostly sequential. With several threads, it spends a fifth of its CPU time waking them.
	return c.startComponent(etcdName, []string{"GOMAXPROCS=1"},
		"--data-dir="+c.layout.etcdData(),
		"--listen-client-urls="+client,
		"--advertise-client-urls="+client,
		"--listen-peer-urls="+peer,
		"--initial-advertise-peer-urls="+peer,
		"--initial-cluster=default="+peer,
		"--socket-reuse-port=true", // see reservedPort
		"--unsafe-no-fsync=true",   // the data needn't survive a power cut
		"--log-level=warn",
		"--quota-backend-bytes="+strconv.FormatInt(c.storeLimit, 10),
	)
}
