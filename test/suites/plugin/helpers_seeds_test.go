package plugin

import (
	"cmp"
	"fmt"
	"os"
	"strconv"
	"strings"

	. "github.com/onsi/ginkgo/v2"

	"mycompany.io/application-operator/test/support/suite"
)

// seedEntries returns a table entry for each seed in an environment variable, which holds one number or a range such
// as 11-100. If the variable is not set, it uses the range full, or sample under FULL=0.
func seedEntries(variable, full, sample string) (entries []TableEntry) {
	fallback := sample
	if suite.Full() {
		fallback = full
	}
	text := cmp.Or(os.Getenv(variable), fallback)
	from, to, _ := strings.Cut(text, "-")
	first, firstErr := strconv.ParseUint(from, 10, 32)
	last, lastErr := strconv.ParseUint(cmp.Or(to, from), 10, 32)
	if firstErr != nil || lastErr != nil || last < first {
		panic(fmt.Sprintf("%s is %q: it must be a number, or a range such as 11-100", variable, text))
	}
	for seed := first; seed <= last; seed++ {
		entries = append(entries, Entry(fmt.Sprintf("with %s=%d", variable, seed), seed))
	}
	return entries
}
