package redact

import "regexp"

// denial matches the name of a policy or a webhook, and the text that it has written. Nothing marks the end of that text, so it
// matches the rest of the message. The message may be wrapped, or quoted.
var denial = regexp.MustCompile(`(?s)(admission\s+webhook\s+\\?"[^"]*"` +
	`|ValidatingAdmissionPolicy\s+'[^']*'(?:\s+with\s+binding\s+'[^']*')?` +
	`|denied\s+(?:the\s+)?request):\s.*?(\n?)$`)

// Denial returns a message without the text of a policy or a webhook. That text can quote any value, also an earlier one, or a part.
func Denial(message string) string { return denial.ReplaceAllString(message, "$1: "+Hidden+"$2") }
