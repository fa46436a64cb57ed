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

// Target returns the target for commands that the plugin prints: the given namespace, and the cluster and user that the
// flags select.
func (f *Factory) Target(namespace string) shell.Target {
	target := shell.Target{Namespace: namespace}
	f.flags.VisitAll(func(flag *pflag.Flag) {
		if !flag.Changed || flag.Name == "namespace" {
			return
		}
		for _, value := range valuesOf(flag) {
			target.Flags = append(target.Flags, "--"+flag.Name+"="+withoutSecret(flag.Name, value))
		}
	})
	return target
}

// DeletionTarget is Target for commands that delete objects. These commands also set KUBECONFIG: pasted into another
// terminal, they could otherwise delete objects of the same name in another cluster, without confirmation. For the same
// reason, callers must call PinContext first.
func (f *Factory) DeletionTarget(namespace string) shell.Target {
	target := f.Target(namespace)
	if ptr.Deref(f.Config.KubeConfig, "") == "" {
		target.Kubeconfig = os.Getenv(clientcmd.RecommendedConfigPathEnvVar)
	}
	return target
}

// PinContext makes Target name the kubeconfig's current context, unless --context is set, because the user may paste a
// command after switching contexts. Call it before the first call of Client.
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

// withoutSecret returns the value of a flag with a placeholder for a token or password. The user fills it in after
// pasting the command.
func withoutSecret(name, value string) string {
	if name == "token" {
		return "YOUR-TOKEN"
	}
	if address, err := url.Parse(value); err == nil && address.User != nil {
		return address.Redacted()
	}
	return value
}

func valuesOf(flag *pflag.Flag) []string {
	if list, is := flag.Value.(pflag.SliceValue); is {
		return list.GetSlice()
	}
	return []string{flag.Value.String()}
}
