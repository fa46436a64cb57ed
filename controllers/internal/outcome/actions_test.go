package outcome

import (
	"go/ast"
	"go/token"
	"slices"
	"strconv"
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// The metrics would count a reason that is missing from ConditionReasons as "other".
func TestConditionReasonsAreComplete(t *testing.T) {
	reasons := fixture.Constants(t, "../../../apis/application/v1alpha1/conditions.go", "Reason")
	if len(reasons) < 15 {
		t.Fatalf("only %v", reasons)
	}
	ofEvents := []string{v1alpha1.ReasonChildrenLost, v1alpha1.ReasonDefinitionOutdated, v1alpha1.ReasonApplyWarning,
		v1alpha1.ReasonRestored, v1alpha1.ReasonFieldsRetained, v1alpha1.ReasonFieldsRemoved, v1alpha1.ReasonClaimDropped,
		v1alpha1.ReasonHotfixReplaced, v1alpha1.ReasonPodsFailing}
	for _, reason := range reasons {
		if !slices.Contains(ConditionReasons, reason) && !slices.Contains(ofEvents, reason) {
			t.Errorf("%s is not in ConditionReasons", reason)
		}
	}
}

// Other packages use the constants for outcomes, reasons and log keys, and do not repeat them as string literals.
func TestOutcomesAndReasonsAreNotRepeatedAsLiterals(t *testing.T) {
	words := map[string]bool{}
	for _, word := range fixture.Constants(t, "actions.go", "") {
		words[strconv.Quote(word)] = true
	}
	for _, word := range fixture.Constants(t, "../../../apis/application/v1alpha1/conditions.go", "Reason") {
		words[strconv.Quote(word)] = true
	}
	delete(words, `"status"`)                   // also a subresource and a field
	delete(words, `"ProgressDeadlineExceeded"`) // also the Deployment's own reason, which the operator reads
	delete(words, `"other"`)
	for path, file := range fixture.Sources(t, "../..", "../../application", "../caches", "../webhook",
		"../child", "../metrics", "../ratelimit", "../statuswriter", "../status", "../status/*", "../status/message/*") {
		ast.Inspect(file, func(node ast.Node) bool {
			literal, ok := node.(*ast.BasicLit)
			if ok && literal.Kind == token.STRING && words[literal.Value] {
				t.Errorf("%s uses the literal %s instead of its constant", path, literal.Value)
			}
			return true
		})
	}
}
