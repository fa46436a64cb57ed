package defaults

import (
	"regexp"
	"strings"

	corev1 "k8s.io/api/core/v1"
)

// PullPolicy returns the imagePullPolicy that the API server gives a container that has none. It is Always for the tag
// "latest", even beside a digest, and for an image with neither a tag nor a digest. The API server accepts an image
// that it cannot parse, and gives it IfNotPresent. It does not update the field when the image changes later.
func PullPolicy(image string) corev1.PullPolicy {
	tagged, digest, hasDigest := strings.Cut(image, "@")
	name, isLatest := strings.CutSuffix(tagged, ":latest")
	if hasDigest && (!isLatest || !digestPattern.MatchString(digest)) || imageIDPattern.MatchString(image) || !isImageName(name) {
		return corev1.PullIfNotPresent
	}
	return corev1.PullAlways
}

const (
	hostLabel   = `[[:alnum:]]+(-+[[:alnum:]]+)*`
	pathSegment = `[a-z0-9]+((\.|__?|-+)[a-z0-9]+)*`

	maxRepositoryLength = 255
)

// The parts of an image reference that the API server's parser, github.com/distribution/reference, accepts.
var (
	registryPattern   = regexp.MustCompile(`^(` + hostLabel + `(\.` + hostLabel + `)*|\[[[:xdigit:]:]+\])(:\d+)?$`)
	repositoryPattern = regexp.MustCompile(`^` + pathSegment + `(/` + pathSegment + `)*$`)
	digestPattern     = regexp.MustCompile(`^(sha256:[a-f0-9]{64}|sha384:[a-f0-9]{96}|sha512:[a-f0-9]{128})$`)
	imageIDPattern    = regexp.MustCompile(`^[a-f0-9]{64}$`)
)

// isImageName reports whether text is a valid repository with an optional registry, and with no tag or digest.
func isImageName(text string) bool {
	registry, repository, hasSlash := strings.Cut(text, "/")
	looksLikeHost := registry == "localhost" || strings.ContainsAny(registry, ".:") || registry != strings.ToLower(registry)
	if !hasSlash || !looksLikeHost || !registryPattern.MatchString(registry) {
		registry, repository = "docker.io", text
	}
	if (registry == "docker.io" || registry == "index.docker.io") && !strings.Contains(repository, "/") {
		repository = "library/" + repository // the prefix counts towards the length
	}
	return len(repository) <= maxRepositoryLength && repositoryPattern.MatchString(repository)
}
