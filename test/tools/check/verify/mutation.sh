#!/bin/sh
# Usage: mutation.sh SEED FILES
# Mutates FILES randomly chosen files of the operator, one expression at a time, and lists the mutants that survive the
# package's unit tests. Fails if less than 90% are killed. Mutants that time out or are listed in survivors.txt do not count.
set -eu
seed=$1 files=$2
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
trap 'exit 1' INT TERM
# Gremlins copies the whole module for each of its processes.
tar -c --exclude='./.*' --exclude=./bin . | tar -x -C "$copy"
cd "$copy"
# With a cached test result, Gremlins would measure a near-zero duration and then time out every real run.
export GOFLAGS="${GOFLAGS:-} -short -vet=off -count=1 -ldflags=-s"

echo "mutation: seed $seed"
find applyconfigs/*/*.go applyconfigs/internal/planner applyconfigs/internal/takeover controllers -name '*.go' ! -name '*_test.go' ! -name 'zz_generated*' ! -name doc.go ! -path 'applyconfigs/internal/internal.go' | while read -r file; do
	echo "$(echo "$seed $file" | cksum | cut -d ' ' -f 1) $file"
done | sort -n | head -n "$files" | while read -r _ file; do
	folder=${file%/*}
	set -- --exclude-files=/
	for other in "$folder"/*.go; do
		[ "$other" = "$file" ] || set -- "$@" --exclude-files="^${other##*/}\$"
	done
	# Arithmetic mutations are disabled: subtracting strings does not compile, and Gremlins would count that as a kill.
	"$GREMLINS" unleash "$@" --arithmetic-base=false --invert-logical --timeout-coefficient=10 "./$folder" >log 2>&1 || {
		cat log >&2
		exit 1
	}
	sed -n "s|^ *\([A-Z ]*\) \([A-Z_]*\) at \(.*\)|\1 $folder/\3: \2|p" log
done >result
awk '
	function key(line) { sub(/:[0-9]+:/, ":", line); return line } # ignores the line number, which changes with edits
	FNR == NR { explained[key($0)]; next }
	/^LIVED/ {
		split($2, at, ":")
		for (n = 0; n < at[2]; n++) getline code <at[1]
		close(at[1])
		sub(/^[ \t]+/, "", code)
		change = $0 ": " code
		if (key(change) in explained) next
		lived++
		print change
	}
	/^KILLED/ { killed++ }
	/^NOT COVERED/ { missed++ }
	END {
		score = killed + lived ? 100 * killed / (killed + lived) : 0
		printf "mutation: %d of %d mutants killed, %.0f %%; %d more are in code that the tests do not cover\n", killed, killed + lived, score, missed
		exit score < 90
	}' test/tools/check/verify/survivors.txt result
