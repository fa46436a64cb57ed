#!/bin/sh
# Usage: again.sh RUNS
# Runs all tests RUNS times in a row, with two busy loops competing for the CPU, and stops at the first failure.
set -eu

loops=
trap 'kill $loops' EXIT
trap 'exit 1' HUP INT TERM
for _ in 1 2; do
	while :; do :; done &
	loops="$loops $!"
done

run=0
while [ "$run" -lt "$1" ]; do
	run=$((run + 1))
	begun=$(date +%s)
	"$MAKE" test TEST_FLAGS=-count=1
	"$MAKE" test-slow TEST_FLAGS=-count=1
	printf '\n==> run %s of %s passed after %s s\n\n' "$run" "$1" "$(($(date +%s) - begun))"
done
