package redact

import (
	"regexp"
	"strings"
)

// denier matches the words before the text that a policy or a webhook has written. The message may be wrapped, or quoted.
var denier = regexp.MustCompile(`(?:admission\s+webhook\s+\\?"[^"]*"` +
	`|ValidatingAdmissionPolicy\s+'[^']*'(?:\s+with\s+binding\s+'[^']*')?` +
	`|denied\s+(?:the\s+)?request):\s`)

// Denial returns a message without the text of a policy or a webhook. That text can quote any value, also an earlier one, or a part.
// Nothing marks its end, so the rest of the message goes too. To keep later errors, hide each one before joining them.
func Denial(message string) string {
	match := denier.FindStringIndex(message)
	if match == nil {
		return message
	}
	kept, text := message[:match[1]-1]+" "+Hidden, message[match[1]:]
	if rest, isHidden := strings.CutPrefix(strings.TrimLeft(text, " "), Hidden+"\n"); isHidden {
		return kept + "\n" + Denial(rest)
	}
	if strings.HasSuffix(text, "\n") {
		return kept + "\n"
	}
	return kept
}
