package redact

import (
	"net/url"
	"regexp"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// restOfURL matches up to a space or a quotation mark, without the punctuation of the sentence.
const restOfURL = `(?:[^\s"\\]|\\[^"])*[^\s"'\\:,.)]`

var (
	// anyURL matches a URL. The error of Go's HTTP client quotes the target of a redirect as it was sent, so that can be relative.
	anyURL = regexp.MustCompile(`Get "(?:[^"\\]|\\.)*|\w+://` + restOfURL)
	// endOfURL matches the beginning of a text that continues a URL.
	endOfURL = regexp.MustCompile(`^` + restOfURL)

	userOfURL  = regexp.MustCompile(`(https?://)[^\s"/]*@`)
	queryOfURL = regexp.MustCompile(`(https?://[^\s"?#]*[?#])` + restOfURL)
)

// withoutCredentials hides the user and the query of each URL. A registry's query can have a signature.
func withoutCredentials(message string) string {
	message = userOfURL.ReplaceAllString(message, "${1}"+Hidden+"@")
	return queryOfURL.ReplaceAllString(message, "${1}"+Hidden)
}

// withoutValuesAroundURLs hides the pod's values that have a URL and other text, such as a command line. If the message continues
// the URL after the value, that part goes too.
func (p *Pod) withoutValuesAroundURLs(message string) string {
	values := p.values()
	values.secrets = slices.DeleteFunc(slices.Clone(values.secrets), func(value string) bool {
		address := anyURL.FindString(value)
		return address == "" || address == value
	})
	for _, value := range values.secrets {
		parts := strings.Split(message, value)
		for n := 1; n < len(parts); n++ {
			parts[n] = endOfURL.ReplaceAllString(parts[n], "")
		}
		message = strings.Join(parts, Hidden)
	}
	return values.withoutCutValues(message, p.onlyKnownPhrases)
}

// withoutForeignPaths reduces each URL to its host and a probe's own path. The user's program chooses the target of a redirect.
func (p *Pod) withoutForeignPaths(message string) string {
	return anyURL.ReplaceAllStringFunc(message, func(match string) string {
		if address, isRequest := strings.CutPrefix(match, `Get "`); isRequest {
			return `Get "` + p.reduceURL(address)
		}
		return p.reduceURL(match)
	})
}

func (p *Pod) reduceURL(address string) string {
	parsed, err := url.Parse(address)
	if err != nil || parsed.Opaque != "" {
		return Hidden
	}
	kept := ""
	if parsed.Scheme != "" {
		kept = parsed.Scheme + "://" + parsed.Host
	}
	switch {
	case !p.probesPath(parsed.Path):
		return kept + "/" + Hidden
	case parsed.RawQuery != "" || parsed.Fragment != "":
		return kept + parsed.EscapedPath() + "?" + Hidden
	default:
		return kept + parsed.EscapedPath()
	}
}

// probesPath reports whether a path is the root, or that of a probe.
func (p *Pod) probesPath(path string) bool {
	path = strings.TrimPrefix(path, "/")
	return path == "" || slices.ContainsFunc(p.probes(), func(probe *corev1.Probe) bool {
		if probe.HTTPGet == nil {
			return false
		}
		own, err := url.Parse(probe.HTTPGet.Path)
		return err == nil && strings.TrimPrefix(own.Path, "/") == path
	})
}
