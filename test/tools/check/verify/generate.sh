#!/bin/sh
# Checks that `make generate` changes nothing. It generates in a copy, so that neither a difference nor an
# interrupted run touches the working tree, and uncommitted changes do not matter.
set -eu
cd "$(dirname "$0")/../../../.."

copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
trap 'exit 1' HUP INT TERM

generated='apis applyconfigs cmd deploy'
mkdir -p "$copy/test"
cp -Rp Makefile go.mod go.sum controllers $generated "$copy"
cp -Rp test/tools "$copy/test"
# The chart's generator reads the values of a recorded release.
mkdir -p "$copy/test/suites/upgrade"
cp -Rp test/suites/upgrade/testdata "$copy/test/suites/upgrade"

echo "generate: in a copy of the working tree"
"${MAKE:-make}" -s -C "$copy" generate TOOLS="$PWD/bin/tools"
for folder in $generated; do
	diff -ru "$folder" "$copy/$folder" || {
		echo "generate: $folder is out of date; run 'make generate'" >&2
		exit 1
	}
done
