package licenses

import (
	"os"
	"testing"
	"testing/fstest"

	. "github.com/onsi/gomega"
)

// enterProgram changes to a module whose program links a licensed module, and on Windows also one without a licence.
func enterProgram(t *testing.T) {
	t.Helper()
	files := fstest.MapFS{}
	for name, content := range map[string]string{
		"go.mod": "module program\ngo 1.27\nrequire (\na.example/good v1.0.0\na.example/bare v1.0.0\n)\n" +
			"replace a.example/good => ./good\nreplace a.example/bare => ./bare\n",
		"main.go":             "package main\nimport _ \"a.example/good/fork\"\nfunc main() {}",
		"main_windows.go":     "package main\nimport _ \"a.example/bare\"",
		"good/go.mod":         "module a.example/good",
		"good/LICENSE.txt":    "the licence",
		"good/NOTICE":         "the notice",
		"good/fork/COPYING":   "the fork's licence",
		"good/fork/fork.go":   "package fork",
		"good/unused/LICENSE": "a licence of code that is not linked",
		"bare/go.mod":         "module a.example/bare",
		"bare/NOTICE":         "a notice is no licence",
		"bare/license.go":     "package bare",
	} {
		files[name] = &fstest.MapFile{Data: []byte(content)}
	}
	t.Chdir(t.TempDir())
	NewWithT(t).Expect(os.CopyFS(".", files)).To(Succeed())
}

func TestCollectReturnsTheFilesOfGoAndOfTheLinkedPackages(t *testing.T) {
	g := NewWithT(t)
	enterProgram(t)
	text, err := Collect(t.Context(), ".", "linux", "arm64")
	g.Expect(err).NotTo(HaveOccurred())
	g.Expect(string(text)).To(MatchRegexp(`^==> Go: LICENSE <==\s+Copyright .* The Go Authors`))
	g.Expect(string(text)).To(HaveSuffix("==> a.example/good v1.0.0: LICENSE.txt <==\n\nthe licence\n\n" +
		"==> a.example/good v1.0.0: NOTICE <==\n\nthe notice\n\n" +
		"==> a.example/good v1.0.0: fork/COPYING <==\n\nthe fork's licence\n\n"))
}

func TestCollectFailsOnALinkedModuleWithoutALicence(t *testing.T) {
	enterProgram(t)
	_, err := Collect(t.Context(), ".", "windows", "amd64")
	NewWithT(t).Expect(err).To(MatchError(ContainSubstring("a.example/bare v1.0.0 has no licence file")))
}
