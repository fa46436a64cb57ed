package specedit_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/app/children"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/conflicts/conflictstest"
	"mycompany.io/application-operator/cmd/kubectl-application/internal/model/fields/specedit"
	"mycompany.io/application-operator/test/support/fieldserver"
)

// manyVariables is a Deployment in which another manager has changed each of n variables.
func manyVariables(n int) conflictstest.Scenario {
	variables := func(value string) string {
		all := make([]string, 0, n)
		for i := range n {
			all = append(all, fmt.Sprintf("{name: V%d, value: %s%d}", i, value, i))
		}
		return "env: [" + strings.Join(all, ", ") + "]"
	}
	return conflictstest.Scenario{Spec: "spec: {image: a, " + variables("ours") + "}", Others: func(t *testing.T, server *fieldserver.Server) {
		conflictstest.ForceApply(t, server, "helm", "spec: {template: {spec: {containers: [{name: app, "+variables("theirs")+"}]}}}")
	}}
}

func TestSearchAllocatesLinearlyWithTheConflicts(t *testing.T) {
	for _, options := range []specedit.Options{{}, {Unset: true}} {
		allocations := func(n int) float64 {
			s := manyVariables(n)
			application, all := conflictstest.Application(t, s.Spec), []*children.Child{conflictstest.Child(t, "", s)}
			return testing.AllocsPerRun(1, func() {
				if kept, err := specedit.FindEdit(application, all, &children.Selection{}, options); err != nil || len(kept.Steps) != n {
					t.Fatalf("got %+v and the error %v, want %d steps", kept, err, n)
				}
			})
		}
		if few, many := allocations(50), allocations(400); many > 9*few {
			t.Errorf("Unset is %t: 400 conflicts take %.0f allocations, and 50 take %.0f; want at most 9 times as many", options.Unset, many, few)
		}
	}
}

// Planning the keep command sends one dry run for any number of conflicting fields, and only a few more if the API
// server rejects one field.
func TestKeepingManyFieldsNeedsFewDryRuns(t *testing.T) {
	const n = 32
	s := manyVariables(n)
	child := conflictstest.Child(t, "", s)
	for rejected, tc := range map[string]struct{ dryRuns, left int }{
		"nothing":        {dryRuns: 1},
		"value:theirs20": {dryRuns: 12}, // the variable leaves the spec
		"web":            {dryRuns: 100, left: n},
	} {
		dryRuns := 0
		kept, err := specedit.FindEdit(conflictstest.Application(t, s.Spec), []*children.Child{child}, &children.Selection{},
			specedit.Options{DryRunEdit: func(edited *unstructured.Unstructured) (*unstructured.Unstructured, error) {
				dryRuns++
				if strings.Contains(fmt.Sprint(edited.Object), rejected) {
					return nil, errors.New("rejected")
				}
				return edited, nil
			}})
		if err != nil {
			t.Fatalf("rejecting %s: %v", rejected, err)
		}
		if len(kept.Unresolved) != tc.left {
			t.Errorf("rejecting %s: got %d unresolved fields, want %d: %v", rejected, len(kept.Unresolved), tc.left, kept.Unresolved)
		}
		if len(kept.Steps) < n-tc.left {
			t.Errorf("rejecting %s: got %d steps, want at least %d", rejected, len(kept.Steps), n-tc.left)
		}
		if dryRuns > tc.dryRuns {
			t.Errorf("rejecting %s: got %d dry runs, want at most %d", rejected, dryRuns, tc.dryRuns)
		}
	}
}
