package page

import (
	"path"
	"regexp"
	"strings"
)

// image is an image reference in three parts, so that the page can shorten the registry path and the digest, and keep the
// name and the tag in view. Together, the parts are the whole reference.
type image struct{ Path, NameAndTag, Digest string }

func imageOf(reference string) image {
	name, _, _ := strings.Cut(reference, "@")
	registry, nameAndTag := path.Split(name)
	return image{Path: registry, NameAndTag: nameAndTag, Digest: reference[len(name):]}
}

// comparison is a text in three parts, of which the first and the last are the same in another text.
type comparison struct{ Before, Different, After string }

var wordOrSign = regexp.MustCompile(`(?s)[[:alnum:]]+|.`)

func compare(text, other string) comparison {
	a, b := wordOrSign.FindAllString(text, -1), wordOrSign.FindAllString(other, -1)
	shorter := min(len(a), len(b))
	before, after := 0, 0
	for before < shorter && a[before] == b[before] {
		before++
	}
	for before+after < shorter && a[len(a)-1-after] == b[len(b)-1-after] {
		after++
	}
	return comparison{strings.Join(a[:before], ""), strings.Join(a[before:len(a)-after], ""), strings.Join(a[len(a)-after:], "")}
}
