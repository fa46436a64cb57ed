// Package corpus seeds a fuzz test with the inputs that earlier runs of `make fuzz` found, so that every test run
// replays them and fuzzing resumes from them. Go itself stores such inputs in one machine's build cache, one file each.
package corpus

import (
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"
)

// Add adds the inputs in testdata/NAME.corpus to the seeds of a fuzz test. Each line is one input: its arguments in the
// format of Go's fuzzer, separated by tabs. They must be strings or byte slices. To start a corpus, create an empty file.
func Add(f *testing.F) {
	f.Helper()
	file := filepath.Join("testdata", f.Name()+".corpus")
	content, err := os.ReadFile(file)
	if err != nil {
		f.Fatal(err)
	}
	for line := range strings.Lines(string(content)) {
		var arguments []any
		for argument := range strings.SplitSeq(strings.TrimSpace(line), "\t") {
			kind, quoted, _ := strings.Cut(strings.TrimSuffix(argument, ")"), "(")
			text, err := strconv.Unquote(quoted)
			switch {
			case err == nil && kind == "string":
				arguments = append(arguments, text)
			case err == nil && kind == "[]byte":
				arguments = append(arguments, []byte(text))
			default:
				f.Fatalf("%s: %s is neither a string nor a byte slice", file, argument)
			}
		}
		f.Add(arguments...)
	}
}
