package outcome

import (
	"regexp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// denier matches the beginning of a message that the API server passes on from a webhook or policy.
var denier = regexp.MustCompile(`^(?:\S+ "[^"]*" is forbidden: )?(admission webhook "[^"]*"|ValidatingAdmissionPolicy '[^']*') ` +
	`(?:(?:with binding '[^']*' )?denied (?:the )?request(?:: | without explanation)?)?`)

// forbiddenObject matches the beginning of any other denial.
var forbiddenObject = regexp.MustCompile(`^\S+ "[^"]*" is forbidden: `)

// causes map the beginning of an API server's message to a phrase that continues a sentence such as "Writing the
// Deployment is forbidden".
var causes = []struct {
	message *regexp.Regexp
	name    string
}{
	{denier, "by $1"},
	{regexp.MustCompile(`^\S+ "[^"]*" is forbidden: exceeded quota: ([^,]+), requested: (\S+), used: `), "by quota $1 for $2"},
	{regexp.MustCompile(`^\S+ "[^"]*" is forbidden: User "[^"]*" cannot (\S+) resource "([^"]*)"`), "without permission to $1 $2"},
	{regexp.MustCompile(`^Internal error occurred: failed calling webhook ("[^"]*")`), "at webhook $1"},
}

// amounts matches the quantities in a list of resources.
var amounts = regexp.MustCompile(`=[^,]*`)

// Cause names the webhook, policy, quota or missing permission behind an error. It is empty if the message names none.
func Cause(err error) string {
	message := ServerMessage(err)
	for _, c := range causes {
		if match := c.message.FindStringSubmatchIndex(message); match != nil {
			return amounts.ReplaceAllString(string(c.message.ExpandString(nil, c.name, message, match)), "")
		}
	}
	return ""
}

// Denial returns the message of an error, without the beginning that names a forbidden object and the denying webhook or policy.
// isByAdmission reports whether there is such a webhook or policy.
func Denial(err error) (message string, isByAdmission bool) {
	message = ServerMessage(err)
	if prefix := denier.FindString(message); prefix != "" {
		return message[len(prefix):], true
	}
	return forbiddenObject.ReplaceAllString(message, ""), false
}

// hasSameCause reports whether two responses of the API server differ at most in their wording: they have the same class and cause,
// and name the same fields. Without a named cause, the code has to be the same, too.
func hasSameCause(a, b error) bool {
	code := StatusOf(a).Code
	if code == 0 || Classify(a) != Classify(b) || Cause(a) != Cause(b) {
		return false
	}
	if Cause(a) == "" && code != StatusOf(b).Code {
		return false
	}
	return slices.EqualFunc(RejectedFields(a), RejectedFields(b), func(a, b metav1.StatusCause) bool { return a.Field == b.Field })
}
