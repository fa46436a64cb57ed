package v1alpha1_test

import (
	"os"
	"strings"
	"testing"

	"mycompany.io/application-operator/test/support/fixture"
)

func TestEachReasonIsInTheManual(t *testing.T) {
	const page = "deploy/docs/reference/status.md"
	text, err := os.ReadFile("../../../" + page)
	if err != nil {
		t.Fatal(err)
	}
	for _, reason := range fixture.Constants(t, "conditions.go", "Reason") {
		if !strings.Contains(string(text), "`"+reason+"`") {
			t.Errorf("%s lacks the reason %s", page, reason)
		}
	}
}
