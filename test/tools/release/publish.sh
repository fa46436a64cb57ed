#!/bin/sh
# Publishes a release: the image to a registry, and the chart, the plugin and the rest of dist to a GitHub release.
#
#	VERSION=v1.2.3 REGISTRY=registry.example REPOSITORY=owner/name publish.sh
#
# It needs the registry's credentials in Docker's config.json, and GitHub's command gh with a token.
set -eu
cd "$(dirname "$0")/../../.."

# require NAME VALUE PATTERN EXAMPLE
require() {
	case $2 in
	*[!A-Za-z0-9._:/-]*) ;;
	*) if printf '%s\n' "$2" | grep -Eqx "$3"; then return; fi ;;
	esac
	printf 'publish: %s="%s" is not valid: use the form %s=%s\n' "$1" "$2" "$1" "$4" >&2
	exit 1
}
require VERSION "${VERSION:-}" 'v[0-9]+\.[0-9]+\.[0-9]+(-[A-Za-z0-9.-]+)?' v1.2.3
# Without a dot or a port, the name would mean an account on Docker Hub.
require REGISTRY "${REGISTRY:-}" '[^/]+[.:][^/]+' registry.example
require REPOSITORY "${REPOSITORY:-}" '[^/:]+/[^/:]+' owner/name

# GitHub allows capitals in a repository's name, and registries do not.
image=$(printf '%s' "$REGISTRY/$REPOSITORY" | tr '[:upper:]' '[:lower:]')
case $VERSION in
*-*) prerelease=true ;;
*) prerelease=false ;;
esac

# The GitHub release comes last, so that its manifests never name a missing image.
make release VERSION="$VERSION" IMAGE="$image"
make image-push VERSION="$VERSION" IMAGE="$image"
if gh release view "$VERSION" --repo="$REPOSITORY" >/dev/null 2>&1; then
	# A release that was created in GitHub's interface, or by an earlier run, keeps its title and notes.
	gh release upload "$VERSION" --repo="$REPOSITORY" --clobber dist/*
else
	gh release create "$VERSION" --repo="$REPOSITORY" --verify-tag --prerelease="$prerelease" --title="$VERSION" \
		--notes="The image is \`$image:$VERSION\`. The changes are in \`deploy/CHANGELOG.md\`." dist/*
fi
