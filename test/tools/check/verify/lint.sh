#!/bin/sh
# Lints the given modules, each from its own folder, with the configuration at the repository's root.
set -eu
cd "$(dirname "$0")/../../../.."
root=$PWD

failed=
for module; do
	echo "lint: $module"
	# The control plane's module imports all of Kubernetes, so linters that need type information would take minutes.
	only=
	[ "$module" != test/tools/dev/controlplane ] || only=--fast-only
	(cd "$module" && "$root/bin/tools/golangci-lint" run --allow-serial-runners --config "$root/.golangci.yml" $only ./...) || failed=yes
done
[ -z "$failed" ]
