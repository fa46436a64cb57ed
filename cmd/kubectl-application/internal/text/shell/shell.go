package shell

import (
	"regexp"
	"slices"
	"strings"
)

// flagName matches the name of a flag.
var flagName = regexp.MustCompile(`^--[a-z-]+$`)

// Target is what commands are about: which cluster, and which namespace of it.
type Target struct {
	Namespace string
	// Flags choose the cluster and the user, as --name=value. Without any, the kubeconfig does.
	Flags []string
	// Kubeconfig is the value of KUBECONFIG that commands bring along. Without one, they go by that of the shell.
	Kubeconfig string
}

// Kubectl returns a command line of kubectl. Of a flag with a value only the value is quoted.
func (t Target) Kubectl(args ...string) string {
	words := []string{"kubectl"}
	if t.Kubeconfig != "" {
		words = []string{"KUBECONFIG=" + Word(t.Kubeconfig), "kubectl"}
	}
	if t.Namespace != "" {
		args = append(slices.Clip(args), "--namespace="+t.Namespace)
	}
	for _, arg := range slices.Concat(args, t.Flags) {
		lead := ""
		if name, value, isFlag := strings.Cut(arg, "="); isFlag && flagName.MatchString(name) {
			lead, arg = name+"=", value
		}
		words = append(words, lead+Word(arg))
	}
	return strings.Join(words, " ")
}
