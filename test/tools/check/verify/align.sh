#!/bin/sh
# Raises each dependency of the given modules to the highest version that one of them requires: align.sh [--check] MODULE...
# With --check it changes nothing, and fails if a dependency would be raised.
#
# Go compiles a package again for each version of it and of its imports, so a single differing patch version is enough to compile the
# Kubernetes libraries twice. Go's cache is keyed by the required version, so a replace directive cannot align a module.
set -eu
cd "$(dirname "$0")/../../../.."

check=
[ "$1" != --check ] || { check=yes && shift; }

# The intermediate lines are "dependency version module". A tilde makes sort order a pre-release before its release.
behind=$(for module; do
	awk -v module="$module" '{ sub(/^require /, "") } $2 ~ /^v[0-9]/ && !/=>/ { sub(/-/, "~", $2); print $1, $2, module }' "$module/go.mod"
done | LC_ALL=C sort -k1,1 -k2,2Vr | tr '~' - | awk '$1 != name { name = $1; highest = $2 } $2 != highest { print $3, $1, $2, highest }')
[ -n "$behind" ] || exit 0

echo "$behind" | while read -r module dependency version highest; do
	if [ -n "$check" ]; then
		echo "align: $module/go.mod requires $dependency $version, another module $highest" >&2
	else
		"${GO:-go}" -C "$module" mod edit -require="$dependency@$highest"
	fi
done
[ -z "$check" ] || {
	echo "align: run 'make tidy'" >&2
	exit 1
}
