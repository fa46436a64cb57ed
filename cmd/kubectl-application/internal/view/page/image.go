package page

import "strings"

// image is an image reference in three parts, so that the page can shorten the registry path and the digest, and keep the
// name and the tag in view. Together, the parts are the whole reference.
type image struct{ Path, NameAndTag, Digest string }

func imageOf(reference string) image {
	end := strings.IndexByte(reference, '@')
	if end < 0 {
		end = len(reference)
	}
	start := strings.LastIndexByte(reference[:end], '/') + 1
	return image{Path: reference[:start], NameAndTag: reference[start:end], Digest: reference[end:]}
}
