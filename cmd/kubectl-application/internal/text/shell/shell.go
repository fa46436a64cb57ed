package shell

import (
	"regexp"
	"slices"
	"strings"
)

// flagName matches the name of a flag.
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
