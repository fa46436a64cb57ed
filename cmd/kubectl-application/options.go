package main

import (
	"fmt"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// usageTemplate lists only a command's own flags. The many flags that are shared with kubectl are listed by the command
// "options".
const usageTemplate = `Usage:{{if .Runnable}}
  {{.UseLine}}{{end}}{{if .HasAvailableSubCommands}}
  {{.CommandPath}} COMMAND{{end}}
{{- if .HasExample}}

Examples:
{{.Example}}{{end}}
{{- range $group := .Groups}}

{{.Title}}:{{range $.Commands}}{{if and .IsAvailableCommand (eq .GroupID $group.ID)}}
  {{rpad .Name .NamePadding}} {{.Short}}{{end}}{{end}}{{end}}
{{- if and .HasParent .HasAvailableLocalFlags}}

Options:
{{flagUsages .LocalFlags | trimTrailingWhitespaces}}
{{end}}{{if .HasAvailableSubCommands}}

"{{.CommandPath}} COMMAND --help" describes a command.{{end}}
"{{.Root.CommandPath}} options" lists the options for cluster, namespace and user.
`

// helpWidth is the width of a standard terminal.
const helpWidth = 80

// flagUsages formats the help of the flags. Flags with a long list of choices come last, so that they do not widen the
// first column for the rest.
func flagUsages(flags *pflag.FlagSet) string {
	const maxType = 30
	short, long := &pflag.FlagSet{SortFlags: true}, &pflag.FlagSet{SortFlags: true}
	flags.VisitAll(func(flag *pflag.Flag) {
		if len(flag.Value.Type()) > maxType {
			long.AddFlag(flag)
		} else {
			short.AddFlag(flag)
		}
	})
	return plainUsages(short) + plainUsages(long)
}

// plainUsages is FlagUsages without the "[=true|false]" that pflag prints after every Boolean flag.
func plainUsages(flags *pflag.FlagSet) string {
	plain := &pflag.FlagSet{SortFlags: true}
	flags.VisitAll(func(flag *pflag.Flag) {
		shown := *flag
		if flag.Value.Type() == "bool" {
			shown.Value = struct{ pflag.Value }{flag.Value} // hides the method IsBoolFlag
		}
		plain.AddFlag(&shown)
	})
	return plain.FlagUsagesWrapped(helpWidth)
}

func newOptionsCommand() *cobra.Command {
	return &cobra.Command{
		Use:               "options",
		Short:             "List the options that all commands have",
		Long:              "List the options that all commands accept: kubectl's options for the cluster, the namespace and the user, and --color.",
		Example:           "  kubectl application options",
		Args:              cobra.NoArgs,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, _ []string) error {
			_, err := fmt.Fprint(cmd.OutOrStdout(), "These options can be given to any command:\n\n"+plainUsages(cmd.Root().PersistentFlags()))
			return err
		},
	}
}
