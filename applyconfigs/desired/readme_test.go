package desired_test

import (
	"os"
	"strings"
	"testing"
)

func TestReadmeShowsLinesOfTheDeploymentBuilder(t *testing.T) {
	readme, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile("deployment.go")
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(readme), "```go\n")
	excerpt, _, _ := strings.Cut(rest, "```")
	withoutIndent := func(text string) string { return strings.Join(strings.Fields(text), " ") }
	if !strings.Contains(excerpt, "WithImage") || !strings.Contains(withoutIndent(string(source)), withoutIndent(excerpt)) {
		t.Errorf("the first Go block of the README is not the chain of deployment.go:\n%s", excerpt)
	}
}
