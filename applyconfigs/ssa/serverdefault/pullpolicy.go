package serverdefault

import (
	// The parser accepts a digest only if its algorithm is linked into the program.
	_ "crypto/sha256"
	_ "crypto/sha512"

	"github.com/distribution/reference"
	corev1 "k8s.io/api/core/v1"
)

// PullPolicy returns the pull policy that the API server gives a container or an image volume. It is Always for the tag
// "latest", even beside a digest, and for an image with neither a tag nor a digest. The API server accepts an image
// that it cannot parse, and gives it IfNotPresent. It does not update the field when the image changes later.
func PullPolicy(image string) corev1.PullPolicy {
	named, err := reference.ParseNormalizedNamed(image)
	if err != nil {
		return corev1.PullIfNotPresent
	}
	if tagged, hasTag := reference.TagNameOnly(named).(reference.Tagged); hasTag && tagged.Tag() == "latest" {
		return corev1.PullAlways
	}
	return corev1.PullIfNotPresent
}
