// Command controlplane has Kubernetes' servers in one binary, as unmodified upstream code. With the links that ./build
// creates for it and for etcdkwok, plus kubectl, its folder is a valid KUBEBUILDER_ASSETS.
package main

import "mycompany.io/application-operator/test/tools/dev/controlplane/multicall"

func main() {
	multicall.Run(map[string]func(){
		"kube-apiserver":          runAPIServer,
		"kube-controller-manager": runControllerManager,
		"kube-scheduler":          runScheduler,
	})
}
