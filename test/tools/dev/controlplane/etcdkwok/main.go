// Command etcdkwok has etcd and kwok in one binary, as unmodified upstream code. It leaves out Kubernetes' servers, so that
// a control plane with downloaded servers does not have to compile them. conda-forge has no kwok, and its etcd is too old.
package main

import "mycompany.io/application-operator/test/tools/dev/controlplane/multicall"

func main() {
	multicall.Run(map[string]func(){
		"etcd":        runEtcd,
		"kwok":        runKwok,
		"kwok-stages": printStages,
	})
}
