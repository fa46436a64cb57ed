package cli

import (
	"bufio"
	"cmp"
	"fmt"
	"io"

	"github.com/spf13/pflag"
	"k8s.io/cli-runtime/pkg/genericclioptions"
	"k8s.io/cli-runtime/pkg/genericiooptions"
	"k8s.io/client-go/rest"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/kube"
)

// Factory is what every command is made with: its streams, and the cluster that the flags and the environment choose.
// Nothing is read and nobody is called before a command asks.
type Factory struct {
	genericiooptions.IOStreams
	// Config is kubectl's own set of flags for choosing a cluster, a user and a namespace.
	Config *genericclioptions.ConfigFlags
	// Colour says when output is coloured: auto, always or never.
	Colour Colour

	// flags are those of Config.
	flags *pflag.FlagSet
	// input reads In for all questions: what it reads ahead is the answer to the next one.
	input *bufio.Reader
}

// NewFactory returns a factory for these streams. Only what can be seen gets into them.
func NewFactory(streams genericiooptions.IOStreams) *Factory {
	f := &Factory{Colour: ColourAuto, flags: pflag.NewFlagSet("", pflag.ContinueOnError), input: bufio.NewReader(streams.In)}
	out, errOut := &escapingWriter{out: streams.Out}, &escapingWriter{out: streams.ErrOut}
	out.coloured = func() bool { return f.Terminal().Colour }
	f.IOStreams = genericiooptions.IOStreams{In: streams.In, Out: out, ErrOut: errOut}
	f.Config = genericclioptions.NewConfigFlags(true).WithWarningPrinter(f.IOStreams)
	f.Config.AddFlags(f.flags)
	return f
}

// Flush ends the output.
func (f *Factory) Flush() {
	for _, stream := range []io.Writer{f.Out, f.ErrOut} {
		if escaping, is := stream.(*escapingWriter); is {
			_ = escaping.Flush() // if nobody reads any more, nobody is to be told either
		}
	}
}

// AddFlags adds the flags that all commands have.
func (f *Factory) AddFlags(flags *pflag.FlagSet) {
	flags.AddFlagSet(f.flags)
	flags.Var(&f.Colour, "color", "When to colour the output: auto (on a terminal, unless NO_COLOR is set), always or never.")
}

// Namespace returns the namespace that the flags, or else the context, choose.
func (f *Factory) Namespace() (string, error) {
	namespace, _, err := f.Config.ToRawKubeConfigLoader().Namespace()
	if err != nil {
		return "", fmt.Errorf("finding the namespace: %w", kube.ExplainConfig(err))
	}
	return namespace, nil
}

// ChosenNamespace returns the namespace that the flag chooses, or nothing. The context's is only a default, which files may override.
func (f *Factory) ChosenNamespace() string { return ptr.Deref(f.Config.Namespace, "") }

// Cluster returns the name that the kubeconfig has for the chosen cluster, or else its address.
func (f *Factory) Cluster() string {
	if server := ptr.Deref(f.Config.APIServer, ""); server != "" {
		return withoutSecret("server", server)
	}
	name := ptr.Deref(f.Config.ClusterName, "")
	config, _ := f.Config.ToRawKubeConfigLoader().RawConfig() // Client reports the error
	if chosen := config.Contexts[cmp.Or(ptr.Deref(f.Config.Context, ""), config.CurrentContext)]; name == "" && chosen != nil {
		return chosen.Cluster
	}
	return name
}

// Client returns a client with the user's rights, which reads without any cache.
func (f *Factory) Client() (*kube.Client, error) {
	namespace, err := f.Namespace()
	if err != nil {
		return nil, err
	}
	config, err := f.restConfig()
	if err != nil {
		return nil, err
	}
	mapper, err := f.Config.ToRESTMapper()
	if err != nil {
		return nil, kube.ExplainConfig(err)
	}
	kubernetes, err := client.NewWithWatch(config, client.Options{Scheme: kube.Scheme(), Mapper: mapper})
	if err != nil {
		return nil, fmt.Errorf("creating a client: %w", err)
	}
	return kube.NewClient(kubernetes, namespace, f.Target("").Flags, f.Config.ToDiscoveryClient), nil
}

func (f *Factory) restConfig() (*rest.Config, error) {
	config, err := f.Config.ToRESTConfig()
	if err != nil {
		return nil, kube.ExplainConfig(err)
	}
	config.QPS = -1 // the API server sees to fairness by itself
	config.WarningHandler = rest.NewWarningWriter(f.ErrOut, rest.WarningWriterOptions{Deduplicate: true})
	return config, nil
}
