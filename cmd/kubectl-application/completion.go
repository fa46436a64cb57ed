package main

import (
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"
)

// completer is the name under which kubectl looks for a program that completes the plugin's command line.
const completer = "kubectl_complete-application"

// arguments returns the arguments for the root command. If the plugin was started through a link named after the
// completer, they are prefixed with cobra's request for completions.
func arguments(args []string) []string {
	name := strings.TrimSuffix(filepath.Base(args[0]), ".exe")
	if name == completer {
		return append([]string{cobra.ShellCompRequestCmd}, args[1:]...)
	}
	return args[1:]
}
