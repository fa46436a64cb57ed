package incidents

import (
	"os"
	"path/filepath"
	"strings"

	"mycompany.io/application-operator/apis/application/v1alpha1"
)

// Scenario is a row that CI replays on a real cluster, and that test/README.md shows under its title.
type Scenario struct {
	Title    string
	Policy   v1alpha1.ConflictPolicy
	Commands string
}

// Scenarios lists the named rows, in the order of test/README.md.
var Scenarios = []Scenario{
	{"A hotfix blocks the next release", v1alpha1.ConflictAbort, "set-image release-image"},
	{"A committed hotfix ends, and the next release goes out", v1alpha1.ConflictAbort, "set-image commit release-image"},
	{"One release replaces an undo with a fix", v1alpha1.ConflictAbort, "release-image undo release-fix"},
	{"The line stays in the file, and the next hotfix is protected", v1alpha1.ConflictAbort, "set-image release-fix set-image"},
	{"An undone variable stays out", v1alpha1.ConflictAbort, "release-env undo"},
	{"A load balancer waits behind the undo of an image", v1alpha1.ConflictAbort, "release-image undo publish"},
	{"A release goes out beside added pods", v1alpha1.ConflictAbort, "scale-5 release-image"},
	{"A release waits behind a scale down, also after a scale up", v1alpha1.ConflictAbort, "scale-1 release-image scale-5"},
	{"A stopped service starts only its new release", v1alpha1.ConflictAbort, "scale-0 release-image scale-2"},
	{"Under Yield, a release goes out beside the hotfix", v1alpha1.ConflictYield, "set-image release-env"},
}

// Recorded returns the rows of all recorded tables for a policy. root is the directory of the module.
func Recorded(root string, policy v1alpha1.ConflictPolicy) (table Table, _ error) {
	for _, suffix := range []string{".txt", "-four-steps.txt"} {
		content, err := os.ReadFile(filepath.Join(root, "controllers/application/testdata/incidents", strings.ToLower(string(policy))+suffix))
		if err != nil {
			return nil, err
		}
		table = append(table, Parse(string(content))...)
	}
	return table, nil
}
