package verify

import (
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"
	"sigs.k8s.io/yaml"
)

const modelFolder = "cmd/kubectl-application/internal/model"

// modelRow matches a row of the table of packages, and captures the package and its requests.
var modelRow = regexp.MustCompile("(?m)^\\| `(\\w+/\\w+)` \\|.*\\|([^|]*)\\|$")

// listedModels reports for each package in the models' README whether it sends requests.
func listedModels(t *testing.T) map[string]bool {
	t.Helper()
	sendsRequests := map[string]bool{}
	for _, row := range modelRow.FindAllStringSubmatch(pages(t)[modelFolder+"/README.md"], -1) {
		sendsRequests[row[1]] = row[2] != " "
	}
	return sendsRequests
}

func TestModelsReadmeListsExactlyThePackages(t *testing.T) {
	files, err := filepath.Glob(filepath.Join(root, modelFolder, "*", "*", "*.go"))
	if err != nil {
		t.Fatal(err)
	}
	var packages []string
	for _, file := range files {
		folder := filepath.Dir(file)
		packages = append(packages, filepath.Base(filepath.Dir(folder))+"/"+filepath.Base(folder))
	}
	if diff := cmp.Diff(slices.Compact(packages), slices.Sorted(maps.Keys(listedModels(t)))); diff != "" {
		t.Errorf("models (-packages +README):\n%s", diff)
	}

	ungrouped, err := filepath.Glob(filepath.Join(root, modelFolder, "*", "*.go"))
	if err != nil || len(ungrouped) > 0 {
		t.Errorf("these files belong to no package in a group: %v, %v", ungrouped, err)
	}
}

func TestLinterAllowsAClientOnlyToTheModelsThatListRequests(t *testing.T) {
	content, err := os.ReadFile(filepath.Join(root, ".golangci.yml"))
	if err != nil {
		t.Fatal(err)
	}
	type rule struct{ Path, Text string }
	var config struct {
		Linters struct{ Exclusions struct{ Rules []rule } }
	}
	if err := yaml.Unmarshal(content, &config); err != nil {
		t.Fatal(err)
	}

	for name, sendsRequests := range listedModels(t) {
		mayHaveClient := slices.ContainsFunc(config.Linters.Exclusions.Rules, func(r rule) bool {
			isException := r.Text == "this model has no client" && r.Path != ""
			return isException && regexp.MustCompile(r.Path).MatchString(modelFolder+"/"+name+"/doc.go")
		})
		if mayHaveClient != sendsRequests {
			t.Errorf("%s: the linter allows a client: %t; the README lists requests: %t", name, mayHaveClient, sendsRequests)
		}
	}
}
