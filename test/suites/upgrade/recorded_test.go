package upgrade

import (
	"os"
	"path/filepath"
	"slices"

	"k8s.io/apimachinery/pkg/util/version"
)

// A release is a folder in testdata, named by its version. It holds the release's manifests and chart values, the objects that its
// operator wrote, the results of the plugin's commands on those objects, and the command sequences of its manual.
// A file that the folder lacks is the same as in the previous release.
type release string

// rolesRelease is the oldest release whose roles the current operator must work with.
const rolesRelease release = "v0.1.0-alpha.2"

var firstRelease = releases()[0]

const (
	manifestsFile = "install.yaml"
	objectsFile   = "objects.jsonl"
	valuesFile    = "values.yaml"
	commandsFile  = "commands.txtar"
)

// resultsFile returns the name of the file with the results of a release's plugin and operator.
func resultsFile(of release) string { return "results-" + string(of) + ".txt" }

func (r release) manifests() string { return r.find(manifestsFile)[0] }
func (r release) objects() string   { return r.find(objectsFile)[0] }
func (r release) values() string    { return r.find(valuesFile)[0] }
func (r release) commands() string  { return r.path(commandsFile) }

// results returns the files with the results of released plugins on the objects of r.
func (r release) results() []string { return r.find(resultsFile("*")) }

// path returns the path of a file in the release's own folder.
func (r release) path(name string) string { return filepath.Join("testdata", string(r), name) }

// has reports whether the release's own folder has a file.
func (r release) has(name string) bool {
	_, err := os.Stat(r.path(name))
	return err == nil
}

// find returns the files that match a pattern in the newest release up to r that has any. If none has, it returns the pattern
// in the folder of r, so that the caller's error names the missing file.
func (r release) find(pattern string) []string {
	for _, earlier := range slices.Backward(releases()) {
		if earlier.compare(r) > 0 {
			continue
		}
		files, _ := filepath.Glob(earlier.path(pattern)) // the pattern is valid
		if len(files) > 0 {
			return files
		}
	}
	return []string{r.path(pattern)}
}

// compare orders releases by their versions.
func (r release) compare(other release) int {
	order, err := version.MustParseSemantic(string(r)).Compare(string(other))
	if err != nil {
		panic(err)
	}
	return order
}

// releases returns all recorded releases, oldest first.
func releases() (all []release) {
	entries, err := os.ReadDir("testdata")
	if err != nil {
		panic(err)
	}
	for _, entry := range entries {
		if entry.IsDir() {
			all = append(all, release(entry.Name()))
		}
	}
	slices.SortFunc(all, release.compare)
	return all
}
