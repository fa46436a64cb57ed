package cli

import (
	"fmt"

	"github.com/spf13/cobra"
	"k8s.io/utils/ptr"
)

// ExampleName stands for the name of an Application that the user has left out.
const ExampleName = "web"

// UsageError returns the error for an incomplete command. It ends with a complete command that has the given arguments, for
// the namespace and the cluster that the flags select.
func (f *Factory) UsageError(problem string, example ...string) error {
	target := f.Target(ptr.Deref(f.Config.Namespace, ""))
	return fmt.Errorf("%s. For example:\n  %s", problem, target.Kubectl(append([]string{"application"}, example...)...))
}

// RequireName returns the check that a command has the name of one Application. The flags complete the example in its error.
func (f *Factory) RequireName(flags ...string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 1 {
			return nil
		}
		return f.UsageError("name one Application", append([]string{cmd.Name(), ExampleName}, flags...)...)
	}
}
