package outcome

import (
	"go/ast"
	"go/parser"
	"go/token"
	"slices"
	"strconv"
	"strings"
	"testing"

	"mycompany.io/application-operator/apis/application/v1alpha1"
	"mycompany.io/application-operator/test/support/fixture"
)

// The metrics would count a reason that is missing from ConditionReasons as "other".
func TestConditionReasonsAreComplete(t *testing.T) {
	reasons := constants(t, "../../../apis/application/v1alpha1/conditions.go", "Reason")
	if len(reasons) < 15 {
		t.Fatalf("only %v", reasons)
	}
	ofEvents := []string{v1alpha1.ReasonChildrenLost, v1alpha1.ReasonDefinitionOutdated, v1alpha1.ReasonApplyWarning,
		v1alpha1.ReasonRestored, v1alpha1.ReasonFieldsRetained, v1alpha1.ReasonFieldsRemoved, v1alpha1.ReasonClaimDropped, v1alpha1.ReasonPodsFailing}
	for _, reason := range reasons {
		if !slices.Contains(ConditionReasons, reason) && !slices.Contains(ofEvents, reason) {
			t.Errorf("%s is not in ConditionReasons", reason)
		}
	}
}

// Other packages use the constants for outcomes, reasons and log keys, and do not repeat them as string literals.
func TestOutcomesAndReasonsAreNotRepeatedAsLiterals(t *testing.T) {
	words := map[string]bool{}
	for _, word := range constants(t, "actions.go", "") {
		words[strconv.Quote(word)] = true
	}
	for _, word := range constants(t, "../../../apis/application/v1alpha1/conditions.go", "Reason") {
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

// constants returns the values of the string constants in a file whose names begin with prefix.
func constants(t *testing.T, path, prefix string) []string {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	var values []string
	ast.Inspect(file, func(node ast.Node) bool {
		spec, ok := node.(*ast.ValueSpec)
		if !ok || !strings.HasPrefix(spec.Names[0].Name, prefix) || len(spec.Values) != 1 {
			return true
		}
		if literal, ok := spec.Values[0].(*ast.BasicLit); ok && literal.Kind == token.STRING {
			value, err := strconv.Unquote(literal.Value)
			if err != nil {
				t.Fatal(err)
			}
			values = append(values, value)
		}
		return true
	})
	if len(values) == 0 {
		t.Fatalf("%s has no constants %s…", path, prefix)
	}
	return values
}
