// Package manifests has Deployments and Services in the manner of well-known programs, as people write them.
package manifests

import (
	"embed"
	"path"
	"strings"

	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
)

//go:embed *.yaml
var files embed.FS

// All returns the manifests by the names of their files, without the ending.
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
