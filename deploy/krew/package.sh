#!/bin/sh
# Builds the plugin for every platform of the manifest, packs the same archives as `make release`, and writes their
# manifest, all into bin/krew. If dist/checksums.txt lists an archive, it is copied from there with its checksum and not
# built, because a second build can differ from the published one.
#
#	VERSION=v1.2.3 URL=https://downloads.example.com/v1.2.3 HOMEPAGE=https://example.com deploy/krew/package.sh
#
# URL is where the archives will be published. PLATFORMS="linux_amd64 …" limits the archives and the manifest to those platforms.
set -eu
cd "$(dirname "$0")/../.."

: "${VERSION:?is the version, as in v1.2.3}"
: "${URL:?is where the archives will be found}"
: "${HOMEPAGE:?is the homepage of the project}"
COMMIT=${COMMIT:-$(git rev-parse HEAD 2>/dev/null || echo unknown)}
GO=${GO:-go}
template=deploy/krew/application.yaml
output=bin/krew
all=$(sed -n 's/.*<sha256_\([a-z0-9_]*\)>.*/\1/p' "$template")
PLATFORMS=${PLATFORMS:-$all}

checksum() {
	if command -v sha256sum >/dev/null; then sha256sum "$1"; else shasum -a 256 "$1"; fi | cut -d ' ' -f 1
}

# released_checksum PLATFORM prints the checksum that `make release` has recorded for this version's archive, if any.
released_checksum() {
	[ -f dist/checksums.txt ] || return 0
	awk -v name="kubectl-application_${VERSION}_$1." 'index($2, name) == 1 { print $1 }' dist/checksums.txt
}

rm -rf "$output"
mkdir -p "$output"
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
trap 'exit 1' HUP INT TERM

# In the manifest, a platform's entry spans the lines from its selector to its bin.
sed -e "s|<version>|$VERSION|" -e "s|<homepage>|$HOMEPAGE|" -e "s|<url>|$URL|" "$template" >"$output/application.yaml"
for platform in $all; do
	os=${platform%_*} arch=${platform#*_}
	case " $(echo "$PLATFORMS" | tr '\n' ' ') " in
	*" $platform "*) ;;
	*)
		sed "/os: $os, arch: $arch}/,/bin:/d" "$output/application.yaml" >"$folder/manifest"
		mv "$folder/manifest" "$output/application.yaml"
		continue
		;;
	esac
	sum=$(released_checksum "$platform")
	if [ -z "$sum" ]; then
		$GO run ./test/tools/release/artifacts --version="$VERSION" --commit="$COMMIT" --plugin=cmd/kubectl-application --only-plugin="$os/$arch" --output="$folder/release"
		archive=$output/$(basename "$folder"/release/*)
		mv "$folder"/release/* "$archive"
		sum=$(checksum "$archive")
	else
		# The checksums suffice for the manifest, so an archive that is already published may be missing.
		cp "dist/kubectl-application_${VERSION}_$platform".* "$output" || echo "krew: $output lacks the archive for $platform" >&2
	fi
	sed "s|<sha256_$platform>|$sum|" "$output/application.yaml" >"$folder/manifest"
	mv "$folder/manifest" "$output/application.yaml"
done
echo "krew: $output/application.yaml"
