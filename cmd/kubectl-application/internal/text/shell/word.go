package shell

import (
	"regexp"
	"strings"

	"mycompany.io/application-operator/applyconfigs/printable"
)

// plain matches words that need no quotes in any shell, at any position.
var plain = regexp.MustCompile(`^[A-Za-z0-9_./:,@+-][A-Za-z0-9_./:=,@%+-]*$`)

// Word quotes s as one word for a POSIX shell. Unprintable characters are first replaced by visible escapes, which the
// shell reads as literal text, so a pasted command contains nothing that the user could not see.
func Word(s string) string {
	s = printable.Text(s)
	if plain.MatchString(s) {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}
