// Package multicall lets one binary run the component that it is invoked as, through a symbolic link of that name.
// Components share a binary only because linking once is several times faster.
package multicall

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// Run calls the component that has the program's name. Under any other name, the argument --names lists the components.
func Run(components map[string]func()) {
	name := strings.TrimSuffix(filepath.Base(os.Args[0]), ".exe")
	if run, ok := components[name]; ok {
		run()
		return
	}

	names := slices.Sorted(maps.Keys(components))
	if slices.Equal(os.Args[1:], []string{"--names"}) {
		fmt.Println(strings.Join(names, "\n"))
		return
	}
	fmt.Fprintf(os.Stderr, `%q is not the name of a control plane component.

This binary runs the component that it is invoked as, so call it through a link
that has one of these names:
  %s
The argument --names prints them one per line.
`, name, strings.Join(names, "\n  "))
	os.Exit(2)
}
