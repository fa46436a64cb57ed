#!/bin/sh
# Lints the given modules with the configuration at the repository's root.
#
# The linter's cache is keyed by go.mod, so a run for each module would analyse Kubernetes' libraries again each time.
# The modules therefore share one run, in a temporary workspace.
set -eu
cd "$(dirname "$0")/../../../.."
root=$PWD

workspace=$(mktemp -d)
trap 'rm -rf "$workspace"' EXIT
trap 'exit 1' HUP INT TERM

lint() {
	"$root/bin/tools/golangci-lint" run --allow-serial-runners --config "$root/.golangci.yml" "$@"
}

GOWORK=$workspace/go.work go work init
failed=
packages=
for module; do
	if [ "$module" = test/tools/dev/controlplane ]; then
		# This module imports all of Kubernetes, so linters that need type information would take minutes.
		echo "lint: $module"
		(cd "$module" && lint --fast-only ./...) || failed=yes
		continue
	fi

	# gomoddirectives reads only one go.mod in each run.
	echo "lint: $module/go.mod"
	(cd "$module" && lint --enable-only gomoddirectives ./...) || failed=yes
	GOWORK=$workspace/go.work go work use "$root/$module"
	packages="$packages ./$module/..."
done

echo "lint: the packages of those modules"
export GOWORK="$workspace/go.work"
lint --disable gomoddirectives $packages || failed=yes
[ -z "$failed" ]
