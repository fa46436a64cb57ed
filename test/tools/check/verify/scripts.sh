#!/bin/sh
# Checks that the shell scripts have valid syntax and are executable.
set -eu
cd "$(dirname "$0")/../../../.."

for script in .ci/run $(find deploy test -name '*.sh' | sort); do
	echo "scripts: $script"
	sh -n "$script"
	[ -x "$script" ] || {
		echo "scripts: $script is not executable" >&2
		exit 1
	}
done
