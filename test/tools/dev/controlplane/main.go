// Command controlplane is a whole Kubernetes control plane in one binary, which runs the component that it is invoked as.
// With a symbolic link for each component, plus kubectl, its folder is a valid KUBEBUILDER_ASSETS.
//
// The components are unmodified upstream code. They share a binary only because linking once is several times faster.
package main

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// components maps the name of each symbolic link to a function that runs the component until it exits.
var components = map[string]func(){
	"etcd":                    runEtcd,
	"kube-apiserver":          runAPIServer,
	"kube-controller-manager": runControllerManager,
	"kube-scheduler":          runScheduler,
	"kwok":                    runKwok,
	"kwok-stages":             printStages,
}

func main() {
	name := strings.TrimSuffix(filepath.Base(os.Args[0]), ".exe")

	if name == "controlplane" && slices.Equal(os.Args[1:], []string{"--names"}) {
		for _, n := range names() {
			fmt.Println(n)
		}
		return
	}

	run, ok := components[name]
	if !ok {
		usage(os.Stderr, name)
		os.Exit(2)
	}
	run()
}

func usage(w io.Writer, name string) {
	fmt.Fprintf(w, `%q is not the name of a control plane component.

This binary runs the component that it is invoked as, so call it through a link
that has one of these names:
  %s
"controlplane --names" prints them one per line.
`, name, strings.Join(names(), "\n  "))
}

func names() []string {
	all := make([]string, 0, len(components))
	for name := range components {
		all = append(all, name)
	}
	slices.Sort(all)
	return all
}
