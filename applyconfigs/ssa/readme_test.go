package ssa_test

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
)

func TestReadmeShowsTheExample(t *testing.T) {
	example := between(t, "example_test.go", "\n)\n\n", "\nfunc Example()")
	if diff := cmp.Diff(example, between(t, "README.md", "```go\n", "```")); diff != "" {
		t.Errorf("the first Go block of README.md differs from example_test.go (-example +README):\n%s", diff)
	}
}

func TestGuideShowsTheCompiledShortPath(t *testing.T) {
	guide, err := os.ReadFile("migrating.md")
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile("example/internal/shortpath/reconciler.go")
	if err != nil {
		t.Fatal(err)
	}
	_, afterImports, _ := strings.Cut(string(source), "\n)\n\n")
	if diff := cmp.Diff(afterImports, goBlocks(string(guide))); diff != "" {
		t.Errorf("the Go blocks of migrating.md differ from the short path (-code +guide):\n%s", diff)
	}
}

func TestRecipesShowTheTestedCode(t *testing.T) {
	page, err := os.ReadFile("details.md")
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile("example/internal/shortpath/secrets.go")
	if err != nil {
		t.Fatal(err)
	}
	_, afterImports, _ := strings.Cut(string(source), "\n)\n\n")
	if diff := cmp.Diff(afterImports, goBlocks(string(page))); diff != "" {
		t.Errorf("the Go blocks of details.md differ from secrets.go (-code +page):\n%s", diff)
	}
}

// goBlocks returns the Go code of a page, with an empty line between its blocks.
func goBlocks(page string) string {
	var blocks []string
	for _, rest := range strings.Split(page, "```go\n")[1:] {
		block, _, _ := strings.Cut(rest, "```")
		blocks = append(blocks, block)
	}
	return strings.Join(blocks, "\n")
}

// between returns the text of a file from the first start marker to the next end marker.
func between(t *testing.T, file, start, end string) string {
	t.Helper()
	content, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	_, rest, _ := strings.Cut(string(content), start)
	text, _, found := strings.Cut(rest, end)
	if !found {
		t.Fatalf("%s has no text between %q and %q", file, start, end)
	}
	return text
}
