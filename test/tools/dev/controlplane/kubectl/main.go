// Command kubectl is the unmodified upstream kubectl. It is a separate binary because tests run it hundreds of times, and
// the control plane binary spends a tenth of a second initializing packages that kubectl does not need.
package main

import (
	"os"

	_ "k8s.io/client-go/plugin/pkg/client/auth" // credentials of cloud kubeconfigs
	"k8s.io/component-base/cli"
	"k8s.io/component-base/logs"
	"k8s.io/kubectl/pkg/cmd"
	"k8s.io/kubectl/pkg/cmd/util"
)

func main() {
	// Constructing the command already writes logs (plugins, kuberc), so the verbosity must be set before cobra parses
	// the flags. cobra reports an invalid value later.
	_, _ = logs.GlogSetter(cmd.GetLogVerbosity(os.Args))
	if err := cli.RunNoErrOutput(cmd.NewDefaultKubectlCommand()); err != nil {
		util.CheckErr(err)
	}
}
