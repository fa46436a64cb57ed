#!/bin/sh
# Changes random files of the operator, one expression at a time, and lists the changes that the unit tests of the package do not
# notice: mutation.sh SEED FILES. Fails if they notice less than 90 %. Changes by which tests never end do not count, nor do those that
# survivors.txt explains.
set -eu
seed=$1 files=$2
copy=$(mktemp -d)
trap 'rm -rf "$copy"' EXIT
trap 'exit 1' INT TERM
# Gremlins copies the whole module for each of its processes.
tar -c --exclude='./.*' --exclude=./bin . | tar -x -C "$copy"
cd "$copy"
# A result from Go's cache would tell Gremlins that the tests take no time, and it would give up on them.
export GOFLAGS="${GOFLAGS:-} -short -vet=off -count=1 -ldflags=-s"

echo "mutation: seed $seed"
find applyconfigs/*/*.go applyconfigs/internal/planner controllers -name '*.go' ! -name '*_test.go' ! -name 'zz_generated*' ! -name doc.go ! -path 'applyconfigs/internal/internal.go' | while read -r file; do
	echo "$(echo "$seed $file" | cksum | cut -d ' ' -f 1) $file"
done | sort -n | head -n "$files" | while read -r _ file; do
	folder=${file%/*}
	set -- --exclude-files=/
	for other in "$folder"/*.go; do
		[ "$other" = "$file" ] || set -- "$@" --exclude-files="^${other##*/}\$"
	done
	# Arithmetic is left out: text that is subtracted does not compile, which Gremlins takes for noticed.
	"$GREMLINS" unleash "$@" --arithmetic-base=false --invert-logical --timeout-coefficient=10 "./$folder" >log 2>&1 || {
		cat log >&2
		exit 1
	}
	sed -n "s|^ *\([A-Z ]*\) \([A-Z_]*\) at \(.*\)|\1 $folder/\3: \2|p" log
done >result
awk '
	function key(line) { sub(/:[0-9]+:/, ":", line); return line } # lines move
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
