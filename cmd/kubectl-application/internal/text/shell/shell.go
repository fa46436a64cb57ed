// Package shell writes command lines that people can paste into a POSIX shell.
package shell

import (
	"regexp"
	"slices"
	"strings"

	"mycompany.io/application-operator/applyconfigs/ssa/printable"
)

var flagName = regexp.MustCompile(`^--[a-z-]+$`)

// Target is the cluster and the namespace that printed commands address.
type Target struct {
	Namespace string
	// Flags select the cluster and the user, each as --name=value. Without flags, the kubeconfig decides.
	Flags []string
	// Kubeconfig, if not empty, is set as KUBECONFIG in front of each command.
	Kubeconfig string
}

// Kubectl returns a shell-quoted kubectl command line for the target. In --name=value, only the value is quoted.
func (t Target) Kubectl(args ...string) string {
	words := []string{"kubectl"}
	if t.Kubeconfig != "" {
		words = []string{"KUBECONFIG=" + quote(t.Kubeconfig), "kubectl"}
	}
	if t.Namespace != "" {
		args = append(slices.Clip(args), "--namespace="+t.Namespace)
	}
	for _, arg := range slices.Concat(args, t.Flags) {
		lead := ""
		if name, value, isFlag := strings.Cut(arg, "="); isFlag && flagName.MatchString(name) {
			lead, arg = name+"=", value
		}
		words = append(words, lead+quote(arg))
	}
	return strings.Join(words, " ")
}

// plain matches words that need no quotes in any shell, at any position.
var plain = regexp.MustCompile(`^[A-Za-z0-9_./:,@+-][A-Za-z0-9_./:=,@%+-]*$`)

// quote returns s as one word for a POSIX shell. Unprintable characters are first replaced by visible escapes, which the
// shell reads as literal text, so a pasted command contains nothing that the user could not see.
func quote(s string) string {
	s = printable.Text(s)
	if plain.MatchString(s) {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}
