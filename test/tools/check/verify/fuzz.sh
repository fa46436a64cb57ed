#!/bin/sh
# Usage: fuzz.sh TIME PATTERN
# Runs each fuzz test whose "folder/name" matches the pattern, for a time such as 1m or a count such as 1000x. Fails if any test fails.
# Go stores a failing input in testdata/fuzz. Inputs of up to 1 KiB that reach new code are added to the test's corpus, if it has one.
set -eu
duration=$1 pattern=$2
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM

targets=$(grep -r --include='*_test.go' '^func Fuzz' apis applyconfigs cmd controllers | sed 's|[^/]*_test.go:func ||; s|(.*||' | sort | grep -E "$pattern") || {
	echo "fuzz: no fuzz test matches $pattern" >&2
	exit 1
}
failed=
for target in $targets; do
	folder=${target%/*} name=${target##*/}
	# go test -fuzz would also instrument all libraries, and reading their counters takes longer than most executions.
	"${GO:-go}" test -c -vet=off -ldflags='-s -w' -gcflags='./...=-d=libfuzzer' -o "$work/test" "./$folder"
	rm -rf "$work/found"
	# By default, Go spends up to a minute minimizing each new input. It also sometimes reports the expiry of -fuzztime as
	# a failure: https://go.dev/issue/75804
	if (cd "$folder" && "$work/test" -test.run='^$' -test.fuzz="^$name\$" -test.fuzztime="$duration" -test.fuzzminimizetime=100x \
		-test.fuzzcachedir="$work/found") >"$work/log" 2>&1 || grep -qx '    context deadline exceeded' "$work/log"; then
		echo "$target: $(sed -n 's/^fuzz: \(.*execs: [0-9]*\) ([0-9]*.sec)/\1/p' "$work/log" | tail -n 1)"
	else
		sed '/^fuzz: elapsed/d' "$work/log" >&2
		failed="$failed $target"
	fi
	corpus=$folder/testdata/$name.corpus
	if [ -f "$corpus" ] && [ -d "$work/found" ]; then
		find "$work/found" -type f -size -3 -exec paste -s {} + | cut -f 2- | LC_ALL=C sort -u -o "$corpus" "$corpus" -
	fi
done
[ -z "$failed" ] || {
	echo "fuzz: failed:$failed" >&2
	exit 1
}
