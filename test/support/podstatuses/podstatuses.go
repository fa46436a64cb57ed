// Package podstatuses provides statuses of failing pods, as a real kubelet (Kubernetes 1.34, containerd) wrote them.
package podstatuses

import (
	"embed"
	"encoding/json"
	"regexp"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
)

//go:embed testdata/*.json
var files embed.FS

var timestamp = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ`)

// Names returns the names of all recorded statuses.
func Names() (names []string) {
	for _, entry := range must(files.ReadDir("testdata")) {
		names = append(names, strings.TrimSuffix(entry.Name(), ".json"))
	}
	return names
}

// Load returns the status in testdata/NAME.json, with its timestamps shifted so that the last one equals latest. It
// panics if there is no such file.
func Load(name string, latest time.Time) corev1.PodStatus {
	text := string(must(files.ReadFile("testdata/" + name + ".json")))
	recorded := ""
	for _, at := range timestamp.FindAllString(text, -1) {
		recorded = max(recorded, at)
	}
	shift := latest.Sub(must(time.Parse(time.RFC3339, recorded)))
	text = timestamp.ReplaceAllStringFunc(text, func(at string) string {
		return must(time.Parse(time.RFC3339, at)).Add(shift).Format(time.RFC3339)
	})
	var status corev1.PodStatus
	if err := json.Unmarshal([]byte(text), &status); err != nil {
		panic(err)
	}
	return status
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
