package message

import (
	"go/ast"
	"strings"
	"testing"

	"mycompany.io/application-operator/controllers/internal/outcome"
	"mycompany.io/application-operator/controllers/internal/status/verdict"
	"mycompany.io/application-operator/test/support/fixture"
)

// The reason chooses the text of Reachable. If a route had a reason of the Service, its own explanation would be lost.
func TestEachReasonOfARouteGetsTheExplanationOfThatRoute(t *testing.T) {
	reasons := reasonsOfOptionalChildren(t)
	if len(reasons) < 2 {
		t.Fatalf("found the reasons %v in package desired, want at least those for a pending and a rejected route", reasons)
	}
	for _, reason := range reasons {
		verdicts := verdict.Set{Reachable: verdict.Reachable{
			Condition: verdict.Condition{Reason: reason},
			Child:     &outcome.Result{Kind: "HTTPRoute", Name: "web"},
			Remark:    "has a problem",
		}}
		f := &facts{app: fixture.App(), verdicts: verdicts}
		if got, want := f.reachableMessage(), "HTTPRoute web has a problem"; got != want {
			t.Errorf("%s: got the message %q, want %q", reason, got, want)
		}
	}
}

// reasonsOfOptionalChildren returns the reasons that package desired uses. The constant ReasonX has the value "X".
func reasonsOfOptionalChildren(t *testing.T) (reasons []string) {
	t.Helper()
	for _, file := range fixture.Sources(t, "../../../../applyconfigs/desired") {
		for node := range ast.Preorder(file) {
			selector, isSelector := node.(*ast.SelectorExpr)
			if !isSelector {
				continue
			}
			if reason, isReason := strings.CutPrefix(selector.Sel.Name, "Reason"); isReason && reason != "" {
				reasons = append(reasons, reason)
			}
		}
	}
	return reasons
}
