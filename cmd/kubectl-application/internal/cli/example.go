package cli

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// ExampleName stands for the name of an Application that the user has left out.
const ExampleName = "web"

// UsageError returns the error for an incomplete command. It ends with a complete command that has the given arguments, for
// the namespace and the cluster that the flags select.
func (f *Factory) UsageError(problem string, example ...string) error {
	target := f.Target(f.ChosenNamespace())
	return fmt.Errorf("%s. For example:\n  %s", problem, target.Kubectl(append([]string{"application"}, example...)...))
}

// RequireName returns the check that a command has the name of one Application. The flags complete the example in its error.
func (f *Factory) RequireName(flags ...string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		if len(args) == 1 {
			return nil
		}
		return f.UsageError("name one Application", Example(cmd, []string{ExampleName}, flags...)...)
	}
}

// Example returns the arguments of a complete command. It has the user's flags apart from --yes, so that it does no more than
// the user has asked for, and those of the required flags that are still missing.
func Example(cmd *cobra.Command, names []string, required ...string) []string {
	example := append([]string{cmd.Name()}, names...)
	cmd.LocalFlags().VisitAll(func(flag *pflag.Flag) {
		if flag.Changed && flag.Name != "yes" {
			example = append(example, argumentsOf(flag)...)
		}
	})
	selectsFields := slices.ContainsFunc([]string{"field", "manager", "shared"}, cmd.Flags().Changed)
	for _, flag := range required {
		name, _, _ := strings.Cut(strings.TrimPrefix(flag, "--"), "=")
		wouldWiden := name == "all" && selectsFields
		if !cmd.Flags().Changed(name) && !wouldWiden {
			example = append(example, flag)
		}
	}
	return example
}

func argumentsOf(flag *pflag.Flag) (arguments []string) {
	if flag.Value.Type() == "bool" && flag.Value.String() == "true" {
		return []string{"--" + flag.Name}
	}
	for _, value := range valuesOf(flag) {
		arguments = append(arguments, "--"+flag.Name+"="+value)
	}
	return arguments
}
