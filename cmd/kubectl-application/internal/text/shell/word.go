package shell

import (
	"regexp"
	"strings"

	"mycompany.io/application-operator/applyconfigs/printable"
)

// plain matches what every shell takes as it is, wherever it stands.
var plain = regexp.MustCompile(`^[A-Za-z0-9_./:,@+-][A-Za-z0-9_./:=,@%+-]*$`)

// Word returns a word that a POSIX shell reads as s. What a person could not see before pasting it stands there as an escape, which no
// shell takes for anything else.
func Word(s string) string {
	s = printable.Text(s)
	if plain.MatchString(s) {
		return s
	}
	return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
}
