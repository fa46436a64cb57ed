// Package imagename splits the name of a container image. It accepts any text, because a policy can rewrite an image that is no
// valid reference.
package imagename

import "strings"

// Parts are the parts of an image after its last slash. Its registry and path do not count, because a mirror changes them.
type Parts struct{ Name, Tag, Digest string }

// Split returns the parts of an image.
func Split(image string) Parts {
	tagged, digest, _ := strings.Cut(image[strings.LastIndex(image, "/")+1:], "@")
	name, tag, _ := strings.Cut(tagged, ":")
	return Parts{Name: name, Tag: tag, Digest: digest}
}
