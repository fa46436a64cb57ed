// Package manifests provides realistic Deployment and Service manifests, modelled on those of well-known programs.
package manifests

import (
	"embed"
	"path"
	"strings"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
)

//go:embed *.yaml
var files embed.FS

// All returns the manifests by file name, without the extension.
func All() map[string]string {
	all := map[string]string{}
	entries, err := files.ReadDir(".")
	utilruntime.Must(err)
	for _, entry := range entries {
		content, err := files.ReadFile(path.Base(entry.Name()))
		utilruntime.Must(err)
		all[strings.TrimSuffix(entry.Name(), ".yaml")] = string(content)
	}
	return all
}
