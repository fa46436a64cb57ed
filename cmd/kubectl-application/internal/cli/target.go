package cli

import (
	"net/url"
	"os"

	"github.com/spf13/pflag"
	"k8s.io/client-go/tools/clientcmd"
	"k8s.io/utils/ptr"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/text/shell"
)

// Target returns what printed commands are to be about: a namespace of the cluster that the flags choose, as the same user.
func (f *Factory) Target(namespace string) shell.Target {
	target := shell.Target{Namespace: namespace}
	f.flags.VisitAll(func(flag *pflag.Flag) {
		if !flag.Changed || flag.Name == "namespace" {
			return
		}
		values := []string{flag.Value.String()}
		if list, is := flag.Value.(pflag.SliceValue); is {
			values = list.GetSlice()
		}
		for _, value := range values {
			target.Flags = append(target.Flags, "--"+flag.Name+"="+withoutSecret(flag.Name, value))
		}
	})
	return target
}

// DeletionTarget is Target for commands that delete. They bring KUBECONFIG along: in another terminal, they would delete what has the same
// name in another cluster, without a question. For the same reason, whoever prints them calls HoldContext before.
func (f *Factory) DeletionTarget(namespace string) shell.Target {
	target := f.Target(namespace)
	if ptr.Deref(f.Config.KubeConfig, "") == "" {
		target.Kubeconfig = os.Getenv(clientcmd.RecommendedConfigPathEnvVar)
	}
	return target
}

// PinContext makes Target name the context that is the current one now, unless a flag has chosen another. Commands may be
// pasted after the current one has changed. It is for before the first Client.
func (f *Factory) PinContext() error {
	if f.flags.Changed("context") {
		return nil
	}
	config, err := f.Config.ToRawKubeConfigLoader().RawConfig()
	if err != nil || config.CurrentContext == "" {
		return kube.ExplainConfig(err)
	}
	return f.flags.Set("context", config.CurrentContext)
}

// withoutSecret returns the value of a flag, with a placeholder for what must not be shown: whoever pastes the command fills it in.
func withoutSecret(name, value string) string {
	if name == "token" {
		return "YOUR-TOKEN"
	}
	if address, err := url.Parse(value); err == nil && address.User != nil {
		return address.Redacted()
	}
	return value
}
